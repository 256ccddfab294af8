/** Finds the point at which a history without a valid order stops having one. */
import type { History } from '../history.ts';
import type { Allowance } from './allowance.ts';
import type { Model } from './model.ts';
import { isContradictory } from './precedence.ts';
import { LinearizationSearch, type OrderSearchResult } from './search.ts';
import type { States } from './states.ts';

/** The most moves per search. A prefix for which they don't suffice counts as having an order. */
const MAX_MOVES = 500_000;
/** Moves between two pauses. */
const SLICE = 4096;

/**
 * Finds the return that ends the shortest prefix known to have no order, as an index among the events. Pauses now and
 * then, and yields the moves since the last pause.
 * @param events of a history that has no valid order
 */
export function* findShortestPrefix<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
  events: Int32Array,
  states: States<unknown, Input, Output>,
  allowance: Allowance,
): Generator<number, number> {
  const returns = [...events.keys()].filter((index) => events[index]! < 0);
  let explained = -1;
  let blocked = returns.length - 1;
  while (blocked - explained > 1) {
    const middle = (explained + blocked) >> 1;
    const last = returns[middle]!;
    if (
      yield* isBlocked(model, truncateHistory(history, events, last), events.subarray(0, last + 1), states, allowance)
    )
      blocked = middle;
    else explained = middle;
  }
  return returns[blocked]!;
}

function* isBlocked<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
  events: Int32Array,
  states: States<unknown, Input, Output>,
  allowance: Allowance,
): Generator<number, boolean> {
  const precedence = model.precedence?.(history);
  yield events.length;
  if (precedence && isContradictory(precedence, events, history.length)) return true;
  const search = new LinearizationSearch(events, states, [states.initial], allowance, precedence);
  let result: OrderSearchResult = { kind: 'unfinished' };
  for (let moves = 0; moves < MAX_MOVES && result.kind === 'unfinished' && !states.isFull; moves += SLICE) {
    result = search.run(SLICE);
    yield SLICE;
  }
  search.release();
  return result.kind === 'none';
}

/** Cuts a history off at an event. Operations that return later have an unknown outcome at this point. */
function truncateHistory<Input, Output>(
  history: History<Input, Output>,
  events: Int32Array,
  last: number,
): History<Input, Output> {
  const returned = new Set<number>();
  for (let index = 0; index <= last; index++) if (events[index]! < 0) returned.add(-events[index]! - 1);
  return history.map((operation, id) =>
    returned.has(id) ? operation : { ...operation, returned: Infinity, output: undefined },
  );
}
