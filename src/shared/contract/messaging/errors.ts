/** How failures are worded. */
import { UserError } from '../../util/user-error.ts';

/** The bare message of something thrown, to quote in a log or in another message. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** VS Code's `CancellationError`, as thrown when the user declines a question. Its name is all that marks it. */
function isCancellation(error: unknown): boolean {
  return error instanceof Error && error.name === 'Canceled';
}

/** Failures of the system, such as a full disk, aren't bugs either. Node and VS Code give them a `code`. */
export function isBug(error: unknown): boolean {
  if (error instanceof UserError || isCancellation(error)) return false;
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  // Node's own codes, such as ERR_INVALID_ARG_TYPE, mean that we called it incorrectly.
  return typeof code !== 'string' || code.startsWith('ERR_');
}

/** What to tell the user about a failure that nothing has handled. */
export function userMessageOf(error: unknown): string {
  if (isCancellation(error)) return 'This was cancelled.';
  if (!isBug(error)) return messageOf(error);
  return `Internal error (${messageOf(error)}). This is a bug in Distributed Systems Mastery. Please report it.`;
}
