// @tag second-half
import assert from 'node:assert/strict';
import { checkModel } from '#engine/check/consistency/check-model.ts';
import { GENEROUS } from '#engine/check/consistency/meter.ts';
import {
  registersByKey,
  type RegisterHistory,
  type RegisterValue,
} from '#engine/check/consistency/register-history.ts';
import { checkSequentialRegisters } from '#engine/check/consistency/sequential-registers.ts';
import { checkSequential } from '#engine/check/consistency/sequential.ts';
import { queue } from '#engine/check/linearizability/models.ts';
import { Random } from '#engine/sim/random.ts';
import { many } from '../kit.ts';
import { operationsOf, withOutputsSwapped, type AnyModel } from '../linearizability/notation.ts';
import { verifySequence } from './evidence.ts';
import { CONSISTENCY_MODELS } from './hierarchy.ts';
import { historyOf, stepOf } from './histories.ts';

const write = (process: number, key: string, value: RegisterValue, id: number) =>
  stepOf('write', key, value, process, 10 * id);
const read = (process: number, key: string, value: RegisterValue, id: number) =>
  stepOf('read', key, value, process, 10 * id);
const anyQueue: AnyModel = queue;

/** For each model below linearizability, from the strongest on: the kind of its verdict, with states or operations. */
function verdictsOf(history: RegisterHistory, budget = GENEROUS): string {
  const verdicts = CONSISTENCY_MODELS.slice(1).map((model) => {
    const verdict = checkModel(history, model, budget);
    if (verdict.kind === 'violated') return verdict.reason.operations.join(' ');
    return verdict.kind === 'undecided' ? `undecided ${verdict.states}` : 'holds';
  });
  return new Set(verdicts).size === 1 ? verdicts[0]! : verdicts.join(', ');
}

describe('checks of weaker models within their budgets', () => {
  it('say "undecided", with the effort that they made, and never hang', () => {
    // Many writes share a value, so it is hard to find out which ones explain the reads.
    const random = Random.fromSeed(3);
    const history = many(600, (id) =>
      (random.chance(0.5) ? write : read)(random.integer(6), random.pick(['x', 'y'] as const), random.integer(3), id),
    );
    assert.equal(
      verdictsOf(history, { moves: 200_000, bytes: 1e9 }),
      'undecided 13210, undecided 220, undecided 221, undecided 221, undecided 115, holds, holds, undecided 117, undecided 156',
    );
  });

  it("stop if they don't have enough bytes", () => {
    const history = many(2_000, (id) => (id % 2 === 0 ? write : read)(id % 10, 'x', id - (id % 2), id));
    assert.equal(verdictsOf(history, { moves: 50_000_000, bytes: 100_000 }), 'undecided 0');
    assert.equal(verdictsOf(history), 'holds');
  });

  it('try no more orders of an object than allowed', () => {
    // Each value is enqueued twice, so the enqueues reveal no order. And no order explains the dequeue.
    const history = operationsOf(`${many(40, (id) => `enqueue ${id >> 1}`).join(', ')}, dequeue = -1 @20`);
    const verdict = checkSequential(anyQueue, history, { moves: 100_000, bytes: 1e9 });
    assert.ok(verdict.kind === 'undecided' && verdict.states > 1_000);
    assert.equal(checkSequential(anyQueue, history, { moves: 1e9, bytes: 1_000_000 }).kind, 'undecided');
  });

  it('remember no more configurations than allowed, and reach the same verdict', () => {
    const history = historyOf('w x 1, r y - | w y 1, r x -', ...many(4, () => 'w z 1, w z 2'));
    for (const bytes of [1e9, 50_000])
      assert.equal(checkSequential(registersByKey, history, { moves: 50_000_000, bytes }).kind, 'violated');
  });

  it('decide thousands of operations in a moment, even if values are written twice', () => {
    for (const values of [2_000, 800]) {
      const random = Random.fromSeed(1);
      const store = new Map<string, number>();
      const history = many(2_000, (id) => {
        const [key, process] = [`k${random.integer(20)}`, random.integer(20)];
        if (random.chance(0.6)) return read(process, key, store.get(key) ?? null, id);
        store.set(key, id % values);
        return write(process, key, id % values, id);
      });
      assert.equal(verdictsOf(history), 'holds');
    }
  });

  it('find one wrong read among thousands', () => {
    const history = many(3_000, (id) => (id % 3 === 0 ? write : read)(id % 3, 'x', id - (id % 3), id));
    // The process returns to a value that it has seen before. Three of the guarantees say nothing about that.
    assert.equal(
      verdictsOf(history.with(2_002, read(1, 'x', 1_500, 2_002))),
      '1500 1998 1999 2002, 1500 1998 1999 2002, 1500 1998 1999 2002, 1500 1998 1999 2002, 1500 1998 1999 2002, holds, 1500 1998 1999 2002, holds, holds',
    );
  });

  it("don't overwrite a value that still has to be read", () => {
    const history = historyOf(
      ...many(12, (value) => `w x ${value}`),
      ...many(12, (value) => `w y ${value}, r x ${value}`),
    );
    assert.equal(checkSequentialRegisters(history, { moves: 50_000, bytes: 1e9 }).kind, 'holds');
  });

  it('find an order of hundreds of operations on a queue', () => {
    const random = Random.fromSeed(1);
    const texts = many(400, (id) => `${id < 200 ? 'enqueue' : 'dequeue ='} ${id % 200} @${10 * (id % 200)}`);
    const processOf = (id: number) => (id < 200 ? random.integer(10) : 10 + random.integer(5));
    const queued = operationsOf(texts.join(', ')).map((operation, id) => ({ ...operation, process: processOf(id) }));
    assert.equal(checkSequential(anyQueue, queued).kind, 'holds');
    assert.equal(checkSequential(anyQueue, withOutputsSwapped(queued, 300, 399)).kind, 'violated');
  });

  it('find an order of thousands of operations by processes that read from replicas that lag behind a log', () => {
    const random = Random.fromSeed(2);
    const log: { readonly key: string; readonly id: number }[] = [];
    const applied = many(8, () => 0);
    const history = many(2_000, (id) => {
      const [process, key, isWrite] = [random.integer(8), `k${random.integer(5)}`, random.chance(0.4)];
      applied[process] = isWrite ? log.push({ key, id }) : random.between(applied[process]!, log.length);
      const last = log.slice(0, applied[process]).findLast((entry) => entry.key === key);
      return (isWrite ? write : read)(process, key, last?.id ?? null, id);
    });
    const verdict = checkSequentialRegisters(history);
    assert.ok(verdict.kind === 'holds');
    verifySequence(registersByKey, history, verdict.orders.get('')!);
  });
});
