/**
 * The verdicts of the checkers for weaker models, in a form that can be drawn: operations by index in the history, and
 * arrows.
 */

/** Why one operation comes before another. */
export type EdgeKind =
  /** Both operations belong to one process, in this order. */
  | 'session'
  /** The second operation read what the first wrote. */
  | 'reads-from'
  /**
   * Both write the same key. The read `via` sees the first but returns the second, so the second overwrote the first.
   */
  | 'overwritten'
  /**
   * The first read a value that the second overwrites: either the write `via`, which comes before the second, or the
   * initial value.
   */
  | 'read-before'
  /** The second returned a value that the first, among others, may have written. */
  | 'may-read';

export interface OrderEdge {
  readonly from: number;
  readonly to: number;
  readonly kind: EdgeKind;
  /** The operation from which a derived arrow follows. It is absent for a read that found nothing. */
  readonly via?: number;
}

/** How a history violates a model. */
export interface ViolationReason {
  /**
   * The pattern's name in the literature, or the model's. `no-order`: only an exhaustive search shows that no order
   * exists. `no-sources`: values were written more than once, and every way to match reads with writes leads to some
   * violation.
   */
  readonly pattern: string;
  readonly message: string;
  /** The operations involved, including those of `support`. */
  readonly operations: readonly number[];
  /** The arrows of the cycle in sequence, if there is one. */
  readonly edges: readonly OrderEdge[];
  /** The arrows from which the derived arrows of the cycle follow. */
  readonly support: readonly OrderEdge[];
  /** The process whose view is impossible, if the violation is about a single one. */
  readonly process?: number;
}

/** Orders of operations: one of the whole history under the name '', or one per process under its number. */
export type Orders = ReadonlyMap<string, readonly number[]>;

export type Consistency =
  | { readonly kind: 'holds'; readonly orders: Orders }
  | { readonly kind: 'violated'; readonly reason: ViolationReason }
  | {
      readonly kind: 'undecided';
      /** Configurations explored, or choices of sources tried. */ readonly states: number;
    };
