import assert from 'node:assert/strict';
import { readNumber } from '../../src/course/read-number.ts';

describe('a number that somebody typed', () => {
  it('is understood in any notation', () => {
    const cases: readonly (readonly [text: string, value: number, unit?: string])[] = [
      ['42', 42],
      ['-3', -3],
      ['−3', -3],
      ['.5', 0.5],
      ['2,5', 2.5],
      ['0,125', 0.125],
      ['1.234.567,5', 1_234_567.5],
      ['1,234,567.5', 1_234_567.5],
      ['1.234.567', 1_234_567],
      ['1,234,567', 1_234_567],
      [',125', 0.125],
      ['5 m each', 5, 'minutes'],
      ['5 k/s', 5000, '/s'],
      ['1’000', 1000],
      ['1_000', 1000],
      ['3 million', 3e6],
      ['40 %', 40, '%'],
      ['5 m', 5, 'm'],
      ['5M', 5e6, 'requests'],
      ['20 ms', 20, 'ms'],
      ['2 GB', 2, 'GB'],
    ];
    for (const [text, value, unit] of cases) assert.equal(readNumber(text, unit), value, text);
  });
});
