/** Detects the moment at which a condition starts to hold. */
import type { ConditionResult } from './moment.ts';

export class RisingEdge {
  private held: boolean;

  /** @param held the assumed value before the first look */
  constructor(held = false) {
    this.held = held;
  }

  /**
   * Call this after each step. Returns whether the condition started to hold with that step. If it held before only
   * because something had just happened, it counts as starting again: `n1 crashes` starts to hold at every crash.
   */
  detect({ holds, stays }: Pick<ConditionResult, 'holds' | 'stays'>): boolean {
    const came = holds === true && !this.held;
    this.held = stays === true;
    return came;
  }
}
