/**
 * Assigns a value to each variable while the constraints are still being discovered: depth-first search with
 * conflict-directed backjumping (Prosser 1993). A combination that was excluded is never chosen again. For example,
 * once "read 1 saw a, read 4 saw b" is excluded, no later choice contains both.
 */
/** Values of different variables that can't occur together. */
export type Nogood = readonly (readonly [variable: number, value: number])[];

export class SourceChoices {
  private readonly sizes: readonly number[];
  private readonly spend: (moves: number) => void;
  /** The last choice for each variable, which is tried first next time. */
  private readonly chosen: Int32Array;
  /**
   * The excluded values of each variable, given the choices for earlier variables, and the variables that exclude them.
   */
  private readonly blocked: Set<number>[];
  private readonly blame: Set<number>[];
  /** Each nogood is stored under its last variable and that variable's value; the list holds the rest of it. */
  private readonly nogoods: Map<number, Nogood[]>[];
  private variable = 0;

  /**
   * @param sizes the number of values of each variable; values are numbered from 0, the most likely first
   * @param spend called with the number of moves taken
   */
  constructor(sizes: readonly number[], spend: (moves: number) => void) {
    this.sizes = sizes;
    this.spend = spend;
    this.chosen = new Int32Array(sizes.length);
    this.blocked = sizes.map(() => new Set());
    this.blame = sizes.map(() => new Set());
    this.nogoods = sizes.map(() => new Map<number, Nogood[]>());
  }

  /**
   * Makes the next choice.
   * @returns the value of each variable; undefined if every combination is excluded
   */
  next(): Int32Array | undefined {
    while (this.variable < this.sizes.length) {
      const value = this.open();
      if (value !== undefined) this.choose(value);
      else if (!this.jumpBack()) return undefined;
    }
    return this.chosen;
  }

  /**
   * Rules out a combination of values for all later choices.
   * @param nogood part of the last choice, with at least one variable
   */
  exclude(nogood: Nogood): void {
    const [last, value] = nogood.reduce((one, other) => (one[0] > other[0] ? one : other));
    const others = nogood.filter(([variable]) => variable !== last);
    this.variable = last;
    this.block(value, others);
    const known = this.nogoods[last]!.get(value);
    if (known) known.push(others);
    else this.nogoods[last]!.set(value, [others]);
  }

  private open(): number | undefined {
    const blocked = this.blocked[this.variable]!;
    const likely = this.chosen[this.variable]!;
    if (!blocked.has(likely)) return likely;
    for (let value = 0; value < this.sizes[this.variable]!; value++) if (!blocked.has(value)) return value;
    return undefined;
  }

  private choose(value: number): void {
    const nogoods = this.nogoods[this.variable]!.get(value) ?? [];
    this.spend(1 + nogoods.length);
    const broken = nogoods.find((nogood) => nogood.every(([variable, its]) => this.chosen[variable] === its));
    if (broken) return this.block(value, broken);
    this.chosen[this.variable++] = value;
    this.blocked[this.variable]?.clear();
    this.blame[this.variable]?.clear();
  }

  /**
   * Excludes a value of the current variable.
   * @param others the variables whose choices exclude the value
   */
  private block(value: number, others: Nogood): void {
    this.spend(1 + others.length);
    this.blocked[this.variable]!.add(value);
    for (const [variable] of others) this.blame[this.variable]!.add(variable);
  }

  /** Goes back to the last variable that helped exclude every value here. @returns false if there is none */
  private jumpBack(): boolean {
    const blame = [...this.blame[this.variable]!];
    if (blame.length === 0) return false;
    this.exclude(blame.map((variable) => [variable, this.chosen[variable]!]));
    return true;
  }
}
