// @tag slow
import assert from 'node:assert/strict';
import { keyValue, listAppend, queue, readableSet } from '#engine/check/linearizability/models.ts';
import { Random } from '#engine/sim/random.ts';
import { operationsOf, verdictOf, withOutputsSwapped, type AnyModel } from './notation.ts';
import { realList, realQueue, realSet, realStore, runOf, type Shape } from './runs.ts';

const correct = (shape: Shape, real: () => (input: never) => unknown, textOf: (id: number) => string) =>
  runOf(Random.fromSeed(1), shape, (id) => operationsOf(textOf(id))[0]!.input, real());

describe('deciding linearizability takes no moves and no states for 16,000 operations', () => {
  const NOTHING = { moves: 1, bytes: 1 };
  const size = 16_000;
  for (const unknown of [0, 0.05]) {
    const shape = { size, clients: unknown > 0 ? 20 : 1, unknown };
    const how = `with a concurrency of ${shape.clients} and ${100 * unknown}% unknown outcomes`;

    it(`on a queue ${how}`, () => {
      for (const isEnqueue of [(id: number) => id % 2 === 0, (id: number) => id < size / 2]) {
        const history = correct(shape, realQueue, (id) => (isEnqueue(id) ? `enqueue ${id}` : 'dequeue'));
        assert.equal(verdictOf(queue, history, NOTHING), 'linearizable');
        const [one, other] = [9000, 15_000].map((from) => history.findIndex(({ output }, id) => id > from && output));
        assert.match(verdictOf(queue, withOutputsSwapped(history, one!, other!), NOTHING), /^\S+( \d+){1,4}$/);
      }
    });

    it(`on a set ${how}`, () => {
      const adds = correct(shape, realSet, (id) => `add ${id}`);
      const withRead = (output: readonly number[]) =>
        verdictOf(readableSet, [...adds, ...operationsOf(`read = [${output.join()}] @1000000000`)], NOTHING);
      const confirmed = [...adds.keys()].filter((id) => adds[id]!.returned !== Infinity);
      assert.equal(withRead(confirmed), 'linearizable');
      assert.equal(withRead(confirmed.toSpliced(5000, 1)), `stale ${confirmed[5000]} ${size}`);
    });
  }
});

describe('a search through long histories with repeated values', () => {
  const size = 20_000;
  const holds = (
    { decide: _, ...model }: AnyModel,
    real: () => (input: never) => unknown,
    textOf: (id: number) => string,
  ) =>
    it(`needs little memory for each state of a ${model.name}`, () => {
      const history = correct({ size, clients: 1, unknown: 0 }, real, textOf);
      assert.equal(verdictOf(model, history, { moves: 20 * size, bytes: 2000 * size }), 'linearizable');
    });

  holds(queue, realQueue, (id) => (id < size / 2 ? `enqueue ${id % 7}` : 'dequeue'));
  holds(readableSet, realSet, (id) => (id === size - 1 ? 'read' : id % 10 === 9 ? `remove ${id - 5}` : `add ${id}`));
  holds(listAppend, realList, (id) => (id === size / 2 ? 'x.read' : `x.append ${id % 7}`));
  holds(keyValue, realStore, (id) => (id === size - 1 ? 'x.get' : `x.append "${id}"`));
});
