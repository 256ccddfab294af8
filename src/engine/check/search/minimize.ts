/** Shortens a path to a failure by leaving out steps that the failure doesn't need. */
import { shrink } from '../shrink.ts';
import { canonical } from './canonical.ts';
import { judge, pathOf, THREW, type GoalFailure, type Path, type SearchGoals } from './goals.ts';
import type { Space } from './space.ts';
import { IntegerList } from './tables.ts';

export interface Minimized {
  readonly path: Path;
  readonly failure: GoalFailure;
  readonly tries: number;
  /** Whether every remaining step is needed; false if the budget ended the search. */
  readonly isMinimal: boolean;
}

/**
 * Shortens the path to a failure.
 * @param budget how many shorter paths to try
 */
export function minimize<Message>(
  space: Space<Message>,
  goals: SearchGoals<Message>,
  path: Path,
  failure: GoalFailure,
  budget = 20_000,
): Minimized {
  const standIns = new StandIns(space);
  const followPart = (part: readonly number[]) => follow(space, goals, part, standIns);
  let { codes } = path;
  for (let tries = 0; ;) {
    const shrunk = shrink(codes, (part) => followPart(part)?.failure.property === failure.property, budget - tries);
    const end = followPart(shrunk.items);
    const taken = end?.taken ?? codes;
    tries += shrunk.tries;
    // If a substitute replaced a step, other steps may have become unnecessary.
    const isTheSame = taken.every((code, index) => code === shrunk.items[index]);
    if (isTheSame || !shrunk.isMinimal)
      return { path: pathOf(space, taken), failure: end?.failure ?? failure, tries, isMinimal: shrunk.isMinimal };
    codes = taken;
  }
}

/** Takes each step that is possible when its turn comes, or a substitute for it, up to the first failure. */
export function follow<Message>(
  space: Space<Message>,
  goals: SearchGoals<Message>,
  codes: readonly number[],
  standIns?: StandIns<Message>,
): { readonly failure: GoalFailure; readonly taken: readonly number[] } | undefined {
  const open = new IntegerList();
  const taken: number[] = [];
  let world = space.initial.slice();
  let next = new Int32Array(space.width);
  for (const wanted of codes) {
    open.clear();
    space.choices(world, open);
    const code = open.includes(wanted) ? wanted : standIns?.find(wanted, open);
    if (code === undefined) continue;
    const outcome = space.apply(world, code, next);
    if (outcome === 'same') continue;
    taken.push(code);
    if (outcome === 'threw') return { failure: { property: THREW, message: space.thrown }, taken };
    [world, next] = [next, world];
    const failure = judge(space, goals, world);
    if (failure) return { failure, taken };
  }
  return undefined;
}

/**
 * Leaving out a step also removes the messages that it caused. Often a similar message takes their place, which differs
 * only in numbers such as the ballot or term. Without one election, for example, all later terms are lower by one.
 * Without these substitutes, steps that merely increase a counter could never be left out.
 */
class StandIns<Message> {
  private readonly space: Space<Message>;
  /** The shape of each message, indexed by the message's number. */
  private readonly shapes: string[] = [];

  constructor(space: Space<Message>) {
    this.space = space;
  }

  /**
   * Finds a substitute for a delivery.
   * @returns the delivery of a message with the same shape, sender and receiver. If there are several, the one that the
   * search saw last
   */
  find(wanted: number, open: IntegerList): number | undefined {
    const shape = this.shapeOf(wanted);
    for (let index = open.length - 1; shape !== undefined && index >= 0; index--) {
      if (this.shapeOf(open.at(index)) === shape) return open.at(index);
    }
    return undefined;
  }

  private shapeOf(code: number): string | undefined {
    const choice = this.space.choice(code);
    if (choice.kind !== 'deliver') return undefined;
    const { from, to, message } = this.space.message(choice.message);
    return (this.shapes[choice.message] ??= `${from},${to},${canonical(message).replace(/\d+/g, '#')}`);
  }
}
