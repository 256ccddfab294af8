/** Describes a failure as plain text. */
import { formatAccount, headingOf } from './account/text.ts';
import type { Wording } from './languages/wording.ts';
import type { CaseResult, CompilerError, Location } from './verdict.ts';

/** Formats everything known about a failure except its message. */
export function detailsOf(result: CaseResult): string {
  const { expected, actual, account, seed, otherErrors } = result;
  const location = placeOf(result);
  const parts = [
    ['Where', location && `${location.file}:${location.line}`],
    ['Other errors', otherErrors?.map(formatError).join('\n')],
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

export function formatError({ message, location: { file, line } }: CompilerError): string {
  return `${file}:${line}: ${message}`;
}

export interface FailureHint {
  readonly text: string;
  /** Whether it was written for the whole case, so that nothing in the run points to it. */
  readonly isGeneral: boolean;
}

/** The hint of the check that failed, or else its case's first one, which doesn't fit an exception or a limit. */
export function hintOf(result: CaseResult, testCase: Hinted | undefined): FailureHint | undefined {
  const text = result.hint ?? (failsCheck(result) ? testCase?.hints?.[0] : undefined);
  return text ? { text, isGeneral: result.hint === undefined } : undefined;
}

/** A failure's hint with its label. @param wording writes the hint for the learner's language */
export function formatHint(result: CaseResult, testCase: Hinted | undefined, wording: Wording): string | undefined {
  const hint = hintOf(result, testCase);
  return hint && `${hint.isGeneral ? 'General hint' : 'Hint'}: ${wording(hint.text)}`;
}

/** A failure as its learner reads it. */
export function failureText(result: CaseResult, testCase: Hinted, wording: Wording = (text) => text): string {
  return [result.message, formatHint(result, testCase, wording), detailsOf(result)].filter(Boolean).join('\n');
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
