import assert from 'node:assert/strict';
import type { History } from '../../../../src/engine/check/history.ts';
import { checkLinearizability } from '../../../../src/engine/check/linearizability/check.ts';
import type { Model } from '../../../../src/engine/check/linearizability/model.ts';
import {
  counter,
  readableSet,
  type CounterInput,
  type ReadableSetInput,
} from '../../../../src/engine/check/linearizability/models.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { seeds } from '../../../harness/seeds.ts';
import { realSet, runOf } from './runs.ts';

function realCounter(): (input: CounterInput) => number | null {
  let sum = 0;
  return (input) => {
    if (input.op === 'read') return sum;
    sum += input.amount;
    return null;
  };
}

describe('the bounds on what a read can return', () => {
  it('hold in every run of a correct counter or set', () => {
    for (let seed = 1; seed <= seeds(3000); seed++) {
      const random = Random.fromSeed(seed);
      const shape = { size: 30, clients: random.between(1, 5), unknown: random.pick([0, 0.1]) };
      const counts = runOf(
        random,
        shape,
        (): CounterInput => (random.chance(0.5) ? { op: 'read' } : { op: 'add', amount: random.between(-3, 3) }),
        realCounter(),
      );
      assert.equal(counter.refute!(counts), undefined, `seed ${seed}`);
      const elements = runOf(
        random,
        shape,
        (): ReadableSetInput =>
          random.chance(0.3)
            ? { op: 'read' }
            : { op: random.pick(['add', 'remove', 'contains']), value: random.integer(3) },
        realSet(),
      );
      assert.equal(readableSet.refute!(elements), undefined, `seed ${seed}`);
    }
  });

  const shape = { size: 5000, clients: 10, unknown: 0.02 };
  function conflictOf<State, Input, Output>(
    model: Model<State, Input, Output>,
    history: History<Input, Output>,
    input: Input,
    output: Output,
  ) {
    const read = { process: -1, input, output, invoked: 1e9, returned: 1e9 + 1 };
    const verdict = checkLinearizability(model, [...history, read], { moves: 100_000, bytes: 1e8 });
    return verdict.kind === 'violated' ? [verdict.conflict.anomaly, ...verdict.conflict.operations] : verdict.kind;
  }

  it('find a count that is one too low or too high, where a search gives up', () => {
    const adds = runOf(Random.fromSeed(1), shape, (): CounterInput => ({ op: 'add', amount: 1 }), realCounter());
    const confirmed = adds.filter(({ returned }) => returned !== Infinity).length;
    for (const count of [confirmed - 1, shape.size + 1])
      assert.deepEqual(conflictOf(counter, adds, { op: 'read' }, count), ['miscounted', shape.size]);
  });

  it('find an element that was lost or came back, where a search gives up', () => {
    const writes = runOf(
      Random.fromSeed(1),
      { ...shape, unknown: 0 },
      (id): ReadableSetInput => (id === 4000 ? { op: 'remove', value: 7 } : { op: 'add', value: id }),
      realSet(),
    );
    const without = (...elements: number[]) => [...writes.keys()].filter((id) => !elements.includes(id));
    assert.deepEqual(conflictOf(readableSet, writes, { op: 'read' }, without(4000)), ['stale', 4000, shape.size]);
    assert.deepEqual(conflictOf(readableSet, writes, { op: 'read' }, without(4000, 7, 9)), ['stale', 9, shape.size]);
    assert.deepEqual(conflictOf(readableSet, writes, { op: 'contains', value: -1 }, true), ['unwritten', shape.size]);
    assert.deepEqual(conflictOf(readableSet, writes, { op: 'contains', value: 9 }, false), ['stale', 9, shape.size]);
  });
});
