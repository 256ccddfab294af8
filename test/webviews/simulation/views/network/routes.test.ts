import assert from 'node:assert/strict';
import { freePlace } from '../../../../../webviews/simulation/views/network/routes.ts';

const line = (x, y, endX, endY) => ({ start: { x, y }, end: { x: endX, y: endY } });

describe('a capsule’s place', () => {
  const middleBeside = (other) => {
    const { y, height } = freePlace(line(100, 0, 100, 200), 60, [0], [], { width: 200, height: 200 }, [other]);
    return y + height / 2;
  };

  it('keeps clear of a level line', () => assert.equal(middleBeside(line(0, 103, 200, 103)), 124));

  it('ignores a line that ends before it', () => assert.equal(middleBeside(line(0, 103, 60, 103)), 100));
});
