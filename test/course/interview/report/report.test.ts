import assert from 'node:assert/strict';
import { chatPrompt } from '../../../../src/course/interview/material.ts';
import { isCleared } from '../../../../src/course/interview/report/standings.ts';
import { summaryOf } from '../../../../src/course/interview/report/summary.ts';
import { writtenIn } from '../../../../src/course/interview/situation.ts';
import { INITIAL_STATE } from '../../../../src/course/interview/state.ts';
import { boxOffice, DESIGN, open, TEXT } from '../box-office.ts';

const records = (...standings: string[]) =>
  standings.map((standing, place) => ({
    id: `c${place}`,
    kind: 'load',
    title: `Title ${place}`,
    subject: `Subject ${place}`,
    defining: place === 0,
    variant: 0,
    standing,
    fact: 'Seen.',
  }));

describe('the review of a design interview', () => {
  let context;
  before(async () => void (context = await boxOffice()));

  function finished(standings: string[], { estimate = '40', mode = 'mock' } = {}) {
    const ended = [{ stage: 'api', text: 'GET /stuff', numbers: [], endpoints: {}, design: '', spent: 1 }];
    return open(context, {
      ...INITIAL_STATE,
      steps: [{ kind: 'review' }],
      stages: { format: { mode, minutes: 45 }, turns: 0, asked: [], ended, since: 0, elapsed: 0 },
      answers: { seats: { kind: 'text', text: TEXT, numbers: [estimate], design: DESIGN } },
      challenges: records(...standings),
    });
  }

  function read(standings: string[], opinion: string) {
    const mock = finished(standings);
    const review = { points: [[{ verdict: 'met', quote: TEXT, note: '' }]], estimates: {}, summary: 'Fine.', opinion };
    mock.send({ kind: 'reviewed', review, level: 'senior', practice: [] });
    return mock.view();
  }

  it('counts the challenges by standing', () =>
    assert.equal(
      finished(['unsolved', 'held', 'held']).view().report.headline,
      '3 challenges: 2 held and 1 unsolved.',
    ));

  it('has no "Hire" without a reader, even if everything held and every point is marked', () => {
    const { send, view, interview, effects } = finished(['held', 'held']);
    const { report } = view();
    send({ kind: 'mark', marks: [true] });
    assert.deepEqual([view().report, effects], [report, [{ kind: 'keepInterview' }]]);
    assert.doesNotMatch(JSON.stringify([view(), summaryOf(interview()), interview().saved]), /hire/i);
  });

  it('keeps a failed run in sight when the fix is unchecked', () => {
    const challenges = [{ ...records('not checked')[0], mistake: 'All failed.' }];
    const { report } = open(context, { ...finished([]).interview().state, challenges }).view();
    assert.deepEqual(report.challenges[0].mistakes, ['What broke: All failed.']);
  });

  it('names each bug of a race once', () => {
    const bugs = { kind: 'race', mistake: 'Sold twice.', laterMistakes: ['Seen.'] };
    const challenges = [{ ...records('unsolved')[0], ...bugs }];
    const [{ mistakes, fact }] = open(context, { ...finished([]).interview().state, challenges }).view().report
      .challenges;
    assert.deepEqual([...mistakes, fact], ['Bug found: Sold twice.', 'Seen.']);
  });

  it('shows unread text for comparison', () =>
    assert.deepEqual(finished([]).view().report.comparisons[0], { title: 'API', own: 'GET /stuff', model: '' }));

  it("says that a guided round doesn't count", () => {
    const { view, interview } = finished(['held'], { mode: 'guided' });
    assert.match(view().report.caveat, /doesn't count toward readiness/);
    assert.ok(summaryOf(interview()).isGuided);
  });

  it('tells an assistant how each challenge ended', () =>
    assert.match(chatPrompt(writtenIn(finished(['unsolved']).interview())), /Title 0: unsolved\. Seen\./));

  it("labels a language model's opinion as its own", () =>
    assert.equal(
      read(['held'], 'hire').report.opinion,
      "The language model's own opinion: it would hire you as a senior engineer.",
    ));

  it("doesn't let that opinion overrule a check", () => {
    const { report, review } = read(['unsolved'], 'hire');
    assert.match(report.opinion, /can't overrule a check: “Title 0” stayed unsolved/);
    assert.deepEqual([report.challenges[0].standing, review.summary], ['unsolved', '']);
    assert.equal(read(['held'], 'no-hire').report.challenges[0].standing, 'held');
  });

  it('leaves out the opinion of a model that flatters', () =>
    assert.match(read(['held'], 'flattery').report.opinion, /left out/));

  for (const [standings, estimate, next] of [
    [['fixed with a hint', 'unsolved'], '9000', 'Subject 1. Try this again in a few days.'],
    [['fixed when asked'], '9000', 'Subject 0. Try this again in a few days.'],
    [['not checked'], '9000', 'Estimation.'],
    [['not checked'], '40', "Subject 0, which we didn't check."],
    [['held'], '40', "A scenario that you haven't seen."],
  ] as const)
    it(`recommends after ${standings.join()} and an estimate of ${estimate}: ${next}`, () =>
      assert.equal(finished(standings, { estimate }).view().report.next.text, next));
});

describe('a scenario whose first challenge defines it', () => {
  for (const [standings, expected] of [
    [['held', 'fixed when asked', 'not checked'], true],
    [['held', 'fixed with a hint'], false],
    [['not checked', 'held'], false],
    [[], false],
  ] as const)
    it(`${expected ? 'is' : "isn't"} cleared by [${standings.join()}]`, () =>
      assert.equal(isCleared(records(...standings)), expected));
});
