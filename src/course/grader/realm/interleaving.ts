/** What a driver reports about a run in which it may pause a thread. docs/reference/grader-protocol.md has the effects. */

/** One thing that a thread does to what other threads may see. */
export interface ThreadStep {
  readonly kind: 'read' | 'write' | 'lock' | 'unlock' | 'request';
  /** From 1 for the test's calls in their order, and from -1 down for the threads that the code has started. */
  readonly thread: number;
  /** Identifies each field, element or object that it touches within the run. Copying a struct touches several. */
  readonly cells: readonly string[];
  /** The name of a field, or a call such as `Map.put()`. */
  readonly label: string;
  /** The number of the point before the step, or 0 if the thread can't be paused there. */
  readonly point: number;
  readonly stack: string;
}

export type ThreadEvent =
  | ThreadStep
  | { readonly kind: 'paused'; readonly thread: number }
  | { readonly kind: 'resumed' }
  /** The paused thread and the step with this index use the same thing, and nothing keeps them apart. */
  | { readonly kind: 'race'; readonly message: string; readonly step: number };

/** The point at which to pause, or 0 for none, and for how many milliseconds. */
export type Pause = readonly [point: number, milliseconds: number];

/** A run whose threads can be paused. */
export interface Interleaving {
  /** Undefined while points aren't counted. */
  readonly pause: Pause | undefined;
  record(event: ThreadEvent): void;
}
