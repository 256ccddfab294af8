/**
 * Narrows down a violation. No order of the history gets past the return at `last`. This finds the latest starting
 * point from which that is still true, for every reachable state at that point and whatever the pending operations had
 * done.
 */
import type { Allowance } from './allowance.ts';
import { NONE, type SearchedOperations } from './operations.ts';
import { LinearizationSearch } from './search.ts';
import type { States } from './states.ts';

export interface HistoryWindow {
  /** The indexes of the window's first and last event. */
  readonly first: number;
  readonly last: number;
  /** The operations that overlap the window. */
  readonly operations: readonly number[];
}

/** The most moves for all searches together. After that, the best window so far is the result. */
const MAX_MOVES = 4_000_000;
/** Moves between two pauses. */
const SLICE = 4096;

/**
 * Finds a small window that shows the violation. It pauses now and then so others get a turn, and yields the moves
 * since the last pause.
 * @param states all states that the history can reach, already numbered
 * @param allowance once it is used up, the best window so far is the result
 */
export function* narrow(
  events: Int32Array,
  states: States<unknown, unknown, unknown>,
  last: number,
  allowance: Allowance,
): Generator<number, HistoryWindow> {
  const culprit = -events[last]! - 1;
  const latest = events.indexOf(culprit + 1);
  // Tries the most recent states first: if a window has an order, it usually has one from those.
  const starts = Array.from({ length: states.size }, (_, state) => states.size - 1 - state);
  let moves = 0;

  /** Whether no order explains the window from any state. */
  function* isViolated(first: number): Generator<number, boolean> {
    const { local, ids } = extractWindow(events, first, last);
    const search = new LinearizationSearch(local, new OperationsOfWindow(states, ids), starts, allowance);
    for (;;) {
      const { kind } = search.run(SLICE);
      moves += SLICE;
      yield SLICE;
      if (kind !== 'unfinished' || moves > MAX_MOVES || states.isFull) {
        search.release();
        return kind === 'none';
      }
    }
  }

  // Doubles the window until it shows the violation, because most violations need only a short one.
  let violated = latest;
  let length = 1;
  let holds = latest + 1;
  while (violated > 0 && !(yield* isViolated(violated))) {
    holds = violated;
    violated = Math.max(0, latest - length);
    length *= 2;
  }
  while (holds - violated > 1) {
    const middle = (violated + holds) >> 1;
    if (yield* isViolated(middle)) violated = middle;
    else holds = middle;
  }
  return { first: violated, last, operations: extractWindow(events, violated, last).ids };
}

/** The operations of a window, renumbered. */
class OperationsOfWindow implements SearchedOperations {
  private readonly states: States<unknown, unknown, unknown>;
  private readonly ids: readonly number[];

  constructor(states: States<unknown, unknown, unknown>, ids: readonly number[]) {
    this.states = states;
    this.ids = ids;
  }

  get count(): number {
    return this.ids.length;
  }

  get isFull(): boolean {
    return this.states.isFull;
  }

  after(state: number, operation: number): number {
    return this.states.after(state, this.ids[operation]!);
  }

  observes(operation: number): boolean {
    return this.states.observes(this.ids[operation]!);
  }

  twinOf(operation: number): number {
    const twin = this.states.twinOf(this.ids[operation]!);
    return twin === NONE ? NONE : this.ids.indexOf(twin);
  }
}

/**
 * The events of a window, with its operations renumbered. Operations pending at its start may have taken effect before
 * it, and those pending at its end may take effect later, so neither must take effect within it.
 */
export function extractWindow(
  events: Int32Array,
  first: number,
  last: number,
): { local: Int32Array; ids: readonly number[] } {
  const underWay = new Set<number>();
  for (let i = 0; i < first; i++) {
    const event = events[i]!;
    if (event > 0) underWay.add(event - 1);
    else underWay.delete(-event - 1);
  }
  const ids = [...underWay];
  const numbers = new Map<number, number>();
  const local: number[] = ids.map((_, number) => number + 1);
  for (let i = first; i <= last; i++) {
    const event = events[i]!;
    if (event > 0) {
      numbers.set(event - 1, ids.push(event - 1) - 1);
      local.push(ids.length);
    } else {
      const number = numbers.get(-event - 1);
      if (number !== undefined) local.push(-(number + 1));
    }
  }
  return { local: Int32Array.from(local), ids };
}
