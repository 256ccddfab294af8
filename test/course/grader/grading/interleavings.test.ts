import assert from 'node:assert/strict';
import { describeCoverage, tryInterleavings } from '#course/grader/grading/interleavings/interleavings.ts';

/** Passes every run of code with three points. */
function cover(only?: number) {
  const played = [];
  const play = (point: number) => {
    played.push(point);
    return { failure: undefined, log: { find: () => (point >= 1 && point <= 3 ? { thread: 1 } : undefined) } };
  };
  return [describeCoverage([tryInterleavings(play, only)]), played];
}

describe('a passing search for races', () => {
  it('counts the runs that paused a thread', () => {
    assert.deepEqual(cover(), [
      'No race found in 3 runs, each of which paused one thread at a different point.',
      [0, 1, 2, 3, 4],
    ]);
  });

  it("claims no search if it has only replayed one seed's run", () => {
    assert.deepEqual(cover(4), ['', [3]]);
    assert.deepEqual(cover(9), ['', [8]]);
  });
});
