import { SLOW_CALL_SECONDS } from '../limits.ts';
import { TimeUp } from '../realm/time-up.ts';
import type { GradeRequest } from '../verdict.ts';
import { SLOWDOWN } from './protocol.ts';

const MEGABYTE = 1024 * 1024;

/**
 * The time and memory of a job. A browser doesn't tell processor time, so elapsed time counts. A single call into
 * learner code gets the exercise's own limit, so an endless loop is reported as soon as in a child process.
 */
export class JobBudget {
  /** The limit on a realm's heap, in bytes. */
  readonly bytes: number;
  private readonly milliseconds: number;
  private readonly onOutOfMemory: () => void;
  private readonly onSlow: ((isSlow: boolean) => void) | undefined;
  private readonly end: number;
  private slowFrom = Infinity;
  private isSlow = false;
  private endOfCall = Infinity;
  private handedOver = 0;
  /** The error of the limit that was exceeded. Once it is set, no learner code runs anymore. */
  private exceeded: Error | undefined;

  /** @param onSlow called when a call becomes slow, and again when the next one begins */
  constructor(
    { seconds, memory }: GradeRequest['limits'],
    onOutOfMemory: () => void,
    onSlow?: (isSlow: boolean) => void,
  ) {
    this.onSlow = onSlow;
    this.bytes = memory * MEGABYTE;
    this.milliseconds = seconds * 1_000;
    this.onOutOfMemory = onOutOfMemory;
    this.end = performance.now() + this.milliseconds * SLOWDOWN;
  }

  get isExceeded(): boolean {
    return this.exceeded !== undefined;
  }

  /** Begins a call into learner code. @throws if a limit is exceeded */
  beginCall(): void {
    const now = performance.now();
    this.endOfCall = Math.min(this.end, now + this.milliseconds);
    this.slowFrom = now + SLOW_CALL_SECONDS * 1_000;
    this.handedOver = 0;
    this.watch(now);
  }

  /** Looks at the clock during a call. @throws if a limit is exceeded */
  watch(now = performance.now()): void {
    const isSlow = now > this.slowFrom;
    if (isSlow !== this.isSlow) this.onSlow?.(isSlow);
    this.isSlow = isSlow;
    if (now > this.endOfCall) this.exceeded ??= new TimeUp('The work timed out.');
    this.check();
  }

  /** @throws if a limit has been exceeded */
  check(): void {
    if (this.exceeded) throw this.exceeded;
  }

  /** Counts what a call leaves with the host. Nothing else limits the worker's heap, and the tab would crash with it. */
  handOver(bytes: number): void {
    this.handedOver += bytes;
    if (this.handedOver > this.bytes) this.runOutOfMemory();
  }

  runOutOfMemory(): void {
    if (this.exceeded) return;
    this.exceeded = new Error('The memory is used up.');
    this.onOutOfMemory();
  }
}
