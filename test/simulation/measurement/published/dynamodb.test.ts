// @tag slow
import assert from 'node:assert/strict';
import { measureTransactions } from '#simulation/measurement/published/measurements/dynamodb.ts';

describe('how many transactions a table takes', () => {
  // Each item's size is rounded up to whole units, and a transaction pays for each unit twice.
  for (const [write, itemBytes, items, expected] of [
    [150, 100, 3, 25],
    [150, 1_024, 3, 25],
    [300, 1_025, 3, 25],
    [600, 4_000, 5, 15],
    [1_200, 4_000, 5, 30],
  ] as const) {
    it(`follows from its units, and from the items' number and size: ${items} items of ${itemBytes} bytes with ${write} units`, () => {
      const { committed } = measureTransactions({ write, itemBytes, items, rate: 2 * expected, halfFails: false });
      assert.ok(Math.abs(committed - expected) <= 0.05 * expected, `${committed} a second, not ${expected}`);
    });
  }
});
