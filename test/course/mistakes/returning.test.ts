import assert from 'node:assert/strict';
import { answering, noon, returning, topic } from '../practice/topics.ts';

const HOUR = 3_600_000;

describe('a question that was missed', () => {
  const a = topic('a', 1);
  /** Whether it's asked again, so many hours after a miss and a right answer at this hour of the day. */
  const isAsked = (hour, hoursLater) => {
    const at = noon + (hour - 12) * HOUR;
    const progress = answering(a, '+', at, answering(a, '-', at - 1));
    return returning(progress, [a], at + hoursLater * HOUR).length > 0;
  };

  it('returns at once while its last answer is wrong', () =>
    assert.equal(returning(answering(a, '-', noon), [a], noon + 1).length, 1));

  it('returns on the day after a right answer, and not on the same day', () =>
    assert.deepEqual([isAsked(12, 11), isAsked(12, 13)], [false, true]));

  it("waits four hours after a right answer just before midnight, because it's still fresh in mind", () =>
    assert.deepEqual([isAsked(23, 3.9), isAsked(23, 4)], [false, true]));
});
