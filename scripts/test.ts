/**
 * Runs test suites and sums up the results:
 *
 *   node scripts/test.ts [--all | --changed | suite … | file …] [--vscode VERSION] [--scenario NAME] [--grep TEXT]
 *   node scripts/test.ts --save-times
 *
 * By default, runs the quick suites. `integration` stands for the other suites of CI, and `--all` for both. `--changed`
 * runs only what can break because of changes since the branch left main. The last line is `N passed, N failed`. Lint,
 * type check and build count as one check each, and a suite that crashed or ran nothing counts as failed.
 *
 * `--save-times` runs nothing. It copies the times of earlier runs to scripts/test/times.json.
 */
import { parseArgs } from 'node:util';
import { changedFiles } from './test/changed-files.ts';
import { runSuites } from './test/run-suites.ts';
import { filesSuite, integrationSuites, quickSuites, suiteNames, suiteOf, type SuiteName } from './test/suites.ts';
import { recordTimes, saveTimes } from './test/times.ts';

const { values, positionals } = parseArgs({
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
const { jobs, total } = await runSuites(
  areFiles ? [filesSuite(positionals, options)] : chosenSuites().map((name) => suiteOf(name, options)),
);
const ranInFull = !areFiles && !values.changed && values.grep === undefined;
if (ranInFull) recordTimes(Object.fromEntries(jobs.map(({ name, seconds }) => [name, seconds])));
process.exit(total.failed === 0 ? 0 : 1);
