import assert from 'node:assert/strict';
import { correctionOf, hasPassedRetest, lastSeenAt } from '#course/interview/talk/gaps.ts';

const GAP = { id: 2 };

describe('a gap', () => {
  it('was last seen in the feedback, or else when its round began', () =>
    assert.deepEqual(
      [{ at: 5 }, {}].map((feedback) => lastSeenAt(GAP, { feedback, followUps: [] }, 1)),
      [5, 1],
    ));

  it('was last seen when the latest of its own follow-ups was judged', () => {
    const followUps = [
      [2, 6],
      [2, 7],
      [1, 8],
      [2, undefined],
    ].map(([gap, judgedAt]) => ({ gap, at: 9, judgedAt }));
    assert.deepEqual(
      [5, 10].map((at) => lastSeenAt(GAP, { feedback: { at }, followUps }, 1)),
      [7, 10],
    );
  });

  it('is closed by any retest of its own that has met the bar without help', () => {
    const passed = { kind: 'retest', gap: 2, outcome: 'meets' };
    const others = [
      { kind: 'redo' },
      { gap: 1 },
      { outcome: 'meets with help' },
      { outcome: 'not yet' },
      { outcome: undefined },
    ].map((change) => ({ ...passed, ...change }));
    assert.equal(hasPassedRetest(GAP, { followUps: others }), false);
    assert.equal(hasPassedRetest(GAP, { followUps: [...others, passed, ...others] }), true);
  });

  it('has the latest of its own corrections', () => {
    const corrections = [2, 2, 1, undefined].map((gap, text) => ({ gap, text }));
    assert.deepEqual(
      [correctionOf(GAP, { corrections }), correctionOf({ id: 3 }, { corrections })],
      [corrections[1], undefined],
    );
  });
});
