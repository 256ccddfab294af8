import assert from 'node:assert/strict';
import { askAbout, chooseQuestions, principlesFor } from '#course/experience/round.ts';

const PRINCIPLES = [...'abc'].map((id) => ({
  id,
  title: id,
  company: id === 'a' ? 'Acme' : 'Initech',
  questions: [1, 2].map((number) => ({ ask: `${id}${number}`, evidence: '' })),
  followUps: [],
}));
const roundAbout = (ids: string) => {
  const asked = [...ids].map((principle) => ({ principle, title: '', evidence: '', question: '', followUps: [] }));
  return { panel: { conversation: { asked } } };
};
const textOf = (asked): string => asked.map(({ question }) => question).join(' ');
const choose = (rounds: string[], wanted = '', count = 3) =>
  textOf(chooseQuestions(PRINCIPLES, rounds.map(roundAbout), [...wanted], count));

describe('the questions of a behavioral round', () => {
  it("are about the principles that all earlier rounds have asked least, and take turns among each one's questions", () =>
    assert.deepEqual(
      [choose([]), choose(['ab']), choose(['ab', 'a']), choose(['ab', 'a', 'a'], '', 2)],
      ['a1 b1 c1', 'c1 a2 b2', 'c1 b2 a1', 'c1 b2'],
    ));

  it('begin with the one wanted principle that was asked least', () =>
    assert.equal(choose(['ab', 'a'], 'ab'), 'b2 c1 a1'));

  it('can be named by an assistant, in its order', () =>
    assert.equal(textOf(askAbout([...'cxa'], PRINCIPLES)), 'c1 a1'));

  it("are those of the learner's company, or all if no pack has it", () =>
    assert.deepEqual(
      ['Initech', 'Other'].map((company) => principlesFor(PRINCIPLES, company)),
      [PRINCIPLES.slice(1), PRINCIPLES],
    ));
});
