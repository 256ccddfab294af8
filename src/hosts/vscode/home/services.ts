import type { CourseService } from '../course/course-service.ts';
import type { InterviewPlan } from '../course/interview-plan.ts';
import type { ProgressService } from '../course/progress-service.ts';
import type { WrittenAnswers } from '../course/written-answers.ts';
import type { VsCode } from '../host.ts';
import type { InterviewSubject } from '../panels/question-sets.ts';
import type { SavedWork } from '../panels/saved-work.ts';

/** What the home panel needs from the rest of the extension. */
export interface HomeServices {
  readonly vscode: VsCode;
  readonly course: CourseService;
  readonly progress: ProgressService;
  readonly written: Pick<WrittenAnswers, 'all'>;
  readonly work: Pick<SavedWork, 'all'>;
  readonly plan: Pick<InterviewPlan, 'days' | 'onDidChange'>;
  openInterview(subject: InterviewSubject): Promise<void>;
  choose(): Promise<void>;
}
