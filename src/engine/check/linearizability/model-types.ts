/** The inputs and outputs of the operations of each model. */

export type Value = string | number | boolean;

/** The content of a register; null before the first write. */
export type Content = Value | null;

export type RegisterInput = { readonly op: 'read' } | { readonly op: 'write'; readonly value: Value };

export type CasInput = RegisterInput | { readonly op: 'cas'; readonly expected: Content; readonly value: Value };

export type KeyValueInput =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put' | 'append'; readonly key: string; readonly value: string };

export type QueueInput = { readonly op: 'enqueue'; readonly value: Value } | { readonly op: 'dequeue' };

export interface UnorderedQueueInput {
  /** A drain misses a value if it empties the queue without finding it. */
  readonly op: 'enqueue' | 'dequeue' | 'miss';
  /** For a dequeue, the element it returned. */
  readonly value: Content;
}

export type SetInput = { readonly op: 'add' | 'remove' | 'contains'; readonly value: Value };

export type LockInput = { readonly op: 'acquire' | 'release'; readonly holder: Value };

export type CounterInput = { readonly op: 'read' } | { readonly op: 'add'; readonly amount: number };

export type ListInput =
  | { readonly op: 'read'; readonly key: string }
  | { readonly op: 'append'; readonly key: string; readonly value: Value };

export type ReadableSetInput =
  | { readonly op: 'add' | 'remove' | 'contains'; readonly value: Content }
  | { readonly op: 'read' };

export type SetOutput = boolean | readonly Content[] | null;

export type MutexInput = { readonly op: 'acquire' | 'release' };
