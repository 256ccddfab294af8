// @tag slow
import assert from 'node:assert/strict';
import { checkTransactions } from '#engine/check/transactions/check.ts';
import type { Transaction } from '#engine/check/transactions/history.ts';
import { LEVEL_NAMES } from '#engine/check/transactions/levels.ts';
import { Random } from '#engine/sim/random.ts';
import { simulate } from './database.ts';
import { concurrent } from './notation.ts';

function at(id: number, process: number, length: number, ...operations: Transaction['operations']): Transaction {
  return { process, invoked: 10 * id, completed: 10 * id + length, status: 'committed', operations };
}

/** Transactions of one client after another, on short lists like Jepsen's. */
function longHistory(length: number): Transaction[] {
  const lists = new Map<number, number[]>();
  return Array.from({ length }, (_, id) => {
    const key = Math.floor(id / 20);
    const values = lists.get(key) ?? [];
    lists.set(key, [...values, id]);
    return at(id, id % 10, 90, { op: 'read', key, value: values }, { op: 'append', key, value: id });
  });
}

describe('the check of transactions, at length', () => {
  it('takes a number of steps that is proportional to the history', () => {
    const steps = [10_000, 20_000, 40_000].map((length) => {
      const verdict = checkTransactions(longHistory(length));
      assert.deepEqual(verdict.strongest, ['strict-serializable']);
      return verdict.covered.steps;
    });
    assert.ok(steps[2]! < 4.2 * steps[0]! && steps[2]! > 3.8 * steps[0]!, JSON.stringify(steps));
  });

  it('finds the one stale read of 100,000 transactions', () => {
    const history = longHistory(100_000);
    const key = 100_000;
    history.push(at(10, -1, 1, { op: 'append', key, value: 1 }), at(99_000, -2, 1, { op: 'read', key, value: [] }));
    const verdict = checkTransactions(history);
    assert.deepEqual(
      verdict.anomalies.map(({ name, transactions, isSmallest }) => ({ name, transactions, isSmallest })),
      [{ name: 'G-single-realtime', transactions: [100_001, 100_000], isSmallest: true }],
    );
    assert.deepEqual(verdict.strongest, ['strong-session-serializable', 'strong-read-committed']);
  });

  it("doesn't multiply the number of reads by the number of writes", () => {
    const many = 20_000;
    const history = concurrent(
      ...Array.from({ length: many }, (_, i) => `ax${i + 1}`),
      ...Array.from({ length: many }, () => 'rx'),
    );
    const verdict = checkTransactions(history);
    assert.deepEqual(verdict.strongest, ['strict-serializable']);
    assert.ok(verdict.covered.steps < 20 * many);
  });

  it('names the undecided levels when its steps are used up, and what it has covered', () => {
    const workload = {
      kind: 'list',
      transactions: 500,
      processes: 10,
      keys: ['x', 'y', 'z'],
      mostOperations: 4,
    } as const;
    const history = simulate('read uncommitted', workload, Random.fromSeed(1));
    const none = checkTransactions(history, { steps: 0 });
    assert.ok(none.undecided.length > 0 && none.covered.steps === 0);
    assert.equal(none.covered.transactions, history.filter(({ status }) => status === 'committed').length);
    for (const database of ['snapshot isolation', 'read committed', 'read uncommitted'] as const) {
      const knotted = simulate(database, workload, Random.fromSeed(1));
      const all = checkTransactions(knotted);
      assert.deepEqual(all.undecided, []);
      for (let steps = 10; steps < 1e7; steps *= 1.5) {
        const verdict = checkTransactions(knotted, { steps });
        assert.deepEqual(
          [...verdict.ruledOut, ...verdict.allowed, ...verdict.undecided].sort(),
          [...LEVEL_NAMES].sort(),
        );
        for (const level of verdict.ruledOut) assert.ok(all.ruledOut.includes(level));
        for (const level of verdict.allowed)
          assert.ok(all.allowed.includes(level), `${level} is allowed after ${steps} steps`);
      }
    }
  });

  it("finds some cycle if its steps aren't enough for the smallest", () => {
    const ring = Array.from({ length: 1000 }, (_, i) => `ax${i + 1}`);
    const operations = (i: number): Transaction['operations'] => [
      { op: 'append', key: i, value: 1 },
      { op: 'read', key: (i + 1) % ring.length, value: [1] },
    ];
    const history = concurrent(...ring).map((one, i) => ({ ...one, operations: operations(i) }));
    const [cycle] = checkTransactions(history, { steps: 30_000, processOrder: false, realTimeOrder: false }).anomalies;
    assert.ok(cycle?.name === 'G1c' && !cycle.isSmallest && cycle.dependencies.length === ring.length);
    assert.ok(cycle.meaning.length < 2000);
    const [smallest] = checkTransactions(history, { processOrder: false, realTimeOrder: false }).anomalies;
    assert.ok(smallest?.isSmallest && smallest.dependencies.length === ring.length);
  });
});
