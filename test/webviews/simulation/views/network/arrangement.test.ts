import assert from 'node:assert/strict';
import { turned } from '../../../../../webviews/simulation/views/network/arrangement.ts';

describe('the order of a ring', () => {
  const ALL = ['top', 'right', 'lower right', 'lower left', 'left'];

  it('stays as it is without a partition', () => assert.deepEqual(turned(ALL, ALL), ALL));

  it('keeps each server of a side near its old place, clockwise from the upper left', () =>
    assert.deepEqual(turned(ALL.slice(1), ALL), ['left', 'right', 'lower right', 'lower left']));
});
