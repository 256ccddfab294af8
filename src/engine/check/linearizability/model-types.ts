/** The inputs and outputs of the operations of each model. */

export type ModelValue = string | number | boolean;

/** The content of a register; null before the first write. */
export type Content = ModelValue | null;

export type RegisterInput = { readonly op: 'read' } | { readonly op: 'write'; readonly value: ModelValue };

export type CasInput = RegisterInput | { readonly op: 'cas'; readonly expected: Content; readonly value: ModelValue };

export type KeyValueInput =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put' | 'append'; readonly key: string; readonly value: string };

export type QueueInput = { readonly op: 'enqueue'; readonly value: ModelValue } | { readonly op: 'dequeue' };

export interface UnorderedQueueInput {
  /** A drain misses a value if it empties the queue without finding it. */
  readonly op: 'enqueue' | 'dequeue' | 'miss';
  /** For a dequeue, the element it returned. */
  readonly value: Content;
}

export type SetInput = { readonly op: 'add' | 'remove' | 'contains'; readonly value: ModelValue };

export type LockInput = { readonly op: 'acquire' | 'release'; readonly holder: ModelValue };

export type CounterInput = { readonly op: 'read' } | { readonly op: 'add'; readonly amount: number };

export type ListInput =
  | { readonly op: 'read'; readonly key: string }
  | { readonly op: 'append'; readonly key: string; readonly value: ModelValue };

export type ReadableSetInput =
  | { readonly op: 'add' | 'remove' | 'contains'; readonly value: Content }
  | { readonly op: 'read' };

export type SetOutput = boolean | readonly Content[] | null;

export type MutexInput = { readonly op: 'acquire' | 'release' };
