/**
 * Runs test suites and sums up the results:
 *
 *   node scripts/test.ts [--gate | --second-half | --all | --changed | SUITE… | FILE…]
 *                        [--vscode VERSION] [--scenario NAME] [--grep TEXT] [--toolchains newest|oldest]
 *   node scripts/test.ts --failed
 *   node scripts/test.ts --save-times
 *
 * By default, runs the quick suites. `integration` stands for the other suites of CI, and `--all` for both. `--gate` and
 * `--second-half` split `--all` in two. `--changed` runs only what can break because of changes since the branch left
 * main, and a source file stands for the tests nearest to it. The last line is `N passed, N failed`. Lint, type check
 * and build count as one check each, and a suite that crashed or ran nothing counts as failed.
 *
 * Static checks and unit tests run first, and a failure among them ends the run. A changed text makes the run fail,
 * but doesn't end it. `--failed` runs the jobs that weren't green or didn't get to run last time.
 *
 * `--save-times` runs nothing. It copies the times of earlier runs to scripts/test/times.json.
 */
import path from 'node:path';
import { isGreen } from '#harness/counts.ts';
import { variablesFor } from './lib/pinned-toolchains.ts';
import { cacheFolder } from './lib/project.ts';
import { chooseSuites } from './test/arguments.ts';
import { runSuites, withoutRepeats } from './test/run-suites.ts';
import { recordTimes, saveTimes } from './test/times.ts';
import { narrowSuites, readUnfinished, trackRun, type Unfinished } from './test/unfinished.ts';
import { UsageError } from './test/usage-error.ts';

const unfinishedFile = path.join(cacheFolder, 'unfinished.json');

function findRunToResume(given: readonly string[]): Unfinished {
  if (given.length > 1) throw new UsageError('--failed reuses the arguments of the last run, so give it no others.');
  const run = readUnfinished(unfinishedFile);
  if (!run) {
    console.log('No job is left from an earlier run.\n0 passed, 0 failed');
    process.exit();
  }
  console.log(`Jobs left from \`${['scripts/test.ts', ...run.args].join(' ')}\`: ${run.jobs.length}`);
  return run;
}

/** @returns whether all tests have passed */
async function runTests(given: readonly string[]): Promise<boolean> {
  const resumed = given.includes('--failed') ? findRunToResume(given) : undefined;
  const args = resumed?.args ?? given;
  const choice = chooseSuites(args);
  if (choice.toolchains) Object.assign(process.env, variablesFor(choice.toolchains));
  for (const note of choice.notes) console.log(note);
  const chosen = withoutRepeats(choice.suites);
  const suites = resumed ? narrowSuites(chosen, resumed.jobs) : chosen;
  const track = trackRun(unfinishedFile, { args, jobs: suites.flatMap(({ jobs }) => jobs.map(({ name }) => name)) });
  const { total } = await runSuites(suites, (result) => {
    track(result);
    // A job whose tests were all skipped says nothing about how long they take.
    if (choice.isWhole && result.passed > 0 && result.failed === 0) recordTimes({ [result.name]: result.seconds });
  });
  return isGreen(total);
}

const given = process.argv.slice(2);
if (given.includes('--save-times')) {
  saveTimes();
  process.exit();
}

// A test's page is closed before most of its optimized code has paid for itself.
process.env['CHROMIUM_JS_FLAGS'] ??= '--invocation-count-for-maglev=5000 --invocation-count-for-turbofan=50000';

try {
  process.exit((await runTests(given)) ? 0 : 1);
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(error.message);
  process.exit(2);
}
