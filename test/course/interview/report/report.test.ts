import assert from 'node:assert/strict';
import { chatPrompt } from '../../../../src/course/interview/material.ts';
import { migrate } from '../../../../src/course/interview/legacy/migrate.ts';
import { ownDrawingOf } from '../../../../src/course/interview/report/lead.ts';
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

  const reportOn = (...challenges) => open(context, { ...finished([]).interview().state, challenges }).view().report;
  const [DEFINING, OTHER] = records('held', 'unsolved');
  const dived = (standing, found) => ({
    ...DEFINING,
    kind: 'dive',
    standing,
    dive: { found, markedBy: 'self', answers: [], comparison: [] },
  });

  for (const [record, headline, label] of [
    [DEFINING, 'You saw the defining problem at once, and your design held.', 'Held'],
    [
      { ...DEFINING, standing: 'fixed when asked', mistake: 'Slow.' },
      'You missed the defining problem, and fixed it after it broke.',
      'Fixed after it broke',
    ],
    [
      { ...DEFINING, standing: 'fixed when asked', mistake: 'Slow.', isMiscalculated: true },
      'You saw the defining problem at once, and fixed your numbers after it broke.',
      'Fixed after it broke',
    ],
    [
      { ...DEFINING, standing: 'fixed with a hint', mistake: 'Slow.' },
      'You missed the defining problem, and fixed it with help.',
      'Fixed with help',
    ],
    [{ ...DEFINING, standing: 'unsolved' }, "You didn't solve the defining problem.", 'Unsolved'],
    [{ ...DEFINING, standing: 'not checked' }, 'Nothing checked your answer to the defining problem.', 'Not checked'],
    [dived('held', 'at once'), 'You saw the defining problem at once.', 'Answered'],
    [
      dived('fixed with a hint', 'at once'),
      'You saw the defining problem at once, but slipped in its follow-ups.',
      'Answered with help',
    ],
  ] as const)
    it(`leads with “${headline}”`, () => {
      const report = reportOn(OTHER, record);
      assert.deepEqual([report.headline, report.challenges[1].label], [headline, label]);
    });

  it('says that an approach came from a list, even if nothing broke', () => {
    const { lead, challenges } = reportOn({ ...DEFINING, standing: 'fixed with a hint', isPicked: true });
    assert.match(lead.detail, /from a list after you had heard the problem, which counts as help/);
    assert.deepEqual([challenges[0].label, lead.tone], ['Held with help', 'risk']);
  });

  it('names the other challenges that stayed unsolved beside a good start', () =>
    assert.equal(reportOn(DEFINING, OTHER).lead.others, '“Title 1” stayed unsolved.'));

  it('spells out a flaw in the boxes, since its title says nothing', () =>
    assert.equal(
      reportOn(DEFINING, { ...OTHER, kind: 'boxes', fact: 'Nothing keeps it.', mistake: 'Nothing keeps it.' }).lead
        .others,
      'Nothing keeps it.',
    ));

  it('has a design that is still broken practiced before a slip in the defining problem’s follow-ups', () => {
    const nextAfter = (found) => reportOn(dived('fixed with a hint', found), OTHER).next.text;
    assert.match(nextAfter('at once'), /^Subject 1/);
    assert.match(nextAfter('with help'), /^Subject 0/);
  });

  it('is green only for a run that held at once, and says who marked a deep dive', () => {
    const { challenges } = reportOn(DEFINING, dived('held', 'at once'), { ...OTHER, standing: 'fixed when asked' });
    assert.deepEqual(
      challenges.map(({ tone, marker }) => [tone, marker]),
      [
        ['safe', undefined],
        ['claimed', 'self-assessed'],
        ['risk', undefined],
      ],
    );
  });

  it('shows the drawing as it was when the defining problem broke it', () => {
    const broken = (record, text) => ({ ...record, broken: { text, boxes: ['db'] } });
    const challenges = [broken(OTHER, 'later'), broken({ ...DEFINING, standing: 'fixed when asked' }, 'first')];
    const { text, boxes } = ownDrawingOf(finished([]).interview().with({ challenges }));
    assert.deepEqual([text, boxes], ['first', ['db']]);
  });

  it('says that the drawing broke only if something ran on it', () => {
    const titleWith = (kind, boxes) => {
      const challenges = [{ ...DEFINING, kind, title: 'It', broken: { text: 'first', boxes } }];
      return ownDrawingOf(finished([]).interview().with({ challenges })).title;
    };
    assert.deepEqual(
      [titleWith('load', ['db']), titleWith('boxes', [])],
      ['Your design when it broke in “It”', 'Your design in “It”'],
    );
  });

  it('keeps its words if version 4 has stored it', () => {
    const challenges = [
      { ...DEFINING, standing: 'fixed when asked' },
      { ...OTHER, standing: 'held' },
    ];
    const reopened = migrate({ ...finished([]).interview().state, version: 4, challenges }, context);
    const { report } = open(context, migrate(reopened, context)).view();
    assert.deepEqual(
      [report.headline, report.lead, report.challenges.map(({ label }) => label)],
      ['2 challenges: 1 held and 1 fixed without a hint.', undefined, ['Fixed without a hint', 'Held']],
    );
  });

  it('gives a reviewer each question of a deep dive with its answer or its pick', () => {
    const lines = [
      ['interviewer', 'How?'],
      ['candidate', 'Probably nothing much'],
      ['candidate', 'I queue.'],
    ];
    const dives = [{ lines: lines.map(([by, text]) => ({ by, text })), ownWords: 'Probably nothing much' }];
    assert.match(
      chatPrompt(writtenIn(finished([]).interview().with({ dives }))),
      /\| Interviewer: How\?\n\n> Probably nothing much\n\n\| Picked or entered: I queue\./,
    );
  });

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
    [['fixed with a hint', 'unsolved'], '9000', 'Subject 0. Try this again in a few days.'],
    [['held', 'fixed with a hint', 'unsolved'], '9000', 'Subject 2. Try this again in a few days.'],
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
    [['fixed when asked', 'held'], false],
    [['not checked', 'held'], false],
    [[], false],
  ] as const)
    it(`${expected ? 'is' : "isn't"} cleared by [${standings.join()}]`, () =>
      assert.equal(isCleared(records(...standings)), expected));
});
