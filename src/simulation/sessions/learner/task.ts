import type { ProgramWords } from '../../catalog/user-systems/program/words.ts';
import type { ClientRequest } from './record.ts';

/** The task that the learner's processes were written for. */
export interface ExerciseTask {
  readonly exercise: string;
  /** The title of the failing test case. */
  readonly title: string;
  readonly description: string;
  /**
   * The exercise's words. Only a test of an exercise has them, and its failure's message begins with what went wrong.
   */
  readonly words?: ProgramWords | undefined;
  /** The clients' requests to a program that ran on its own; left out for an exercise, whose tests are the client. */
  readonly requests?: readonly ClientRequest[] | undefined;
}
