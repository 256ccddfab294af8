/**
 * Runs test suites and sums up the results:
 *
 *   node scripts/test.ts [--all | --changed | suite … | file …] [--vscode VERSION] [--scenario NAME] [--grep TEXT]
 *   node scripts/test.ts --failed
 *   node scripts/test.ts --save-times
 *
 * By default, runs the quick suites. `integration` stands for the other suites of CI, and `--all` for both. `--changed`
 * runs only what can break because of changes since the branch left main. The last line is `N passed, N failed`. Lint,
 * type check and build count as one check each, and a suite that crashed or ran nothing counts as failed.
 *
 * Static checks and unit tests run first, and a failure among them ends the run. `--failed` runs the jobs that failed
 * or didn't get to run last time.
 *
 * `--save-times` runs nothing. It copies the times of earlier runs to scripts/test/times.json.
 */
import path from 'node:path';
import { parseArgs } from 'node:util';
import { cacheFolder } from './lib/project.ts';
import { changedFiles } from './test/changed-files.ts';
import { runSuites, withoutRepeats } from './test/run-suites.ts';
import { filesSuite, integrationSuites, quickSuites, suiteNames, buildSuite, type SuiteName } from './test/suites.ts';
import { recordTimes, saveTimes } from './test/times.ts';
import { narrowSuites, readUnfinished, trackRun, type Unfinished } from './test/unfinished.ts';

const unfinishedFile = path.join(cacheFolder, 'unfinished.json');
const given = process.argv.slice(2);
const resumed = given.includes('--failed') ? findRunToResume() : undefined;
const args = resumed?.args ?? given;

const { values, positionals } = parseArgs({
  args: [...args],
  allowPositionals: true,
  options: {
    all: { type: 'boolean', default: false },
    changed: { type: 'boolean', default: false },
    vscode: { type: 'string' },
    scenario: { type: 'string' },
    grep: { type: 'string' },
    'save-times': { type: 'boolean', default: false },
  },
});

function findRunToResume(): Unfinished {
  if (given.length > 1) throw new Error('--failed reuses the arguments of the last run, so give it no others.');
  const run = readUnfinished(unfinishedFile);
  if (!run) {
    console.log('No job is left from an earlier run.\n0 passed, 0 failed');
    process.exit();
  }
  console.log(`Jobs left from \`${['scripts/test.ts', ...run.args].join(' ')}\`: ${run.jobs.length}`);
  return run;
}

function chosenSuites(): readonly SuiteName[] {
  if (values.all) return [...quickSuites, ...integrationSuites];
  if (values.changed) return ['layout', 'lint-changed', 'typecheck', 'node-pin', 'unit', 'browser', 'runtimes'];
  if (positionals.length === 0) return quickSuites;
  return positionals.flatMap((name) => {
    const known = name === 'integration' ? integrationSuites : suiteNames.find((candidate) => candidate === name);
    if (known) return known;
    throw new Error(`There is no suite "${name}"; the suites are integration, ${suiteNames.join(', ')}.`);
  });
}

if (values['save-times']) {
  saveTimes();
  process.exit();
}

// A test's page is closed before most of its optimized code has paid for itself.
process.env['CHROMIUM_JS_FLAGS'] ??= '--invocation-count-for-maglev=5000 --invocation-count-for-turbofan=50000';

const options = { ...values, changed: values.changed ? changedFiles() : undefined };
const areFiles = positionals.some((name) => name.endsWith('.test.ts'));
const chosen = withoutRepeats(
  areFiles ? [filesSuite(positionals, options)] : chosenSuites().map((name) => buildSuite(name, options)),
);
const suites = resumed ? narrowSuites(chosen, resumed.jobs) : chosen;
const runsWholeSuites = !areFiles && !values.changed && values.grep === undefined;
const track = trackRun(unfinishedFile, { args, jobs: suites.flatMap(({ jobs }) => jobs.map(({ name }) => name)) });
const { total } = await runSuites(suites, (result) => {
  track(result);
  if (runsWholeSuites && result.failed === 0) recordTimes({ [result.name]: result.seconds });
});
process.exit(total.failed === 0 ? 0 : 1);
