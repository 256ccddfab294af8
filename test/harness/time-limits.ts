/** Enforces the time limits of tests and hooks in place of Mocha, whose real time would fail them on a busy machine. */
import type Mocha from 'mocha';
import { LoadedClock } from '#scripts/lib/machine-load.ts';

export interface LimitOptions {
  /** Is told the limit of each test or hook that begins, in milliseconds. */
  readonly onLimit?: (milliseconds: number) => void;
  /** Replaces the machine's slowdown. */
  readonly slowdown?: () => number;
}

export function enforceTimeLimits(runner: Mocha.Runner, { onLimit, slowdown }: LimitOptions): void {
  const limits = new WeakMap<Mocha.Runnable, number>();
  let running: Mocha.Runnable | undefined;

  /** Turns off Mocha's timer. A test that sets its limit while it runs turns that timer on again. */
  function takeLimit(runnable: Mocha.Runnable): number {
    if (runnable.timeout() > 0) limits.set(runnable, runnable.timeout());
    runnable.timeout(0);
    return limits.get(runnable) ?? Infinity;
  }

  const clock = new LoadedClock((milliseconds) => {
    const late = running;
    if (!late?.callback || milliseconds <= takeLimit(late)) return;
    running = undefined;
    late.callback(new Error(`Timed out after ${takeLimit(late) / 1000} s, not counting the wait for a busy machine.`));
    // Mocha then ignores the result, should it still come.
    late.timedOut = true;
  }, slowdown);

  function begin(runnable: Mocha.Runnable | undefined): void {
    running = runnable;
    clock.restart();
    if (!runnable) return;
    const limit = takeLimit(runnable);
    onLimit?.(limit);
  }
  runner.on('test', begin);
  runner.on('hook', begin);
  // A test's own code runs after its last `beforeEach`.
  runner.on('hook end', () => begin(runner.test?.state ? undefined : runner.test));
  for (const event of ['fail', 'test end']) runner.on(event, () => begin(undefined));
  runner.once('end', () => clock.stop());
}
