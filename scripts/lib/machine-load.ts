/** Time limits that stretch while the machine is busy. They exist to end hangs, so they shouldn't end healthy work. */
import { availableParallelism, loadavg } from 'node:os';

/** Whatever the load, a hang ends after this many times its limit. */
const MOST_SLOWDOWN = 10;
const TICK_MS = 250;

/** How many times longer work takes now than with a core to itself. Windows has no load average, so there it's 1. */
export function slowdown(load = loadavg()[0]!, cores = availableParallelism()): number {
  return Math.min(Math.max(load / cores, 1), MOST_SLOWDOWN);
}

/** A time limit for the present load, for a library that counts real time. */
export function stretched(milliseconds: number): number {
  return milliseconds * slowdown();
}

/** Measures time as an idle machine would have needed it: while three processes wait for each core, a second counts as a third. */
export class LoadedClock {
  private readonly timer: NodeJS.Timeout;
  // Tests replace `Date.now` and `performance.now`.
  private last = process.hrtime.bigint();
  private milliseconds = 0;

  /** @param onTick gets the milliseconds since the last restart, several times a second */
  constructor(onTick: (milliseconds: number) => void, slowdownNow: () => number = slowdown) {
    this.timer = setInterval(() => {
      const now = process.hrtime.bigint();
      this.milliseconds += Number(now - this.last) / 1e6 / slowdownNow();
      this.last = now;
      onTick(this.milliseconds);
    }, TICK_MS);
  }

  restart(): void {
    this.last = process.hrtime.bigint();
    this.milliseconds = 0;
  }

  stop(): void {
    clearInterval(this.timer);
  }
}
