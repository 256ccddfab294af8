/** The number that stands for no state. */
export const IMPOSSIBLE = -1;
/** The number that stands for no operation. */
export const NONE = -1;

/** The operations and the states of their object, as a search for an order needs them. Both are numbered from 0. */
export interface SearchedOperations {
  readonly count: number;
  /** The state after an operation, or `IMPOSSIBLE`. */
  after(state: number, operation: number): number;
  /** Whether an operation never changes the state. */
  observes(operation: number): boolean;
  /**
   * The twin of an operation of unknown outcome: an earlier one of unknown outcome that does the same, or `NONE`. The
   * two are interchangeable.
   */
  twinOf(operation: number): number;
  /** Whether the memory for states is used up, so the search can't continue. */
  readonly isFull: boolean;
}
