/** The results of tests, and their sums. */
import type { ChangedText } from './changed-texts.ts';

export interface Counts {
  readonly passed: number;
  readonly failed: number;
  /** Tests, or whole files, that need something that this computer lacks. */
  readonly skipped?: number;
  /** Each failed test with the first lines of its message. Checks that aren't tests leave this out. */
  readonly failures?: readonly string[];
  /** The texts that differ from their files. Their tests count neither as passed nor as failed. */
  readonly changed?: readonly ChangedText[];
  /** The failures of tests that passed in another window. They count as passed. */
  readonly flaky?: readonly string[];
}

/** The results of one run of Mocha, with what it takes to repeat its failures. */
export interface Report extends Counts {
  /** The full titles of the tests that passed. */
  readonly passes: readonly string[];
  readonly failures: readonly string[];
  /** Each changed text has the full title of its test. */
  readonly changed?: readonly (ChangedText & { readonly test: string })[];
}

export function titleOf(failure: string): string {
  return failure.split('\n', 1).join('');
}

/** CI has to run everything, so what a laptop may skip is a failure there. */
export const maySkip = !/^(1|true)$/i.test(process.env['CI'] ?? '');

export const nothing: Counts = { passed: 0, failed: 0 };

export function sum(all: readonly Counts[]): Counts {
  const skipped = all.reduce((total, each) => total + (each.skipped ?? 0), 0);
  return {
    ...(skipped > 0 && { skipped }),
    passed: all.reduce((total, { passed }) => total + passed, 0),
    failed: all.reduce((total, { failed }) => total + failed, 0),
    failures: all.flatMap(({ failures = [] }) => failures),
    changed: all.flatMap(({ changed = [] }) => changed),
    flaky: all.flatMap(({ flaky = [] }) => flaky),
  };
}

/** Whether no assertion has failed and no text has changed. */
export function isGreen({ failed, changed = [] }: Counts): boolean {
  return failed === 0 && changed.length === 0;
}

export function isEmpty(counts: Counts): boolean {
  return isGreen(counts) && counts.passed + (counts.skipped ?? 0) === 0;
}

/** A suite that ran no tests counts as one failure. */
export function orFailed(counts: Counts): Counts {
  return isEmpty(counts) ? { passed: 0, failed: 1 } : counts;
}
