// @tag slow
import assert from 'node:assert/strict';
import { validateHistory } from '#engine/check/history.ts';
import { checkLinearizability, LinearizabilityCheck } from '#engine/check/linearizability/check.ts';
import {
  casRegister,
  keyValue,
  listAppend,
  queue,
  readableSet,
  register,
} from '#engine/check/linearizability/models.ts';
import { Random } from '#engine/sim/random.ts';
import { examples } from '#harness/expected.ts';
import { many } from '../kit.ts';
import { OBJECTS, type RandomObject } from '../random-objects.ts';
import { verify } from './comparison.ts';
import { operationsOf, verdictOf, withOutputsSwapped, type AnyModel } from './notation.ts';
import { performer, runOf } from './runs.ts';

const MODELS: Readonly<Record<string, AnyModel>> = { register, text: keyValue, list: listAppend, set: readableSet };
const plain: AnyModel = register;

/** A history of `count` generated operations, followed by those in `rest`. */
const after = (count: number, make: (id: number) => string, rest: string) =>
  operationsOf(`${many(count, make).join(', ')}, ${rest}`);

/** Removes a model's shortcuts, so that the checker has to search. */
const searched = ({ values: _, decide: __, ...model }: AnyModel): AnyModel => model;

describe('the linearizability checker', () => {
  examples(new URL('./check.txt', import.meta.url), (text) => {
    const [name, operations] = text.split(': ');
    verify(MODELS[name!]!, operationsOf(operations!));
    return verdictOf(MODELS[name!]!, operationsOf(operations!));
  });

  it('names the stale read, and the window that shows it', () => {
    const history = after(200, (id) => `write ${id} @${10 * id}`, 'write -1 @3000, read = -1 @3010, read = 199 @3020');
    const conflict = { part: '', from: 3010, until: 3025, operations: [201, 202], culprit: 202 };
    assert.deepEqual(checkLinearizability(plain, history), { kind: 'violated', conflict });
  });

  it('finds a value that nobody wrote without a search', () => {
    const history = after(60, (id) => `write ${100 + id} @0-?`, 'read = 7 @20-30');
    const conflict = { part: '', from: 20, until: 30, operations: [60], culprit: 60, anomaly: 'unwritten' };
    assert.deepEqual(checkLinearizability(plain, history, { moves: 1, bytes: 1000 }), { kind: 'violated', conflict });
    assert.equal(verdictOf({ ...register, initial: 7 }, operationsOf('read = 7')), 'linearizable');
  });

  // Nothing shows the order of the writes, and none explains the read. Each transfer is only possible after another.
  const transfer = (id: number) => `cas ${id % 20} ${(7 * id + 1 + (id >> 3)) % 20} @${id}-?`;
  for (const [model, history] of [
    [queue, after(40, (id) => `enqueue ${id}`, 'dequeue = -1 @20')],
    [register, after(60, (id) => `write ${id}`, 'read = -1 @100')],
    [casRegister, after(400, transfer, 'write 0 @0-1, read = -1 @1000')],
  ] as const)
    it(`says "undecided" about a ${model.name} when its moves are used up, and stays within its bytes`, () => {
      const bytes = 2_000_000;
      const paused = new LinearizabilityCheck(searched(model), history, { moves: 300_000, bytes });
      let most = 0;
      let verdict = paused.run(1);
      for (; !verdict; verdict = paused.run(1)) most = Math.max(most, paused.bytes);
      assert.ok(most > bytes / 20 && most <= bytes, `${most} bytes`);
      assert.ok(verdict.kind === 'undecided' && verdict.configurations > 1000);
    });

  describe("doesn't have to try orders that the outputs rule out", () => {
    const long = (object: RandomObject, size: number, textOf: (id: number) => string) => {
      const inputOf = (id: number) => operationsOf(textOf(id))[0]!.input;
      return runOf(Random.fromSeed(size), { size, clients: 10, unknown: 0, lengths: [20] }, inputOf, performer(object));
    };
    const within = (moves: number) => ({ moves, bytes: 200_000_000 });

    it('of a queue that is filled and then emptied', () => {
      const history = long(OBJECTS.queue, 1000, (id) => (id < 500 ? `enqueue ${id}` : 'dequeue'));
      assert.equal(verdictOf(searched(queue), history, within(200_000)), 'linearizable');
      // One of the two values was in the queue long before the other.
      assert.match(verdictOf(searched(queue), withOutputsSwapped(history, 950, 990), within(2e7)), /^violated.* 950\b/);
    });

    const text = (id: number) => (id % 3 === 0 ? 'x.get' : `x.${id % 50 === 1 ? 'put' : 'append'} "x${id}y"`);
    for (const [object, moves, textOf] of [
      [OBJECTS.list, 200_000, (id: number) => (id % 5 === 0 ? 'x.read' : `x.append ${id}`)],
      [OBJECTS['key-value store'], 50_000, text],
      [OBJECTS['set that is read as a whole'], 200_000, (id: number) => (id % 10 === 0 ? 'read' : `add ${id}`)],
    ] as const)
      it(`of a ${object.model.name}, with a read now and then`, () => {
        assert.equal(verdictOf(searched(object.model), long(object, 600, textOf), within(moves)), 'linearizable');
      });
  });

  it("isn't slowed down by operations with unknown outcomes that nobody saw", () => {
    const kinds = [151, -2, 150, -1].map((seen) => {
      const rest = `write -1 @2000, read = 150 @2020, write -2 @2040, read = ${seen} @2060`;
      const history = after(200, (id) => `write ${id} @${id}-?`, rest);
      return checkLinearizability(plain, history, { moves: 1_000_000, bytes: 20_000_000 }).kind;
    });
    assert.deepEqual(kinds, ['linearizable', 'linearizable', 'violated', 'violated']);
  });

  it('refuses an impossible history, and names the operation', () => {
    const refuses = (text: string, message: RegExp) =>
      assert.throws(() => validateHistory(operationsOf(text).map((each) => ({ ...each, process: 0 }))), message);
    refuses('read @5-3', /Operation 0 of process 0 returns at 3, before it is invoked at 5/);
    refuses('read @0-9, read @5', /Process 0 invokes operation 1 at 5, while its last one lasts until 9/);
    refuses('read @0-?, read @5', /whose outcome it never learned/);
  });
});
