import assert from 'node:assert/strict';
import { chooseFollowUps, listPoints } from '../../../src/course/experience/points.ts';
import { followUpsOn, isFinished, positionIn } from '../../../src/course/experience/round.ts';
import { ROUNDS } from '../../../src/course/experience/work.ts';

describe("a story's follow-ups", () => {
  const ids = listPoints([], 1).map(({ id }) => id);
  const fieldsAfter = (marks) => chooseFollowUps(marks, 1).map(({ field }) => field);

  it("ask for the points that aren't ticked", () =>
    assert.deepEqual(fieldsAfter([ids[0], ids[2], '0/numbers']), ['1/follow-up/1', '1/follow-up/3']));

  it('go deeper once all are ticked', () => assert.deepEqual(fieldsAfter(ids), ['1/deeper']));
});

describe('a round that an earlier release has stored', () => {
  const ANSWERS = ['I wrote the parser.', 'From 9 s to 2 s.', 'The first rollout failed.', 'Start with a canary.'];
  const question = { principle: 'own', title: 'Ownership', evidence: '', question: 'Why?' };
  function stored(answers: readonly string[], changes: object) {
    const texts = {
      '0/action': 'We did it.',
      ...Object.fromEntries(answers.map((text, index) => [`0/follow-up/${index}`, text])),
    };
    return ROUNDS.read(JSON.stringify({ at: 1, asked: [question], isProbed: true, texts, ...changes }));
  }

  for (const [index, dodge] of ['The team did.', 'A lot.', 'Nothing went wrong.', ''].entries())
    it(`keeps the step in which the interviewer insisted after "${dodge}"`, () => {
      const round = stored(ANSWERS.with(index, dodge), { step: 5 });
      assert.equal(followUpsOn(round, 0)[index + 1].field, `0/follow-up/${index}/again`);
      assert.deepEqual([positionIn(round), isFinished({ ...round, step: 6 })], [{ question: 0, followUps: 5 }, true]);
    });

  it('stays finished if it ended after three follow-ups', () => {
    assert.ok(isFinished(stored([], { step: 4, isProbed: undefined })));
    assert.ok(!isFinished(stored(ANSWERS, { step: 4 })));
  });

  it("stays at a story that wasn't told, whose follow-ups then come from the ticks", () => {
    const round = stored(ANSWERS, { step: 5, asked: [question, question] });
    assert.deepEqual([positionIn(round), followUpsOn(round, 1)], [{ question: 1, followUps: 0 }, []]);
  });

  it('keeps its follow-ups when an answer changes later', () => {
    const round = stored(ANSWERS, { step: 1 });
    assert.deepEqual(ROUNDS.read(JSON.stringify({ ...round, texts: {} })).followUps, round.followUps);
  });
});
