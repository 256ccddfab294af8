/** Decides whether an exception shows that the line that threw it is at fault. */
import type { LearnerError } from '../realm/learner-error.ts';
import type { LearnerSources } from './sources.ts';

/** Matches the errors that a language's runtime throws for a bug, such as a null dereference. */
const RUNTIME_ERROR_NAMES =
  /^(?:(?:Type|Reference|Range|Attribute|Key|Index|Name|UnboundLocal|ZeroDivision)Error|RuntimeWarning|(?:NullPointer|ClassCast|\w*IndexOutOfBounds|ConcurrentModification|UnsupportedOperation|Arithmetic)Exception|panic)$/;

/** Whether the runtime threw this error because of a bug, as opposed to a `throw` in the learner's code. */
export function isRuntimeError(
  { thrown, frames: [innermost] }: LearnerError,
  sources: Pick<LearnerSources, 'lineAt'>,
): boolean {
  return (
    innermost !== undefined &&
    RUNTIME_ERROR_NAMES.test(thrown.name) &&
    !/\b(?:throw|raise|panic)\b/.test(sources.lineAt(innermost))
  );
}

/**
 * Whether the test has neither injected nor asked for this error. A correct line passes on an injected error, and throws
 * an exported one, such as `CircuitOpenError`, when a decision elsewhere tells it to.
 */
export function isAtFault(error: LearnerError, sources: Pick<LearnerSources, 'lineAt'>): boolean {
  const isProvoked = error.gaveUpIn !== undefined || error.thrown.instanceOf.length > 0;
  return isRuntimeError(error, sources) || (error.frames.length > 0 && !isProvoked);
}
