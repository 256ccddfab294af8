import assert from 'node:assert/strict';
import { plainOf } from '../../src/lab/grading/plain.ts';
import { comparison } from '../../src/lab/grading/same.ts';
import { recordWith } from '../../src/lab/languages/records.ts';

describe("a learner's value", () => {
  it('equals one with another kind of nothing only in a language that has one kind', () => {
    const pairs = [
      [[{ a: [null], b: null }], [{ a: [undefined], c: undefined }]],
      [{ a: null }, { a: 0 }],
      [new Map([[1, 2]]), new Map()],
    ];
    const equal = (program: object) => pairs.map(([one, other]) => comparison(program)(one, other));
    assert.deepEqual(equal({}), [false, false, false]);
    assert.deepEqual(equal({ hasOneNothing: true }), [true, false, false]);
  });

  it('is described where JSON has no form for it', () => {
    assert.deepEqual(plainOf({ all: [null, 'a', true, 1.5, NaN, undefined, new Set([{ b: 1n }])] }), {
      all: [null, 'a', true, 1.5, 'NaN', 'undefined', 'Set(1) { { b: 1n } }'],
    });
    const long = 'x'.repeat(130);
    assert.equal(plainOf(new Set([long])), `Set(1) { '${long}' }`);
  });

  it('is named after the smallest type with its fields, unless two fit', () => {
    const types = ['abc', 'ab', 'ad'].map((name) => ({ name, fields: [...name] }));
    assert.deepEqual(
      ['b', 'bc', 'a', 'x', ''].map((keys) => recordWith(types, [...keys])?.name),
      ['ab', 'abc', undefined, undefined, undefined],
    );
  });
});
