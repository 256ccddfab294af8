/**
 * Runs the steps of a plan until a test fails: `node play.ts PLAN PROGRESS`. The file PROGRESS always says what is
 * running, so that even a crash or an endless loop is put down to a test.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { beforeEachPage, onBrowser } from './browsers.ts';
import type { Step } from './selection.ts';
import { loadTests, runTests } from './tests.ts';

export interface Progress {
  readonly file: string;
  /** Missing while the file loads. */
  readonly title?: string;
}

/** A test that has waited this many milliseconds for something to happen hangs. Waiting for a core doesn't count. */
const PATIENCE = 40_000;

/** A test in a browser fails by waiting for something that never shows up. It gets this many seconds beyond its usual time. */
const SECONDS_TO_SHOW_UP = 4;

const [plan = '', progress = ''] = process.argv.slice(2);
let began = performance.eventLoopUtilization();
let [hasBrowser, usualSeconds] = [false, 0];

/** We can't see a browser wait for a core, so its limits grow with the machine's load. */
const underLoad = (seconds: number): number => 1_000 * seconds * Math.max(1, loadavg()[0]! / availableParallelism());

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

setInterval(() => hangs() && process.exit(1), 1_000).unref();

for (const { file, titles, seconds } of JSON.parse(readFileSync(plan, 'utf8')) as readonly Step[]) {
  [hasBrowser, usualSeconds] = [false, seconds];
  tell({ file });
  const mocha = await loadTests(file);
  if (titles) mocha.grep(new RegExp(`^(${titles.map((title) => title.replaceAll(/\W/g, '\\$&')).join('|')})$`));
  let hasFailed = false;
  // After a failure, the hooks still end the processes that the test has started.
  await runTests(mocha.bail(), (runner) => {
    runner.on('test', (test) => tell({ file, title: test.fullTitle() }));
    runner.on('fail', () => (hasFailed = true));
  });
  if (hasFailed) process.exit(1);
}
// A test that leaves a handle open must not keep the process alive.
process.exit(0);
