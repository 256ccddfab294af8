import type { StackFrame } from '../verdict.ts';
import { GradingError } from './grading-error.ts';
import type { ErrorValue } from './wire.ts';

/** An error that the learner's code threw, and that neither that code nor the test caught. */
export class LearnerError extends GradingError {
  readonly thrown: ErrorValue;
  /** Frames in the learner's files, innermost first. */
  readonly frames: readonly StackFrame[];
  /** The circumstances, which follow the message. */
  readonly where: string;
  /** The export or method that ended with this error at the moment when the test failed one of its calls. */
  gaveUpIn: string | undefined;

  constructor(thrown: ErrorValue, frames: readonly StackFrame[], where = '') {
    super(`${thrown.name}${thrown.message && `: ${thrown.message}`}${where}`);
    this.thrown = thrown;
    this.frames = frames;
    this.where = where;
  }
}
