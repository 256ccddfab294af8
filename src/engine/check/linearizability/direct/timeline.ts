/**
 * If every value is put into an object only once, the outputs say who saw whom, and linearizability can be decided
 * without a search. Each such decision gives every operation a linearization point, or names a few operations that
 * contradict each other.
 */
import { orderEvents, type History } from '../../history.ts';

export type DirectResult = { readonly kind: 'found'; readonly order: readonly number[] } | Contradiction;

export interface Contradiction {
  readonly kind: 'contradiction';
  readonly anomaly: LinearizabilityAnomaly;
  /** The operation whose output shows the anomaly. */
  readonly culprit: number;
  /** The culprit and the operations that prove it wrong. */
  readonly operations: readonly number[];
}

export type LinearizabilityAnomaly =
  /** An output has a value that nobody put in. */
  | 'unwritten'
  /** An output has a value that was put in only later. */
  | 'premature'
  /** A value came out more often than it was put in. */
  | 'duplicated'
  /** A read misses a write that took effect before it. */
  | 'stale'
  /** No order of writes leads to what the reads show. */
  | 'diverged'
  /** A value got ahead of one that was put in before it. */
  | 'reordered'
  /** A queue was found empty while it held a value. */
  | 'not-empty'
  /** No choice of the adds that can have taken effect comes to what a counter showed. */
  | 'miscounted';

/**
 * A contradiction between one operation and some others.
 * @param others may repeat operations, and contain undefined
 */
export function contradiction(
  anomaly: LinearizabilityAnomaly,
  culprit: number,
  others: readonly (number | undefined)[] = [],
): Contradiction {
  const operations = [...new Set([culprit, ...others])].filter((id) => id !== undefined);
  return { kind: 'contradiction', anomaly, culprit, operations: operations.sort((one, other) => one - other) };
}

/**
 * When each operation of a history is invoked, takes effect and returns. Times are positions among the events, so no
 * two are equal.
 */
export class Timeline {
  /** The invocations and returns in order of time, as `orderEvents` encodes them. */
  readonly events: Int32Array;
  /** A time that is later than all events. Operations of unknown outcome return at this time. */
  readonly end: number;
  private readonly invocations: Int32Array;
  private readonly returns: Int32Array;
  private readonly points: Float64Array;
  private readonly placed: number[] = [];

  constructor(history: History<unknown, unknown>) {
    const events = orderEvents(history);
    this.events = events;
    this.end = events.length;
    this.invocations = new Int32Array(history.length);
    this.returns = new Int32Array(history.length).fill(this.end);
    this.points = new Float64Array(history.length);
    events.forEach((event, time) => {
      if (event > 0) this.invocations[event - 1] = time;
      else this.returns[-event - 1] = time;
    });
  }

  /**
   * The time at which an operation was invoked.
   * @param id undefined stands for the beginning, before all operations
   */
  invoked(id: number | undefined): number {
    return id === undefined ? -1 : this.invocations[id]!;
  }

  returned(id: number | undefined): number {
    return id === undefined ? -1 : this.returns[id]!;
  }

  hasReturned(id: number): boolean {
    return this.returns[id] !== this.end;
  }

  /** Returns whichever of two operations was invoked later. */
  later(one: number | undefined, other: number): number {
    return this.invoked(one) > this.invoked(other) ? one! : other;
  }

  /**
   * Lets an operation take effect as early as it can, but not before this time.
   * @returns its linearization point
   */
  place(id: number, earliest: number): number {
    this.placed.push(id);
    return (this.points[id] = Math.max(earliest, this.invoked(id)));
  }

  /** Forgets what has been placed. */
  clear(): void {
    this.placed.length = 0;
  }

  /**
   * Returns the order of the placed operations as the decision. Operations with the same point stay in the order in
   * which they were placed.
   */
  found(): DirectResult {
    return {
      kind: 'found',
      order: this.placed.toSorted((one, other) => this.points[one]! - this.points[other]!),
    };
  }
}
