import assert from 'node:assert/strict';
import type { History } from '../../../../src/engine/check/history.ts';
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
import { Random } from '../../../../src/engine/sim/random.ts';
import { realList, realQueue, realSet, realStore, runOf } from './runs.ts';

describe('deciding linearizability without a search', () => {
  describe('takes no moves and no states for 16,000 operations', () => {
    const NOTHING = { moves: 1, bytes: 1 };
    const size = 16_000;
    for (const shape of [
      { size, clients: 1, unknown: 0 },
      { size, clients: 20, unknown: 0.05 },
    ]) {
      const how = `with a concurrency of ${shape.clients} and ${100 * shape.unknown}% unknown outcomes`;

      it(`on a queue ${how}`, () => {
        for (const isEnqueue of [(id: number) => id % 2 === 0, (id: number) => id < size / 2]) {
          const history = runOf(
            Random.fromSeed(1),
            shape,
            (id): QueueInput => (isEnqueue(id) ? { op: 'enqueue', value: id } : { op: 'dequeue' }),
            realQueue(),
          );
          assert.equal(checkLinearizability(queue, history, NOTHING).kind, 'linearizable');
          const [one, other] = [9000, 15_000].map((from) => history.find(({ output }, id) => id > from && output)!);
          const swapped = history.map((each) =>
            each === one
              ? { ...one, output: other!.output }
              : each === other
                ? { ...other, output: one!.output }
                : each,
          );
          const verdict = checkLinearizability(queue, swapped, NOTHING);
          assert.ok(verdict.kind === 'violated' && verdict.conflict.operations.length <= 4);
        }
      });

      it(`on a set ${how}`, () => {
        const adds = runOf(Random.fromSeed(1), shape, (value): ReadableSetInput => ({ op: 'add', value }), realSet());
        const withRead = (output: readonly number[]): History<ReadableSetInput, unknown> => [
          ...adds,
          { process: -1, input: { op: 'read' }, invoked: 1e9, returned: 1e9 + 1, output },
        ];
        const confirmed = [...adds.keys()].filter((id) => adds[id]!.returned !== Infinity);
        const model: Model<unknown, ReadableSetInput, unknown> = readableSet;
        assert.equal(checkLinearizability(model, withRead(confirmed), NOTHING).kind, 'linearizable');
        const verdict = checkLinearizability(model, withRead(confirmed.toSpliced(5000, 1)), NOTHING);
        assert.deepEqual(verdict.kind === 'violated' && verdict.conflict.operations, [confirmed[5000], size]);
      });
    }
  });
});

describe('a search through long histories with repeated values', () => {
  const size = 20_000;
  const shape = { size, clients: 1, unknown: 0 };
  const holds = <State, Input, Output>(
    model: Model<State, Input, Output>,
    inputOf: (id: number) => Input,
    perform: (input: Input) => Output,
  ) =>
    it(`needs little memory for each state of a ${model.name}`, () => {
      const history = runOf(Random.fromSeed(1), shape, inputOf, perform);
      const budget = { moves: 20 * size, bytes: 2000 * size };
      const { decide: _, ...withoutGuesses } = model;
      assert.equal(checkLinearizability(withoutGuesses, history, budget).kind, 'linearizable');
    });

  holds(queue, (id): QueueInput => (id < size / 2 ? { op: 'enqueue', value: id % 7 } : { op: 'dequeue' }), realQueue());
  holds(
    readableSet,
    (id): ReadableSetInput =>
      id === size - 1 ? { op: 'read' } : id % 10 === 9 ? { op: 'remove', value: id - 5 } : { op: 'add', value: id },
    realSet(),
  );
  holds(
    listAppend,
    (id): ListInput => (id === size / 2 ? { op: 'read', key: 'x' } : { op: 'append', key: 'x', value: id % 7 }),
    realList(),
  );
  holds(
    keyValue,
    (id): KeyValueInput => (id === size - 1 ? { op: 'get', key: 'x' } : { op: 'append', key: 'x', value: `${id}` }),
    realStore(),
  );
});
