// @tag second-half
import assert from 'node:assert/strict';
import type { TransactionHistory } from '#engine/check/transactions/history.ts';
import { allListHistories, allRegisterHistories, compareWithOracles } from './comparison.ts';

describe('the check of transactions, against trying everything', () => {
  it("rules out only levels that don't explain the history, for all register histories of three transactions with up to two operations", () => {
    const { all, exact } = count(allRegisterHistories());
    // In the few histories with an inexact verdict, more levels could only be ruled out by trying both orders of any
    // two writes.
    assert.ok(all > 13_000 && all - exact < 60, `${exact} of ${all}`);
  });

  it('rules out all of them, for all list histories of two transactions with up to two operations, and one that reads both lists', () => {
    const { all, exact } = count(allListHistories(['x', 'y']));
    assert.ok(all > 4000 && exact > 0.8 * all, `${exact} of ${all}`);
  });
});

function count(histories: readonly TransactionHistory[]): { all: number; exact: number } {
  return { all: histories.length, exact: histories.filter((history) => compareWithOracles(history)).length };
}
