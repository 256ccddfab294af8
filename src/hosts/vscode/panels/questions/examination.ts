/** What an argument's page hands to the coach, who examines the learner. */
import type { ArgumentQuestion } from '#course/pack/arguments.ts';
import type { DistributedSystemsTopic } from '#course/pack/model.ts';
import type { ExaminerMarks, Help, StepStatus } from '#course/practice/argument-attempt.ts';

export interface Examination {
  /** The key of its thread: the question's, "#" and the number of the attempt. */
  readonly key: string;
  readonly title: string;
  readonly topic: DistributedSystemsTopic;
  readonly question: ArgumentQuestion;
  /** The steps as they are now. A step with `help` can't be made alone anymore. */
  readSteps(): readonly { readonly status: StepStatus; readonly help?: Help | undefined }[];
  /** Call it once for each reply. It also works after the page has closed, but not after the attempt has ended. */
  mark(marks: ExaminerMarks): Promise<void>;
}
