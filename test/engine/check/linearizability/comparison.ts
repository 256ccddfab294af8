/** Compares the checker with the oracle, and its evidence with the history. */
import assert from 'node:assert/strict';
import type { History } from '../../../../src/engine/check/history.ts';
import { checkLinearizability, type Conflict } from '../../../../src/engine/check/linearizability/check.ts';
import type { Model } from '../../../../src/engine/check/linearizability/model.ts';
import { isLinearizable, reachableStates, verifyOrder } from './oracle.ts';

/** The answer must match the oracle's, its reason must hold, and observing must not change anything. */
export function verify<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
): boolean {
  verifyObservers(model, history);
  const isRight = isLinearizable(model, history);
  const { decide, ...searched } = model;
  for (const each of decide ? [model, searched] : [model]) {
    const verdict = checkLinearizability(each, history);
    assert.equal(verdict.kind, isRight ? 'linearizable' : 'violated', JSON.stringify(history));
    if (verdict.kind === 'linearizable')
      for (const order of verdict.orders.values()) verifyOrder(model, history, order);
    if (verdict.kind === 'violated' && (each === searched || !decide)) verifyConflict(model, history, verdict.conflict);
  }
  return isRight;
}

function verifyObservers<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
): void {
  const observers = history.filter(({ input, output }) => model.observes?.(input, output));
  if (observers.length === 0) return;
  for (const state of reachableStates(model, history)) {
    for (const { input, output } of observers) {
      const after = model.apply(state, input, output);
      assert.ok(
        after === undefined || model.key(after) === model.key(state),
        `${JSON.stringify(input)} is said to observe, and changes ${model.key(state)}`,
      );
    }
  }
}

function verifyConflict<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
  { part, from, until, operations, culprit }: Conflict,
): void {
  assert.ok(operations.includes(culprit));
  assert.equal(history[culprit]?.returned, until);
  const ofPart = history.filter(({ input }) => (model.partOf?.(input) ?? '') === part);
  const cut = (history: History<Input, Output>) =>
    history
      .filter(({ invoked }) => invoked <= until)
      .map((operation) => (operation.returned > until ? { ...operation, returned: Infinity } : operation));
  assert.ok(!isLinearizable(model, cut(ofPart)), 'the history up to the conflict is linearizable');
  const window = operations.map((id) => history[id]).filter((operation) => operation !== undefined);
  // Operations that were already running when the window begins may have taken effect before it.
  const inside = cut(window).map((operation) =>
    operation.invoked < from ? { ...operation, returned: Infinity } : operation,
  );
  const isWhole = ofPart.every(({ invoked }) => invoked >= from);
  assert.ok(
    !isLinearizable(model, inside, isWhole ? [model.initial] : reachableStates(model, ofPart)),
    'the window is linearizable',
  );
}
