import assert from 'node:assert/strict';
import { migrate } from '../../../src/course/interview/migrate.ts';
import { boxOffice, DESIGN, open, TEXT } from './box-office.ts';

const text = { kind: 'text', text: TEXT, numbers: [] };
const first = { seats: text };
const answers = { ...first, 'seats/1': text, 'seats/2': text };
const ended = ['requirements', 'estimates', 'api', 'data-model', 'design'].map((stage) => ({
  stage,
  text: '',
  spent: 1,
}));
const stages = { format: { mode: 'mock', minutes: 45 }, asked: [], ended, read: [], elapsed: 0 };
const drill = { ...stages, format: { mode: 'drill', stage: 'api' }, ended: [ended[2]] };
const conversation = { model: 'gone', level: 'mid', said: [{ from: 'candidate', text: TEXT, sketch: '' }] };
const decision = { level: 'senior', grade: 'hire', points: 3, needed: 2, of: 3, reasons: [] };

describe('an interview that an earlier version stored', () => {
  let context;
  before(async () => void (context = await boxOffice()));
  const reopen = (stored) => open(context, migrate(stored, context));

  for (const [name, stored, left] of [
    ['only its questions', {}, 'questions review'],
    ['some answers', { answers: first }, 'questions review'],
    ['all answers, and no walkthrough', { answers }, 'review'],
    ['a conversation', { isTalking: true, conversation, stages: null }, 'conversation questions probing review'],
    ['no format yet', { deepDive: {}, stages: null }, 'choosing'],
    ['all answers, before the wrap-up', { answers, deepDive: {}, stages }, 'wrap-up review'],
    ['a finished drill', { version: 2, stages: drill }, 'feedback'],
    ['no probing ahead', { answers: first, deepDive: {}, stages }, 'questions deep-dives wrap-up review'],
    [
      'probing ahead',
      { version: 2, answers: first, stages: { ...stages, isProbed: true } },
      'questions probing deep-dives wrap-up review',
    ],
    ['a verdict', { answers, deepDive: {}, stages, decision }, 'review'],
  ] as const)
    it(`with ${name} goes on with: ${left}`, () => {
      const { steps, effects, interview } = reopen(stored);
      assert.deepEqual([steps().join(' '), effects], [left, []]);
      assert.deepEqual(migrate(interview().state, context), interview().state, 'A second migration has changed it.');
    });

  it("doesn't ask for a confirmed path again", () => {
    const confirmed = { paths: { book: ['users', 'api', 'db'] }, answers: {} };
    const seats = { design: DESIGN, handedIn: DESIGN, confirmed, walked: ['book'], followUps: [], isSkipped: false };
    const stepWith = (deepDive) =>
      reopen({ answers: { seats: { ...text, design: DESIGN } }, deepDive }).view().walkthrough.step.kind;
    assert.deepEqual([stepWith({}), stepWith({ seats })], ['walk', 'follow-up']);
  });

  it('keeps its verdict when points are marked', () => {
    const { send, view } = reopen({ version: 2, answers, decision });
    send({ kind: 'mark', marks: [false] });
    assert.equal(view().interview.decision.grade, 'hire');
  });

  it('is undecided if its verdict was waiting for the points', () =>
    assert.equal(migrate({ answers, tryouts: { seats: { flaws: [] } } }, context).decision.grade, 'undecided'));

  it("keeps the verdict from a language model's review", () => {
    const counts = { level: 'mid', points: 2, needed: 2, of: 3 };
    const review = { points: {}, summary: 'Good.', decision: { ...counts, hire: true } };
    assert.deepEqual(migrate({ answers, review }, context).decision, { ...counts, grade: 'hire', reasons: [] });
  });

  it('is refused if a newer version stored it', () => assert.throws(() => migrate({ version: 99 }, context)));
});
