import assert from 'node:assert/strict';
import { eventsOf, type History, type Operation } from '../../../../src/engine/check/history.ts';
import { Allowance } from '../../../../src/engine/check/linearizability/allowance.ts';
import { checkLinearizability } from '../../../../src/engine/check/linearizability/check.ts';
import type { Model } from '../../../../src/engine/check/linearizability/model.ts';
import {
  keyValue,
  listAppend,
  queue,
  readableSet,
  type KeyValueInput,
  type ListInput,
  type QueueInput,
  type ReadableSetInput,
} from '../../../../src/engine/check/linearizability/models.ts';
import { LinearizationSearch } from '../../../../src/engine/check/linearizability/search.ts';
import { States } from '../../../../src/engine/check/linearizability/states.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { seeds } from '../../../harness/seeds.ts';
import { verifyOrder } from './oracle.ts';
import { coarsely, realList, realQueue, realSet, realStore, runOf, type Shape } from './runs.ts';

/** The verdict of the bare search, without inferences, compact states or explanations. */
function searched<State, Input, Output>(model: Model<State, Input, Output>, history: History<Input, Output>): string {
  const states = new States(model, history);
  const search = new LinearizationSearch(eventsOf(history), states, [states.initial], new Allowance(Infinity));
  return search.run(Infinity).kind === 'found' ? 'linearizable' : 'violated';
}

/** Swaps the outputs of two operations of a kind, or their inputs as well, or drops an operation. */
function damaged<Input extends { op: string }, Output>(
  random: Random,
  history: History<Input, Output>,
): History<Input, Output> {
  const one = random.pick(history)!;
  const other = random.pick(history.filter(({ input }) => input.op === one.input.op))!;
  if (one.output === undefined || other.output === undefined) return history.filter((each) => each !== one);
  const isCopy = random.chance(0.3);
  const like = (operation: Operation<Input, Output>, { input, output }: Operation<Input, Output>) => ({
    ...operation,
    input,
    output,
  });
  return history.map((each) => (each === one ? like(one, other) : each === other && !isCopy ? like(other, one) : each));
}

function agrees<State, Input extends { op: string }, Output>(
  model: Model<State, Input, Output>,
  anomalies: readonly string[],
  generate: (random: Random, shape: Shape) => History<Input, Output>,
): void {
  it(`agrees with the bare search on random histories of a ${model.name}, and proves its verdict`, () => {
    const found = new Set<string>();
    for (let seed = 1; seed <= seeds(5000); seed++) {
      const random = Random.fromSeed(seed).split(model.name);
      const shape = { size: random.between(4, 12), clients: random.between(1, 5), unknown: random.pick([0, 0.1, 0.3]) };
      // The bare search takes too long if many operations overlap.
      const tick = seed % 2 === 1 && shape.size <= 7 ? 12 : 1;
      const history = coarsely(damaged(random, damaged(random, generate(random, shape))), tick);
      const verdict = checkLinearizability(model, history);
      assert.equal(verdict.kind, searched(model, history), `seed ${seed}`);
      if (verdict.kind === 'linearizable')
        for (const order of verdict.orders.values()) verifyOrder(model, history, order);
      if (verdict.kind !== 'violated' || !verdict.conflict.anomaly) continue;
      const { anomaly, operations, culprit } = verdict.conflict;
      found.add(anomaly);
      assert.ok(operations.includes(culprit) && history[culprit]!.returned !== Infinity, `seed ${seed}`);
      // The proof stands if every other write may or may not have happened, and nothing else did.
      const proof = history.flatMap((operation, id) => {
        if (operations.includes(id)) return [operation];
        return 'value' in operation.input
          ? [{ ...operation, process: -1 - id, returned: Infinity, output: undefined }]
          : [];
      });
      if (shape.size <= 8) assert.equal(searched(model, proof), 'violated', `seed ${seed}`);
    }
    for (const anomaly of anomalies) assert.ok(found.has(anomaly), `no history is ${anomaly}`);
  });
}

describe('deciding linearizability without a search', () => {
  agrees(queue, ['duplicated', 'not-empty', 'premature', 'reordered', 'unwritten'], (random, shape) =>
    runOf(
      random,
      shape,
      (id): QueueInput =>
        random.chance(0.5) ? { op: 'enqueue', value: random.chance(0.2) ? 0 : id } : { op: 'dequeue' },
      realQueue(),
    ),
  );
  agrees(readableSet, ['premature', 'stale', 'unwritten'], (random, shape) =>
    runOf(
      random,
      shape,
      (): ReadableSetInput => (random.chance(0.6) ? { op: 'add', value: random.integer(12) } : { op: 'read' }),
      realSet(),
    ),
  );
  agrees(listAppend, ['premature', 'reordered', 'stale', 'unwritten'], (random, shape) =>
    runOf(
      random,
      shape,
      (id): ListInput => (random.chance(0.5) ? { op: 'append', key: 'x', value: id % 7 } : { op: 'read', key: 'x' }),
      realList(),
    ),
  );
  agrees(keyValue, ['premature', 'reordered', 'stale', 'unwritten'], (random, shape) =>
    runOf(
      random,
      shape,
      (id): KeyValueInput =>
        random.chance(0.5)
          ? { op: random.pick(['put', 'append']), key: 'x', value: `${id % 7};` }
          : { op: 'get', key: 'x' },
      realStore(),
    ),
  );

  it('finds reads that disagree with each other or repeat a value', () => {
    const concurrent = <Input, Output>(...operations: (readonly [Input, Output])[]) =>
      operations.map(([input, output], process) => ({ process, input, output, invoked: 0, returned: 1 }));
    const anomalyOf = <State, Input, Output>(model: Model<State, Input, Output>, history: History<Input, Output>) => {
      const verdict = checkLinearizability(model, history);
      return verdict.kind === 'violated' ? [verdict.conflict.anomaly, ...verdict.conflict.operations] : [];
    };
    const ofSet = (...reads: number[][]) =>
      anomalyOf(
        readableSet,
        concurrent<ReadableSetInput, number[] | null>(
          ...[1, 2, 3].map((value) => [{ op: 'add', value }, null] as const),
          ...reads.map((read) => [{ op: 'read' }, read] as const),
        ),
      );
    assert.deepEqual(ofSet([1], [2]), ['diverged', 3, 4]);
    assert.deepEqual(ofSet([1], [2, 3]), ['diverged', 3, 4]);
    assert.deepEqual(ofSet([1, 1]), ['duplicated', 3]);
    const ofText = (...reads: string[]) =>
      anomalyOf(
        keyValue,
        concurrent<KeyValueInput, string>(
          [{ op: 'put', key: 'x', value: 'p' }, ''],
          ...['a', 'b'].map((value) => [{ op: 'append', key: 'x', value }, ''] as const),
          ...reads.map((read) => [{ op: 'get', key: 'x' }, read] as const),
        ),
      );
    assert.deepEqual(ofText('ab', 'ba'), ['diverged', 3, 4]);
    assert.deepEqual(ofText('a', 'pa'), ['diverged', 3, 4]);
    assert.deepEqual(ofText('ap'), ['diverged', 0, 3]);
    assert.deepEqual(ofText('aba'), ['duplicated', 1, 3]);
    assert.deepEqual(ofText('a?'), ['unwritten', 3]);
    assert.deepEqual(ofText('a', 'pb'), []);
  });
});
