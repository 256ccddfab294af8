/** Linearizability by trying every order: slow, but simple enough to be trusted. */
import assert from 'node:assert/strict';
import { without } from '../kit.ts';
import type { AnyHistory, AnyModel } from './notation.ts';

/** @param starts the possible initial states of each part of the object */
export function isLinearizable(model: AnyModel, history: AnyHistory, starts = [model.initial]): boolean {
  const parts = new Set(history.map(({ input }) => model.partOf?.(input)));
  return [...parts].every((part) => {
    const ofPart = history.filter(({ input }) => model.partOf?.(input) === part);
    return starts.some((start) => canGoOn(model, ofPart, [...ofPart.keys()], start));
  });
}

/** Replays an order of one part of the object. */
export function verifyOrder(model: AnyModel, history: AnyHistory, order: readonly number[]): void {
  let state = model.initial;
  let latest = -Infinity;
  for (const { input, output, invoked, returned } of order.map((id) => history[id]!)) {
    assert.ok(returned >= latest, 'an operation takes effect after one that was invoked when it had returned');
    latest = Math.max(latest, invoked);
    state = model.apply(state, input, output);
    assert.ok(state !== undefined, 'an operation gives what it could not have given');
  }
  assert.equal(new Set(order).size, order.length);
  if (order.length === 0) return;
  const part = model.partOf?.(history[order[0]!]!.input);
  for (const [id, { input, returned }] of history.entries())
    assert.ok(returned === Infinity || model.partOf?.(input) !== part || order.includes(id), `${id} has no place`);
}

/** The states that some of the operations lead to, in some order. */
export function reachableStates(model: AnyModel, history: AnyHistory): unknown[] {
  const states = new Map<string, unknown>();
  canGoOn(model, history, [...history.keys()], model.initial, (state) => states.set(model.key(state), state));
  return [...states.values()];
}

/**
 * @param visit is called with every state. If it's given, the search continues even after all operations that returned
 * have taken effect
 */
function canGoOn(
  model: AnyModel,
  history: AnyHistory,
  left: number[],
  state: unknown,
  visit?: (state: unknown) => void,
): boolean {
  const firstReturn = Math.min(...left.map((id) => history[id]!.returned));
  if (visit) visit(state);
  else if (firstReturn === Infinity) return true;
  return left.some((id) => {
    const { input, output, invoked } = history[id]!;
    const after = invoked > firstReturn ? undefined : model.apply(state, input, output);
    return after !== undefined && canGoOn(model, history, without(left, id), after, visit);
  });
}
