import assert from 'node:assert/strict';
import { scorecardOf } from '../../../../src/course/interview/verdict/scorecard.ts';

const PROBLEM = { id: 'single db', area: 'failures', statement: 'It is alone. That is bad.', remedy: 'Add a replica.' };
const ASKED = { id: PROBLEM.id, question: 'Why?', problem: PROBLEM };

function cardOf({ problems = [], followUps = [], strengths = [], remarks = [], ...rest }) {
  const design = { problems, followUps, strengths, remarks };
  return scorecardOf({ level: 'senior', design, estimates: [], miscalculations: [], points: [], ...rest });
}

const failuresIn = (performance) => cardOf(performance).areas.find(({ area }) => area === 'failures');
const evidenceIn = (performance) =>
  cardOf(performance).areas.flatMap(({ area, evidence }) =>
    evidence.map(({ outcome, text }) => `${area}, ${outcome}: ${text}`),
  );

/** @param counts by outcome */
const observed = (counts) =>
  Object.entries(counts).flatMap(([outcome, count]) =>
    Array(count).fill({ area: 'failures', text: '', outcome, source: 'checked' }),
  );

describe('the scorecard', () => {
  describe('rates an area', () => {
    for (const [counts, rating] of [
      [{}, null],
      [{ met: 75, missed: 25 }, 'strong'],
      [{ met: 74, missed: 26 }, 'mixed'],
      [{ met: 40, missed: 60 }, 'mixed'],
      [{ met: 39, missed: 61 }, 'weak'],
      [{ met: 50, partly: 50 }, 'strong'],
      [{ met: 49, partly: 51 }, 'mixed'],
    ] as const)
      it(`${rating ?? 'not at all'} with ${JSON.stringify(counts)}`, () =>
        assert.equal(failuresIn({ observed: observed(counts) }).rating, rating));

    it('weak with an unfixed problem of its own, unless that came with a changed requirement', () => {
      const ratingWith = (problem) =>
        failuresIn({ observed: observed({ met: 9 }), problems: [{ ...PROBLEM, ...problem }] }).rating;
      assert.deepEqual([{}, { isUnderChange: true }, { area: 'scaling' }].map(ratingWith), [
        'weak',
        'strong',
        'strong',
      ]);
    });
  });

  describe('with a follow-up', () => {
    const predicting = (predicted, impact, shownBy) => ({
      id: 'run',
      question: 'Why?',
      shownBy,
      predicted,
      seen: { impact, text: 'It broke.' },
    });
    const UNFIXED = 'failures, missed: It is alone. That is bad.';

    for (const [title, followUp, problems, expected] of [
      [
        'credits a fix without a hint',
        ASKED,
        [],
        { foreseen: ['Why? You fixed it.'], evidence: ['failures, met: Fixed when asked: It is alone.'] },
      ],
      [
        'half credits a fix with a hint',
        { ...ASKED, isHinted: true },
        [],
        { helped: ['Why? You fixed it with a hint.'], evidence: ['failures, partly: Fixed with a hint: It is alone.'] },
      ],
      [
        "doesn't credit a problem that is left",
        ASKED,
        [PROBLEM],
        { helped: ['Why? You left it unfixed.'], evidence: [UNFIXED] },
      ],
      [
        'half credits a defense as a trade-off',
        { ...ASKED, defense: 'Cheap' },
        [PROBLEM],
        {
          helped: ['Why? You defended it.'],
          evidence: [UNFIXED, 'trade-offs, partly: You kept a problem, and said: “Cheap”'],
        },
      ],
      [
        'credits a right prediction about load to scaling',
        predicting('none', 'none', 'load'),
        [],
        { foreseen: ['Why?'], evidence: ['scaling, met: Predicted: Why?'] },
      ],
      [
        'counts a wrong prediction about a crash against failures',
        predicting('lasting', 'none', 'a store crashes'),
        [],
        { helped: ['Why?'], evidence: ['failures, missed: Mispredicted: Why?'] },
      ],
      [
        "doesn't take another problem that is left for the one that was fixed",
        { ...ASKED, id: 'other' },
        [PROBLEM],
        { foreseen: ['Why? You fixed it.'], evidence: [UNFIXED, 'failures, met: Fixed when asked: It is alone.'] },
      ],
      [
        'names the problem instead of the question if its run was shown without a prediction',
        { ...ASKED, isTold: true, shownBy: 'load' },
        [],
        { helped: ['It is alone. You fixed it.'], evidence: ['failures, met: Fixed when asked: It is alone.'] },
      ],
      [
        'credits a right prediction even if the problem is left',
        { ...predicting('lasting', 'lasting', 'load'), ...ASKED },
        [PROBLEM],
        { foreseen: ['Why? You left it unfixed.'], evidence: ['scaling, met: Predicted: Why?', UNFIXED] },
      ],
      ['ignores mild harm that no finding explains', predicting('none', 'errors', 'load'), [], {}],
      [
        'only remarks on harm that no finding explains',
        predicting('none', 'lasting', 'load'),
        [],
        { remarks: ['It broke.'] },
      ],
      [
        "counts harm from a known problem that wasn't predicted",
        { ...predicting('none', 'lasting', 'load'), ...ASKED },
        [PROBLEM],
        { helped: ['Why? You left it unfixed.'], evidence: ['scaling, missed: Mispredicted: Why?', UNFIXED] },
      ],
    ] as const)
      it(title, () => {
        const performance = { followUps: [followUp], problems };
        const { foreseen, helped, remarks } = cardOf(performance);
        assert.deepEqual(
          { foreseen, helped, remarks, evidence: evidenceIn(performance) },
          { foreseen: [], helped: [], remarks: [], evidence: [], ...expected },
        );
      });
  });

  it('counts right and wrong numbers, and no estimate that was left out', () => {
    const estimates = [true, false, null].map((right) => ({ ask: 'Peak', given: '5', right, because: '' }));
    assert.deepEqual(evidenceIn({ estimates, miscalculations: ['2 × 2 is 4.'] }), [
      'estimation, met: Peak: 5',
      'estimation, missed: Peak: 5',
      'estimation, missed: 2 × 2 is 4.',
    ]);
  });

  it('rates nothing by what it took on trust', () => {
    const { rating, practice } = failuresIn({ strengths: [{ area: 'failures', text: 'Assumed' }] });
    assert.deepEqual([rating, practice], [null, '']);
  });

  it('lists what it took on trust, and the points that somebody has judged', () => {
    const points = ['partly', null].map((verdict) => ({ area: 'scaling', text: 'Shards', verdict, source: 'model' }));
    assert.deepEqual(evidenceIn({ points, strengths: [{ area: 'scaling', text: 'Sized' }] }), [
      'scaling, unchecked: Sized',
      'scaling, partly: Shards',
    ]);
  });

  it("has the candidate practice the first thing that wasn't met, or else nothing", () => {
    const practiceAfter = (...outcomes) =>
      failuresIn({ observed: outcomes.map((outcome) => ({ area: 'failures', outcome, practice: outcome })) }).practice;
    assert.equal(practiceAfter('met', 'partly', 'missed'), 'partly');
    assert.equal(practiceAfter('met'), '');
  });

  const seen = (outcome, changes = {}) => ({ area: 'failures', outcome, ...changes });
  const repair = (outcome, changes = {}) => seen(outcome, { earnsNothing: true, ...changes });

  for (const [name, evidence, rating] of [
    ["isn't raised by a repair", [seen('missed'), repair('met'), repair('met')], 'weak'],
    ["isn't raised by half a repair", [seen('missed'), ...Array.from({ length: 4 }, () => repair('partly'))], 'weak'],
    ['is lowered by half repairs', [seen('met'), repair('partly'), repair('partly')], 'mixed'],
    [
      'is lowered by a failed repair, which others make no better',
      [seen('met'), repair('missed'), repair('met'), repair('met')],
      'mixed',
    ],
    ['counts other mistakes only once', observed({ met: 4, missed: 1 }), 'strong'],
  ] as const)
    it(`has a rating that ${name}`, () => assert.equal(failuresIn({ observed: evidence }).rating, rating));

  it('rates no area by a fix, a defense or a prediction about a problem, but by one about a sound design', () => {
    const run = { shownBy: 'load', predicted: 'slow', seen: { impact: 'slow' } };
    const ratedAfter = (followUp) =>
      cardOf({ followUps: [followUp] })
        .areas.filter(({ rating }) => rating)
        .map(({ area }) => area);
    assert.deepEqual(ratedAfter({ ...ASKED, ...run, defense: 'Cheap' }), []);
    assert.deepEqual(ratedAfter(run), ['scaling']);
  });

  for (const [name, evidence] of [
    [
      'a decisive mistake before earlier ones',
      [seen('missed', { practice: 'No.' }), seen('missed', { isDecisive: true, practice: 'This.' })],
    ],
    [
      'a mistake with advice before one without',
      [seen('missed', { text: 'No.' }), seen('partly', { practice: 'This.' })],
    ],
    [
      'the text of the first mistake if none has advice',
      [seen('partly', { text: 'This.' }), seen('missed', { text: 'No.' })],
    ],
    ['the first decisive mistake', ['This.', 'No.'].map((practice) => seen('missed', { isDecisive: true, practice }))],
    ['a mistake even if it was repaired', [repair('met', { practice: 'This.' })]],
  ] as const)
    it(`has the candidate practice ${name}`, () => assert.equal(failuresIn({ observed: evidence }).practice, 'This.'));

  it('suggests no exercise for a text that was only parsed', () =>
    assert.equal(failuresIn({ observed: [repair('met', { text: 'Parsed.' })] }).exercise, undefined));

  it('leads from a fixed problem to its remedy and its lesson', () => {
    const { practice, exercise } = failuresIn({ followUps: [ASKED], lessons: new Map([[PROBLEM.id, 'replication']]) });
    assert.deepEqual([practice, exercise], ['It is alone. Add a replica.', { kind: 'lesson', topicId: 'replication' }]);
  });

  it('says that a problem came with a change', () =>
    assert.deepEqual(evidenceIn({ problems: [{ ...PROBLEM, isUnderChange: true }] }), [
      'failures, missed: After the change: It is alone. That is bad.',
    ]));

  it('explains a wrong estimate', () => {
    const { areas } = cardOf({ estimates: [{ ask: 'Peak', given: '5', right: false, because: 'It is 50.' }] });
    assert.equal(areas.find(({ area }) => area === 'estimation').practice, 'Peak: you said 5. It is 50.');
  });

  it('quotes the sentence that earned a point', () => {
    const points = [{ area: 'failures', text: 'Replicates.', verdict: 'met', source: 'model', quote: 'I copy.' }];
    assert.deepEqual(failuresIn({ points }).evidence, [
      { text: 'Replicates. You said: “I copy.”', outcome: 'met', source: 'model' },
    ]);
  });

  it("marks problems, numbers and flows as checked, and a defense as the candidate's word", () => {
    const design = { problems: [PROBLEM], followUps: [{ ...ASKED, defense: 'Cheap' }] };
    const { areas } = cardOf({ ...design, miscalculations: ['No.'], probed: { flow: {}, dives: [] } });
    assert.deepEqual(
      areas.flatMap(({ area, evidence }) => evidence.map(({ source }) => `${area} ${source}`)),
      ['estimation checked', 'failures checked', 'failures checked', 'trade-offs self'],
    );
  });

  it("keeps the design's remarks before those on surprising runs", () =>
    assert.deepEqual(
      cardOf({ remarks: ['Costly.'], followUps: [{ seen: { impact: 'wrong', text: 'Stale.' } }] }).remarks,
      ['Costly.', 'Stale.'],
    ));
});
