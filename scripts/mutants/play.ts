/**
 * Runs the steps of each plan that it is sent until a test fails: `play.ts PROGRESS`. The file PROGRESS always says what
 * is running, so that even a crash or an endless loop is put down to a test.
 */
import { writeFileSync } from 'node:fs';
import { flushCompileCache } from 'node:module';
import { setImmediate } from 'node:timers/promises';
import { beforeEachPage, onBrowser } from './browsers.ts';
import { reload } from './reloading.ts';
import type { Step } from './selection.ts';
import { loadTests, runTests } from './tests.ts';
import { stretched } from '../lib/machine-load.ts';
import { allow } from '../lib/watchdog.ts';

export interface Plan {
  readonly steps: readonly Step[];
  /** The files to load anew: the changed one, all that lead to it, and those of the tests. */
  readonly outdated: readonly string[];
}

/** How a run of some test files has ended. */
export interface TestRunResult {
  readonly hasPassed: boolean;
  /** Whether the tests have left nothing running that could disturb later ones. */
  readonly isTidy: boolean;
}

export interface Progress {
  readonly file: string;
  /** The test's title. It is missing while the file loads. */
  readonly title?: string;
}

/** Tests that take this many times their usual processor time, after loading, are in an endless loop. */
const [SLOWDOWN, SECONDS_TO_LOAD] = [2, 10];

/** A test that has waited this many milliseconds for something to happen hangs. Waiting for a core doesn't count. */
const PATIENCE = 40_000;

/** A test in a browser fails by waiting for something that never shows up. It gets this many seconds beyond its usual time. */
const SECONDS_TO_SHOW_UP = 4;

const [progress = ''] = process.argv.slice(2);
let began = performance.eventLoopUtilization();
let [hasBrowser, usualSeconds] = [false, 0];
let hasSavedCache = false;

/** We can't see a browser wait for a core, so its limits grow with the machine's load. */
const underLoad = (seconds: number): number => stretched(1_000 * seconds);

onBrowser((browser) => {
  hasBrowser = true;
  beforeEachPage(browser, (page) => page.setDefaultTimeout(underLoad(SECONDS_TO_SHOW_UP)));
});

function hangs(): boolean {
  const { idle, active } = performance.eventLoopUtilization(began);
  return hasBrowser ? idle + active > underLoad(SECONDS_TO_SHOW_UP + 2 * usualSeconds) : idle > PATIENCE;
}

function tell(now: Progress): void {
  writeFileSync(progress, JSON.stringify(now));
  began = performance.eventLoopUtilization();
}

async function passes({ file, titles, seconds }: Step): Promise<boolean> {
  [hasBrowser, usualSeconds] = [false, seconds];
  allow(SECONDS_TO_LOAD + SLOWDOWN * seconds);
  tell({ file });
  const mocha = await loadTests(file);
  if (titles) mocha.grep(new RegExp(`^(${titles.map((title) => title.replaceAll(/\W/g, '\\$&')).join('|')})$`));
  let hasFailed = false;
  // After a failure, the hooks still end the processes that the test has started.
  await runTests(mocha.bail(), (runner) => {
    runner.on('test', (test) => tell({ file, title: test.fullTitle() }));
    runner.on('fail', () => (hasFailed = true));
  });
  return !hasFailed;
}

async function play({ steps, outdated }: Plan): Promise<TestRunResult> {
  reload(outdated);
  const before = process.getActiveResourcesInfo().length;
  const watch = setInterval(() => hangs() && process.exit(1), 1_000).unref();
  let hasPassed = true;
  for (const step of steps) hasPassed &&= await passes(step);
  clearInterval(watch);
  allow(Infinity);
  // This process ends by a signal, so Node wouldn't save the cache for the next one.
  if (!hasSavedCache) flushCompileCache();
  hasSavedCache = true;
  await setImmediate();
  return { hasPassed, isTidy: !hasBrowser && process.getActiveResourcesInfo().length <= before };
}

process.on('message', (plan: Plan) => {
  play(plan).then(
    (outcome) => process.send!(outcome),
    () => process.exit(1),
  );
});
process.on('disconnect', () => process.exit(1));
