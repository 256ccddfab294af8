/** The goals of a search, and the format of its findings. */
import { runFairlyUntil } from './fair.ts';
import type { Choice, Invariant, SearchModel, Symmetry, WorldView } from './model.ts';
import type { Space } from './space.ts';

export interface SearchGoals<Message> {
  /** Properties that must hold in every world. */
  readonly invariants?: readonly Invariant<Message>[];
  /**
   * Properties that must hold in every world in which only faults are left to happen. A system has no such world if one
   * of its timers always does something, such as sending one more copy of a message into a bag. Use `leadsTo` for that.
   */
  readonly atRest?: readonly Invariant<Message>[];
  /**
   * Properties that must eventually hold from every world once nothing else goes wrong and nodes that may restart have
   * restarted.
   */
  readonly leadsTo?: readonly Liveness<Message>[];
  /** Ends the search at a world in which it holds; the path there is the result. */
  readonly reach?: { readonly id: string; holds(world: WorldView<Message>): boolean };
  /** Bounds the search. Worlds for which this is false are counted and checked, but not expanded. */
  within?(world: WorldView<Message>): boolean;
}

/** A bounded system and what to check: the whole input of a search. */
export interface SearchProblem<Message> {
  readonly model: SearchModel<Message>;
  readonly goals: SearchGoals<Message>;
  /**
   * Interchangeable nodes, if there are any. They aren't part of the model, so a reduced search can be compared with a
   * full one.
   */
  readonly symmetry?: Symmetry<Message>;
}

/** Liveness within a bound, because a finite search can't check more. */
export interface Liveness<Message> {
  readonly id: string;
  readonly meaning: string;
  /** How many steps reaching the goal may take if every node gets its turns and no fault happens. */
  readonly within: number;
  holds(world: WorldView<Message>): boolean;
}

export interface GoalFailure {
  /** The violated invariant, or `THREW`. */
  readonly property: string;
  readonly message: string;
}

/** A path from the first world. Codes are the space's numbers for choices. */
export interface Path {
  readonly codes: readonly number[];
  readonly choices: readonly Choice[];
}

/** The property that is violated when a process throws. */
export const THREW = 'no-exception';

export function findViolatedInvariant<Message>(
  invariants: readonly Invariant<Message>[] | undefined,
  world: WorldView<Message>,
): GoalFailure | undefined {
  for (const invariant of invariants ?? []) {
    const message = invariant.violation(world);
    if (message !== undefined) return { property: invariant.id, message };
  }
  return undefined;
}

/** Checks everything that must hold in a single world. */
export function judge<Message>(
  space: Space<Message>,
  goals: SearchGoals<Message>,
  world: Int32Array,
): GoalFailure | undefined {
  const { invariants, atRest } = goals;
  const view = space.view(world);
  return (
    findViolatedInvariant(invariants, view) ??
    (atRest && space.rests(world) ? findViolatedInvariant(atRest, view) : undefined) ??
    findMissedGoal(space, goals, world)
  );
}

/** The first goal that a world doesn't lead to, if any. */
export function findMissedGoal<Message>(
  space: Space<Message>,
  goals: SearchGoals<Message>,
  world: Int32Array,
): GoalFailure | undefined {
  for (const { id, meaning, within, holds } of goals.leadsTo ?? []) {
    if (runFairlyUntil(space, world, within, holds) === undefined)
      return {
        property: id,
        message: `Without any more faults this doesn't happen within ${within} steps: ${meaning}`,
      };
  }
  return undefined;
}

export function pathOf<Message>(space: Space<Message>, codes: readonly number[]): Path {
  return { codes, choices: codes.map((code) => space.choice(code)) };
}
