import assert from 'node:assert/strict';
import { exitFrom, stretchIn } from '../../../../../webviews/simulation/views/network/geometry.ts';

const BOX = { x: -4, y: -4, width: 8, height: 8 };

describe('a line through a shape', () => {
  it('leaves a box at its side, and a disc at its rim, after the margin', () => {
    const line = [
      { x: 0, y: 3 },
      { x: 10, y: 3 },
    ];
    assert.deepEqual([exitFrom(BOX, false, ...line, 1), exitFrom(BOX, true, ...line, 1)], [0.5, 0.4]);
  });

  it('has no stretch in a box that it passes', () =>
    assert.equal(stretchIn(BOX, { x: 0, y: 9 }, { x: 9, y: 0 }), undefined));
});
