// @tag slow
import assert from 'node:assert/strict';
import { orderEvents, type History } from '#engine/check/history.ts';
import { Allowance } from '#engine/check/linearizability/allowance.ts';
import { checkLinearizability } from '#engine/check/linearizability/check.ts';
import type { Model } from '#engine/check/linearizability/model.ts';
import { keyValue, listAppend, queue, readableSet } from '#engine/check/linearizability/models.ts';
import { LinearizationSearch } from '#engine/check/linearizability/search.ts';
import { States } from '#engine/check/linearizability/states.ts';
import { Random } from '#engine/sim/random.ts';
import { sampleSize } from '#harness/sample.ts';
import { verifyOrder } from './oracle.ts';
import { coarsely, realList, realQueue, realSet, realStore, runOf } from './runs.ts';

/** The verdict of the bare search, without inferences, compact states or explanations. */
function runBareSearch<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
): string {
  const states = new States(model, history);
  const search = new LinearizationSearch(orderEvents(history), states, [states.initial], new Allowance(Infinity));
  return search.run(Infinity).kind === 'found' ? 'linearizable' : 'violated';
}

/** Gives one operation the input and output of another of its kind, usually as a swap, or drops an operation. */
function damaged<Input extends { op: string }, Output>(random: Random, history: History<Input, Output>) {
  const one = random.pick(history)!;
  const other = random.pick(history.filter(({ input }) => input.op === one.input.op))!;
  if (one.output === undefined || other.output === undefined) return history.filter((each) => each !== one);
  const isCopy = random.chance(0.3);
  const like = (operation: typeof one, { input, output }: typeof one) => ({ ...operation, input, output });
  return history.map((each) => (each === one ? like(one, other) : each === other && !isCopy ? like(other, one) : each));
}

function agrees<State, Input extends { op: string }, Output>(
  model: Model<State, Input, Output>,
  anomalies: readonly string[],
  real: () => (input: NoInfer<Input>) => NoInfer<Output>,
  inputOf: (random: Random, id: number) => NoInfer<Input>,
): void {
  it(`agrees with the bare search on random histories of a ${model.name}, and proves its verdict`, () => {
    const found = new Set<string>();
    for (let seed = 1; seed <= sampleSize(5000); seed++) {
      const random = Random.fromSeed(seed).split(model.name);
      const shape = { size: random.between(4, 12), clients: random.between(1, 5), unknown: random.pick([0, 0.1, 0.3]) };
      // The bare search takes too long if many operations overlap.
      const tick = seed % 2 === 1 && shape.size <= 7 ? 12 : 1;
      const correct = runOf(random, shape, (id) => inputOf(random, id), real());
      const history = coarsely(damaged(random, damaged(random, correct)), tick);
      const verdict = checkLinearizability(model, history);
      assert.equal(verdict.kind, runBareSearch(model, history), `seed ${seed}`);
      if (verdict.kind === 'linearizable')
        for (const order of verdict.orders.values()) verifyOrder(model, history, order);
      if (verdict.kind !== 'violated' || !verdict.conflict.anomaly) continue;
      const { anomaly, operations, culprit } = verdict.conflict;
      found.add(anomaly);
      assert.ok(operations.includes(culprit) && history[culprit]!.returned !== Infinity, `seed ${seed}`);
      // The proof stands if every other write may or may not have happened, and nothing else did.
      const proof = history.flatMap((operation, id) => {
        if (operations.includes(id)) return [operation];
        const open = { ...operation, process: -1 - id, returned: Infinity, output: undefined };
        return 'value' in operation.input ? [open] : [];
      });
      if (shape.size <= 8) assert.equal(runBareSearch(model, proof), 'violated', `seed ${seed}`);
    }
    for (const anomaly of anomalies) assert.ok(found.has(anomaly), `no history is ${anomaly}`);
  });
}

describe('deciding linearizability without a search', () => {
  agrees(queue, ['duplicated', 'not-empty', 'premature', 'reordered', 'unwritten'], realQueue, (random, id) =>
    random.chance(0.5) ? { op: 'enqueue' as const, value: random.chance(0.2) ? 0 : id } : { op: 'dequeue' as const },
  );
  agrees(readableSet, ['premature', 'stale', 'unwritten'], realSet, (random) =>
    random.chance(0.6) ? { op: 'add' as const, value: random.integer(12) } : { op: 'read' as const },
  );
  agrees(listAppend, ['premature', 'reordered', 'stale', 'unwritten'], realList, (random, id) =>
    random.chance(0.5) ? { op: 'append' as const, key: 'x', value: id % 7 } : { op: 'read' as const, key: 'x' },
  );
  agrees(keyValue, ['premature', 'reordered', 'stale', 'unwritten'], realStore, (random, id) =>
    random.chance(0.5)
      ? { op: random.pick(['put', 'append'] as const), key: 'x', value: `${id % 7};` }
      : { op: 'get' as const, key: 'x' },
  );
});
