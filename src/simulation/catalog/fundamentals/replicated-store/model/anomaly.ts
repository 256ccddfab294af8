/** A read that shows that a history isn't linearizable. */
export interface Anomaly {
  /** The index of the read that no order of the operations explains. */
  readonly read: number;
  /**
   * An operation that the read contradicts although it had ended before the read began; undefined if it takes several
   * operations to show the violation.
   */
  readonly missed: number | undefined;
}
