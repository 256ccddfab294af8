/** Describes a failure as plain text. */
import { formatAccount, headingOf } from './account/text.ts';
import type { Wording } from './languages/wording.ts';
import type { CaseResult, Location } from './verdict.ts';

/** Formats everything known about a failure except its message. */
export function detailsOf(result: CaseResult): string {
  const { expected, actual, account, seed } = result;
  const location = placeOf(result);
  const parts = [
    ['Where', location && `${location.file}:${location.line}`],
    ['Expected', expected],
    ['Actual', actual],
    [headingOf(account), account && formatAccount(account)],
    ['Seed', seed === undefined ? undefined : String(seed)],
  ] as const;
  return parts
    .flatMap(([heading, text]) =>
      text === undefined ? [] : [text.includes('\n') ? `${heading}:\n${text}` : `${heading}: ${text}`],
    )
    .join('\n');
}

interface Hinted {
  readonly hints?: readonly string[] | undefined;
}

/** The hint of the check that failed, or else its case's first one, which doesn't fit an exception or a limit. */
export function hintOf(result: CaseResult, testCase: Hinted | undefined): string | undefined {
  if (result.hint === '') return undefined;
  return result.hint ?? (failsCheck(result) ? testCase?.hints?.[0] : undefined);
}

/** A failure as its learner reads it. @param wording writes the hint for the learner's language */
export function failureText(result: CaseResult, testCase: Hinted, wording: Wording = (text) => text): string {
  const hint = wording(hintOf(result, testCase));
  return [result.message, hint && `Hint: ${hint}`, detailsOf(result)].filter(Boolean).join('\n');
}

/** A failure on one line: what is wrong, and the values if they are short. */
export function summaryOf({ message, expected, actual }: Pick<CaseResult, 'message' | 'expected' | 'actual'>): string {
  if (expected === undefined || actual === undefined || /\n/.test(expected + actual)) return message;
  return `${message} Expected: ${expected}. Actual: ${actual}.`;
}

/** Whether a check of the test has failed. Otherwise the code has passed, thrown, or not come to an end. */
export function failsCheck({ state, cause }: CaseResult): boolean {
  return state === 'failed' && cause === undefined;
}

/** The place to name with a failure. A failed check has none, because its `location` is only a method that ran. */
export function placeOf(result: CaseResult): Location | undefined {
  return failsCheck(result) ? undefined : result.location;
}
