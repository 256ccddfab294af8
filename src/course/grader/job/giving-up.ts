/** Explains that a method has passed on an error that the test injected. Otherwise, the test itself would look broken. */
import type { StackFrame } from '../verdict.ts';
import type { LearnerSources } from './sources.ts';
import { methodIn } from './unfit.ts';

/** @param failedCall the lines behind the call that failed, the innermost first, if they are known */
export function explainGivingUp(method: string, failedCall: readonly StackFrame[], sources: LearnerSources): string {
  const [place] = failedCall;
  const call = place ? `the call at ${place.file}:${place.line}` : 'one of its calls';
  const finding = `${methodIn(sources, method)}() gave up when ${call} failed, but the test expects it to recover.`;
  const remedy = 'Unless the request itself is invalid, the task says whether to retry or what to answer.';
  if (sources.language) return `${finding} ${remedy}`;
  const unawaited = failedCall.find((frame) => returnsUnawaitedInTry(frame, sources));
  return unawaited
    ? `${finding} The \`try\` around ${unawaited.file}:${unawaited.line} can't catch the error, because that line returns the promise without \`await\`. Write \`return await\`.`
    : `${finding} ${remedy} A \`try\` catches the error only if it has an \`await\` for the call.`;
}

/** Whether a line returns something without `await`, from a `try` block. Indentation tells which blocks are around it. */
function returnsUnawaitedInTry(place: StackFrame, sources: LearnerSources): boolean {
  const text = sources.lineAt(place);
  if (!/\breturn\b/.test(text) || /\bawait\b/.test(text)) return false;
  for (let { line } = place, indent = Infinity; line > 0; line--) {
    const outer = sources.lineAt({ ...place, line });
    const depth = outer.search(/\S/);
    if (depth < 0 || depth >= indent) continue;
    if (/\btry\s*\{/.test(outer)) return true;
    // A function's own `return` doesn't leave the blocks around that function.
    if (/=>|\bfunction\b/.test(outer) && line < place.line) return false;
    indent = depth;
  }
  return false;
}
