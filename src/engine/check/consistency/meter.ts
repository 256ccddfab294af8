import type { LinearizabilityBudget } from '../linearizability/check.ts';
import type { Consistency } from './verdict.ts';

export const GENEROUS: LinearizabilityBudget = { moves: 50_000_000, bytes: 1_000_000_000 };

class BudgetSpent extends Error {}

export class Meter {
  /** Configurations explored, or choices of sources tried. */
  states = 0;
  private left: number;
  private readonly budget: LinearizabilityBudget;

  constructor(budget: LinearizabilityBudget) {
    this.budget = budget;
    this.left = budget.moves;
  }

  get bytes(): number {
    return this.budget.bytes;
  }

  get movesLeft(): number {
    return this.left;
  }

  /** Ends the check when the budget is used up. @param moves each takes a fraction of a microsecond */
  spend(moves: number): void {
    this.left -= moves;
    if (this.left < 0) this.giveUp();
  }

  /** Ends the check if there isn't enough memory left in the budget. */
  hold(bytes: number): void {
    if (bytes > this.budget.bytes) this.giveUp();
  }

  giveUp(): never {
    throw new BudgetSpent();
  }

  /**
   * Runs `work` with a limit of its own. Returns undefined if it needs more moves than that, or than are left. The
   * moves count as spent either way.
   */
  attempt<Result>(moves: number, work: (meter: Meter) => Result): Result | undefined {
    const given = Math.min(moves, this.left);
    const part = new Meter({ moves: given, bytes: this.budget.bytes });
    try {
      return work(part);
    } catch (error) {
      if (error instanceof BudgetSpent) return undefined;
      throw error;
    } finally {
      this.left -= given - Math.max(part.left, 0);
      this.states += part.states;
    }
  }
}

/** Runs a check; the verdict is undecided if it exceeds the budget. */
export function runWithinBudget(budget: LinearizabilityBudget, check: (meter: Meter) => Consistency): Consistency {
  const meter = new Meter(budget);
  try {
    return check(meter);
  } catch (error) {
    if (error instanceof BudgetSpent) return { kind: 'undecided', states: meter.states };
    throw error;
  }
}
