/** A process that runs one test file after another, as scripts/test/workers.ts sends them. */
import { flushCompileCache } from 'node:module';
import Mocha from 'mocha';
import { allow } from '#scripts/lib/watchdog.ts';
import { registerSimulations } from '#simulation/catalog/own-simulations.ts';
import { maySkip, type Report } from './counts.ts';
import { runMocha } from './mocha.ts';
import './seeded.ts';

export interface FileRun {
  readonly files: readonly string[];
  /** The time limit for each test, in milliseconds. */
  readonly timeout: number;
  readonly grep?: string | undefined;
  /**
   * The processor time for which a test may block the event loop before this process is ended; by default, its time
   * limit. A timer can't interrupt an endless loop, which is what a bug in a simulation often turns into.
   */
  readonly cpuSeconds?: number;
  /** Whether the tests that pass are listed, too. */
  readonly isVerbose: boolean;
}

const HEARTBEAT_MS = 250;

/** Prints each failure at once, and nothing else. */
class FailureReporter extends Mocha.reporters.Base {
  constructor(runner: Mocha.Runner) {
    super(runner);
    runner.on('fail', (test) => Mocha.reporters.Base.list([test]));
  }
}

async function runFiles({ files, timeout, grep, cpuSeconds, isVerbose }: FileRun): Promise<Report> {
  const mocha = new Mocha({
    timeout,
    forbidPending: !maySkip,
    forbidOnly: true,
    reporter: isVerbose ? 'spec' : FailureReporter,
    ...(grep === undefined ? {} : { grep }),
  });
  for (const file of files) mocha.addFile(file);
  let limit = timeout || Infinity;
  const restartWatchdog = (): void => allow(cpuSeconds ?? limit / 1000);
  restartWatchdog();
  // While timers fire, the time limit works too, so a test that is only slow never counts as an endless loop.
  const heartbeat = setInterval(restartWatchdog, HEARTBEAT_MS).unref();
  await mocha.loadFilesAsync();
  const report = await runMocha(mocha, {
    onLimit(milliseconds) {
      limit = milliseconds;
      restartWatchdog();
    },
  });
  clearInterval(heartbeat);
  allow(Infinity);
  mocha.dispose();
  // Node would write its cache only on exit, so in a fresh clone every worker would strip the same types again.
  flushCompileCache();
  // Whatever loads a pack registers its simulations for the whole process.
  registerSimulations([]);
  // The command line lets go of the channel to its parent, without which this process would end before the next file.
  process.channel?.ref();
  return report;
}

process.on('message', (run: FileRun) => {
  runFiles(run).then(
    (report) => process.send?.(report),
    (error: unknown) => {
      console.error(error);
      process.exit(1);
    },
  );
});
// A test that leaves a handle open must not keep the process alive.
process.on('disconnect', () => process.exit());
