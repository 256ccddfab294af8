import assert from 'node:assert/strict';
import { designReadiness, weakestSubjects } from '../../../src/course/progress/readiness.ts';
import { topic } from '../practice/topics.ts';

/** An interview with one challenge. */
const mock = (day: number, standing: string, { questionId = 'd0', isGuided = false, own, ...challenge } = {}) => ({
  at: new Date(2027, 0, day, 12).getTime(),
  kind: 'design',
  isGuided,
  challenges: [{ id: 'hot', subject: 'Hot keys', variant: 0, standing, ...challenge }],
  panel: { set: { own, questions: [{ packId: 'core', topicId: 'scenarios', questionId }] } },
});

describe('readiness for a design round', () => {
  const topics = [topic('quiz', 3), topic('scenarios', 0, 12)];
  const failed = mock(1, 'unsolved');
  const hired = { ...failed, challenges: undefined, grade: 'hire' };
  const other = { variant: 1 };

  for (const [name, past, done] of [
    ['a challenge that held at first sight', [mock(1, 'held')], 1],
    ['one that took a hint', [mock(1, 'fixed with a hint')], 0],
    ['an unchecked one', [mock(1, 'not checked')], 0],
    ['a guided round, and a mock right after it', [mock(1, 'held', { isGuided: true }), mock(1, 'held', other)], 0],
    ["a question of the learner's own", [mock(1, 'held', { own: 'A kiosk' })], 0],
    ['a repeat on the next day', [failed, mock(2, 'held', other)], 0],
    ['a repeat two days later with other numbers', [failed, mock(3, 'held', other)], 1],
    ['a late repeat with the same numbers', [failed, mock(9, 'held')], 0],
    ['a challenge that held twice', [mock(1, 'held'), mock(9, 'held', other)], 1],
    ['one that held, and then failed', [mock(1, 'held'), mock(1, 'unsolved')], 0],
    ['one that held, and then was unchecked', [mock(1, 'held'), mock(9, 'not checked', other)], 1],
    ['the same id in two scenarios', [mock(1, 'held'), mock(1, 'held', { questionId: 'd1' })], 2],
    [
      'a deep dive that another scenario just had',
      [mock(1, 'unsolved', { dive: 'hot' }), mock(1, 'held', { dive: 'hot', questionId: 'd1' })],
      0,
    ],
    [
      'a deep dive that an own question just had',
      [mock(1, 'held', { dive: 'hot', own: 'A kiosk' }), mock(1, 'held', { dive: 'hot' })],
      0,
    ],
    ["an earlier version's Hire, and a mock right after it", [hired, mock(1, 'held')], 0],
  ] as const)
    it(`is ${done} after ${name}`, () =>
      assert.deepEqual(designReadiness(past, topics), {
        done,
        of: 24,
        secondGuesses: 0,
        played: past.filter(({ challenges }) => challenges).length,
      }));

  it('says how many were second guesses', () =>
    assert.deepEqual(designReadiness([mock(1, 'fixed when asked')], topics), {
      done: 1,
      of: 24,
      secondGuesses: 1,
      played: 1,
    }));

  it("isn't shown without scenarios", () => assert.equal(designReadiness([], topics.slice(0, 1)), undefined));
});

describe('the weakest subjects', () => {
  const after = (...past) => weakestSubjects(past).map(({ subject, missed }) => `${subject}: ${missed}`);

  it('begin with the one that went wrong most, across scenarios', () => {
    const hotKeys = ['unsolved', 'fixed with a hint', 'held'].map((each) => mock(1, each, { questionId: each }));
    assert.deepEqual(after(mock(1, 'unsolved', { subject: 'Races' }), ...hotKeys), ['Hot keys: 2', 'Races: 1']);
  });

  it("leave out what wasn't checked", () => assert.deepEqual(after(mock(1, 'not checked')), []));

  it('keep a subject until it is solved days later', () => {
    assert.deepEqual(after(mock(1, 'unsolved'), mock(1, 'held')), ['Hot keys: 1']);
    assert.deepEqual(after(mock(1, 'unsolved'), mock(3, 'held')), []);
  });
});
