/** Runs test files one after another, and writes down which code their tests execute: `node record.ts FOLDER FILE …` */
import { subscribe } from 'node:diagnostics_channel';
import { mkdirSync, writeFileSync } from 'node:fs';
import { Session } from 'node:inspector';
import path from 'node:path';
import { BrowserCoverage } from './browser-coverage.ts';
import { isOfPanels } from './changes.ts';
import { collectExecutedRanges } from './ranges.ts';
import { computeFingerprint, sourcesOf, type Batch, type Recording } from './recordings.ts';
import { processorSeconds } from '../lib/processor-time.ts';
import { loadTests, runTests, titlesIn } from './tests.ts';

/** Asking V8 takes some milliseconds, so quicker tests than this share a batch. */
const SHORTEST_BATCH = 0.15;
/**
 * The processor time that a child process is charged. It is a guess, because the system doesn't tell the processor time
 * of a child that is still running.
 */
const SECONDS_OF_A_PROCESS = 0.5;

const inspector = new Session();
inspector.connect();
inspector.post('Profiler.enable');
inspector.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });

const browsers = new BrowserCoverage();
let [since, processes, threads] = [processorSeconds(), 0, 0];
subscribe('child_process', () => processes++);
subscribe('worker_threads', () => threads++);

/** Everything that has happened since the last call. */
function takeBatch(file: string, titles: readonly string[], isSetup: boolean): Batch {
  const inPages = browsers.take();
  const seconds = processorSeconds() - since + inPages.seconds + processes * SECONDS_OF_A_PROCESS;
  // The panels' tests are too slow to be tried for the rest of the product.
  const folders = isOfPanels(file) ? ['webviews'] : undefined;
  const executed = { ...inPages.executed };
  // A session of the same thread answers at once.
  inspector.post('Profiler.takePreciseCoverage', (_, { result }) => {
    for (const [source, ranges] of Object.entries(collectExecutedRanges(result, folders)))
      executed[source] = [...(executed[source] ?? []), ...ranges];
  });
  const batch = { titles, isSetup, seconds, startsOthers: processes + threads > 0, executed };
  [since, processes, threads] = [processorSeconds(), 0, 0];
  return batch;
}

async function record(file: string): Promise<Recording> {
  since = processorSeconds();
  const mocha = await loadTests(file);
  const batches = [takeBatch(file, titlesIn(mocha.suite), true)];
  const failed: string[] = [];
  let titles: string[] = [];
  const closeBatch = (): void => {
    if (titles.length > 0) batches.push(takeBatch(file, titles, false));
    titles = [];
  };
  // The outermost hook runs last, after a test's own hooks have closed its pages.
  mocha.suite.afterEach(async () => {
    const hasPages = await browsers.collect();
    if (hasPages || processorSeconds() - since >= SHORTEST_BATCH || processes + threads > 0) closeBatch();
  });
  await runTests(mocha, (runner) => {
    runner.on('fail', (test) => failed.push(test.fullTitle()));
    runner.on('hook', (hook) => hook.title.startsWith('"before all"') && closeBatch());
    runner.on('hook end', (hook) => {
      if (hook.title.startsWith('"before all"')) batches.push(takeBatch(file, titlesIn(hook.parent!), true));
    });
    runner.on('test end', (test) => titles.push(test.fullTitle()));
  });
  closeBatch();
  const sources = sourcesOf(batches);
  return { file, fingerprint: computeFingerprint(file, sources), sources, batches, failed };
}

const [folder = '.', ...files] = process.argv.slice(2);
for (const file of files) {
  const target = path.join(folder, `${file}.json`);
  mkdirSync(path.dirname(target), { recursive: true });
  writeFileSync(target, JSON.stringify(await record(file)));
  console.error(`Recorded ${file}`);
}
// A test that leaves a handle open must not keep the process alive.
process.exit(0);
