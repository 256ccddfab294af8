import assert from 'node:assert/strict';
import { headlineOfMock } from '../../../../src/course/interview/past.ts';
import { summarizeInterview } from '../../../../src/course/interview/report/summary.ts';
import { collectMistakes } from '../../../../src/course/mistakes/record.ts';
import { NO_PROGRESS } from '../../../../src/course/progress/progress.ts';
import { DAY } from '../../practice/topics.ts';
import { contextFor, DESIGN, open } from '../box-office.ts';
import { moveOf } from '../interviewee.ts';

const STAGED = ['api', 'api', 'data-model', 'data-model'].map(
  (stage, index) => `{ area: api-and-data, stage: ${stage}, point: ${stage} ${index} }`,
);

const scenarioWith = (guide: readonly string[], essential: string): string => `questions:
  - id: seats
    kind: design
    difficulty: advanced
    prompt: Design a box office.
    rubric: [Asks, Counts, Locks, Pages]
    essential: [${essential}]
    areas: { requirements: [1], estimation: [2], failures: [3] }
    solution: Lock.
    estimates: [{ id: rate, ask: Bookings, unit: /s, times: [40] }]
    conditions:
      load: 40
      requests: [{ name: book, share: 1, does: writes }]
      goals: [no accepted order lost]
    interview:
      opening: A box office.
      facts: [{ id: size, essential: true, question: How many seats?, answer: Few. }]
      requirements: Few.
      estimation: Low.
      api: POST
      dataModel: One table.
      rubric: [${guide.join()}]
`;

/** Writes each stage's name as its note. @returns the mock, and what it compared after each stage */
async function play({ guide = STAGED, essential = '3', mode = 'mock', says = {}, asks = true, since = 0 } = {}) {
  const context = await contextFor(scenarioWith(guide, essential), 'seats', `${since}/seats`);
  const mock = open({ ...context, set: { ...context.set, since } });
  const feedback = {};
  mock.send({ kind: 'begin', format: { mode, minutes: 35 } });
  if (asks) mock.send({ kind: 'ask', question: 'How many seats?' });
  for (let { phase } = mock.interview(); phase.kind !== 'review'; { phase } = mock.interview()) {
    const { stage } = phase;
    const work = { stage, text: `My ${stage}`, numbers: ['40'], design: DESIGN };
    if (phase.kind === 'challenges') mock.send({ kind: 'move', ...moveOf(mock.view().challenge, { says }) });
    if (phase.kind === 'stage')
      mock.send({ kind: 'endStage', work, notes: { api: 'My api', 'data-model': 'My data' } });
    if (phase.kind !== 'feedback') continue;
    const { comparisons, points } = mock.view().stages.feedback;
    feedback[stage] = [...told(comparisons), ...points];
    for (const { rows } of comparisons) mock.send({ kind: 'compare', row: rows[0].id, mark: 'differs' });
    mock.send({ kind: 'goOn' });
  }
  const rows = () => [
    ...mock.view().report.comparisons.flatMap((each) => each.rows),
    ...mock.view().report.otherPoints,
  ];
  const mark = (strong: string, given) =>
    mock.send({ kind: 'compare', row: rows().find((row) => row.strong === strong).id, mark: given });
  const stored = () => ({
    ...summarizeInterview(mock.interview()),
    panel: JSON.parse(JSON.stringify(mock.interview().saved)),
  });
  return { ...mock, feedback, rows, mark, stored, report: () => mock.view().report };
}

const told = (comparisons): string[] =>
  comparisons.map(({ own, rows }) => `${own} | ${rows.map(({ strong }) => strong).join()}`);

describe("the review's comparison", () => {
  it('puts each whole note beside its points, and lists every other point once', async () => {
    const { comparisons, otherPoints } = (await play()).report();
    assert.deepEqual(told(comparisons), [
      'My design | Locks',
      'My api | api 0,api 1',
      'My data | data-model 2,data-model 3',
    ]);
    assert.deepEqual(
      otherPoints.map(({ strong }) => strong),
      ['Asks', 'Counts', 'Pages'],
    );
  });

  it('has only the last point on each note if the essential ones fill it', async () =>
    assert.deepEqual(told((await play({ essential: '1, 2, 3' })).report().comparisons), [
      'My design | Locks',
      'My api | api 1',
      'My data | data-model 3',
      'Bookings: 40 /s\nMy estimates | Counts',
      'My requirements | Asks',
    ]));

  it('shows both notes in a pack whose points name no stage', async () =>
    assert.deepEqual(told((await play({ guide: ['{ area: api-and-data, point: Keys }'] })).report().comparisons), [
      'My design | Locks',
      'My api\n\nMy data | Keys',
    ]));

  it('begins with a job in doubt, and leaves out one that its box settles', async () => {
    const first = async (box) => (await play({ says: { 'keep-writes': box } })).report().comparisons[0];
    const [settled, unusual, missing] = [await first('db'), await first('api'), await first('no box')];
    assert.equal(settled.own, 'My design');
    assert.partialDeepStrictEqual(unusual, { title: 'Which box keeps the writes durably?', look: 'doubt' });
    assert.partialDeepStrictEqual(missing, { own: 'Nothing yet', look: 'flaw' });
  });

  it('has a missed point as its headline, here and in the lists, until the mark is changed', async () => {
    const { mark, report, stored } = await play();
    mark('api 1', 'missed');
    assert.deepEqual(
      [report().summary, headlineOfMock(stored()), report().practice.label],
      ['You missed a point: “api 1”.', 'You missed a point: “api 1”', 'Learn: API design'],
    );
    mark('api 1', 'differs');
    assert.equal(report().summary, 'No flaw found in one job.');
  });

  it('counts only "Mine does that" toward the rubric, and lets a mark be taken back', async () => {
    const { mark, rows, interview } = await play();
    for (const [strong, given] of [
      ['Asks', 'does'],
      ['Counts', 'differs'],
      ['Locks', 'does'],
      ['Locks', null],
    ])
      mark(strong, given);
    assert.deepEqual(interview().state.covered['0/seats'], [0]);
    assert.deepEqual(
      rows().flatMap((row) => (row.mark ? `${row.strong} ${row.mark}` : [])),
      ['Asks does', 'Counts differs'],
    );
  });

  it("shows a tick from the checklist of an earlier version, and doesn't take an empty box for a miss", async () => {
    const { send, rows } = await play();
    send({ kind: 'mark', marks: rows().map((_, index) => index === 0) });
    assert.deepEqual(
      rows().flatMap((row) => (row.mark ? `${row.strong} ${row.mark}` : [])),
      ['Asks does'],
    );
  });

  it("ignores a row that it doesn't have", async () => {
    const { send, interview } = await play();
    const { state } = interview();
    send({ kind: 'compare', row: 'nothing', mark: 'missed' });
    assert.equal(interview().state, state);
  });

  it('comes after each stage of a guided round, but keeps the design for after the challenges', async () => {
    const { feedback, rows } = await play({ mode: 'guided', essential: '1, 3', says: { 'keep-writes': 'api' } });
    assert.deepEqual(feedback, {
      requirements: ['My requirements | Asks'],
      estimates: ['Counts'],
      design: ['My api | api 0,api 1', 'My data | data-model 2,data-model 3'],
      'deep-dives': [
        'Booking service x4 | Store each write in a replicated database before confirming it.',
        'My design | Locks',
      ],
    });
    assert.equal(rows().filter(({ mark }) => mark === 'differs').length, 5);
  });

  it('holds back a point that would answer a challenge in a guided round', async () => {
    const guide = STAGED.with(0, STAGED[0].replace('point:', 'answersChallenge: true, point:'));
    const { feedback } = await play({ mode: 'guided', guide });
    assert.deepEqual([feedback.design[0], feedback['deep-dives'].at(-1)], ['My api | api 1', 'My api | api 0']);
  });

  it('stands under a headline about the key questions if nothing else went wrong', async () =>
    assert.equal((await play({ asks: false })).report().summary, "You didn't ask the key question."));
});

describe('what went wrong in a comparison', () => {
  async function mock(day: number, given, more = {}) {
    const played = await play({ since: day * DAY, ...more });
    if (given) played.mark('Locks', given);
    return played.stored();
  }
  const openAfter = (...past) =>
    collectMistakes({ progress: NO_PROGRESS, past }, []).flatMap(({ wrong = [] }) => wrong);

  it('comes back as a mistake, until the point is made at least two days later', async () => {
    const missed = await mock(0, 'missed');
    for (const later of [
      await mock(1, 'does'),
      await mock(2, undefined),
      { ...(await mock(2, 'does')), title: 'Other' },
    ])
      assert.deepEqual(openAfter(missed, later), ['You missed a point: Locks']);
    assert.deepEqual(openAfter(missed, await mock(2, 'differs')), []);
  });

  it('includes a job that nothing did, until a later mock that is not guided has a box for it', async () => {
    const gap = await mock(0, undefined, { says: { 'keep-writes': 'no box' } });
    const guided = { ...(await mock(2, undefined)), isGuided: true };
    assert.deepEqual(openAfter(gap, guided), ['Nothing keeps the writes durably.']);
    assert.deepEqual(openAfter(gap, await mock(2, undefined)), []);
  });
});
