/** Runs Mocha in this process, and counts its results. */
import { readFile } from 'node:fs/promises';
import type Mocha from 'mocha';
import { collectChangedTexts, type ChangedText } from './changed-texts.ts';
import type { Report } from './counts.ts';
import { enforceTimeLimits, type LimitOptions } from './time-limits.ts';

/** The time limit of a test in any suite, unless the test or its suite sets another. */
export const TIMEOUT_MS = 120_000;

/** The summary shows this many lines of a failure's message. The whole message is in the output of its suite. */
const LINES_OF_MESSAGE = 6;

/** Runs everything that was added to `mocha`. */
export async function runMocha(mocha: Mocha, limits: LimitOptions = {}): Promise<Report> {
  const passes: string[] = [];
  const failures: string[] = [];
  const changed: (ChangedText & { readonly test: string })[] = [];
  let runner: Mocha.Runner;
  const noteChange = (text: ChangedText): void => void changed.push({ ...text, test: runner.test?.fullTitle() ?? '' });
  const run = (): Promise<Mocha.Stats | undefined> =>
    new Promise((resolve) => {
      runner = mocha.run(() => resolve(runner.stats));
      enforceTimeLimits(runner, limits);
      runner.on('pass', (test) => {
        if (changed.at(-1)?.test !== test.fullTitle()) passes.push(test.fullTitle());
      });
      runner.on('fail', (test, error: unknown) => {
        const message = hasMessage(error) ? error.message : String(error);
        failures.push([test.fullTitle(), ...message.split('\n').slice(0, LINES_OF_MESSAGE)].join('\n'));
      });
    });
  const stats = await collectChangedTexts(noteChange, run);
  return {
    passed: passes.length,
    failed: stats?.failures ?? 1,
    ...(stats?.pending ? { skipped: stats.pending } : {}),
    ...(changed.length > 0 && { changed }),
    passes,
    failures,
  };
}

/** Recognizes an error by its shape, because an error from another realm isn't an instance of our `Error`. */
function hasMessage(error: unknown): error is { message: string } {
  return typeof error === 'object' && error !== null && 'message' in error && typeof error.message === 'string';
}

/** The report that a window has written; undefined if it ended early. */
export async function readReport(resultsFile: string): Promise<Report | undefined> {
  try {
    return JSON.parse(await readFile(resultsFile, 'utf8')) as Report;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}
