import assert from 'node:assert/strict';
import { listCountedMocks, planMocks } from '#course/plan/mocks.ts';
import { NO_PROGRESS, questionKey, recordAnswer } from '#course/progress/progress.ts';
import { DAY, noon } from '../practice/topics.ts';
import { daysAgo, design, PACKS, round } from './two-packs.ts';

const GOAL = { level: 'senior', rounds: ['design'], company: '' };

/** The interview is tomorrow. */
const plan = (past = [], goal = {}, preparation = {}) =>
  planMocks({ progress: NO_PROGRESS, past }, { goal: { ...GOAL, ...goal }, ...preparation }, PACKS, noon, noon + DAY);
const timesOf = (tasks) => tasks.flatMap(({ doneAt }) => doneAt ?? []);

describe("a plan's mocks", () => {
  it('are twelve, or as many as the learner has taken', () =>
    assert.deepEqual(
      [0, 13].map(
        (length) =>
          plan(
            Array.from({ length }, (_, index) => round(20 - index, 'technical')),
            { rounds: ['technical'] },
          ).regular.length,
      ),
      [12, 13],
    ));

  it('count those since three weeks before the date was set', () => {
    const past = [design(23, 'core', 'd0'), design(22, 'core', 'd1'), design(21, 'core', 'd3')];
    assert.deepEqual(timesOf(plan(past).regular), [21].map(daysAgo));
    assert.deepEqual(timesOf(plan(past, {}, { dateSetAt: daysAgo(1) }).regular), [22, 21].map(daysAgo));
  });

  it('take the first one of the last two days as the dress rehearsal', () => {
    const { regular, rehearsalAfter } = plan([2, 1, 0].map((days) => design(days, 'core', `d${days}`)));
    const { id, doneAt, isRehearsal, scenario } = rehearsalAfter([]);
    assert.deepEqual(timesOf(regular), [2, 0].map(daysAgo));
    assert.deepEqual([id, doneAt, isRehearsal, scenario.question.questionId], ['rehearsal', daysAgo(1), true, 'd1']);
  });

  it("need the company's format for that, if its rounds open with stories", () => {
    const { regular, rehearsalAfter } = plan([design(1, 'core', 'd0'), design(0, 'core', 'd1', { isFull: true })], {
      company: 'Acme',
    });
    assert.deepEqual(
      [regular[0], rehearsalAfter([])].map(({ doneAt, company, minutes }) => [doneAt, company, minutes]),
      [
        [daysAgo(1), undefined, 55],
        [noon, 'Acme', 65],
      ],
    );
  });

  it('open with stories from the third on, if a day has time for that', () => {
    const companies = (minutesPerDay?: number) =>
      plan([], { company: 'Acme' }, { minutesPerDay })
        .regular.slice(1, 3)
        .map(({ company }) => company);
    assert.deepEqual([64, 65, undefined].map(companies), [
      [undefined, undefined],
      [undefined, 'Acme'],
      [undefined, 'Acme'],
    ]);
  });

  it('give the dress rehearsal the scenario after those of the open mocks in the plan', () => {
    const { regular, rehearsalAfter } = plan([design(5, 'core', 'd0')]);
    assert.deepEqual(
      [0, 1, 3].map((count) => rehearsalAfter(regular.slice(0, count)).scenario),
      [1, 1, 3].map((index) => regular[index].scenario),
    );
    assert.notEqual(regular[1].scenario, regular[3].scenario);
  });

  it('are technical without a design round, and have one technical round beside it', () => {
    const past = [round(30, 'technical'), round(5, 'technical'), round(4, 'technical')];
    const [alone, beside, without] = [['technical'], ['design', 'technical'], ['design']].map((rounds) =>
      plan(past, { rounds, company: 'Acme' }),
    );
    const { round: kind, scenario, company } = alone.regular[2];
    assert.deepEqual(
      [kind, scenario, company, alone.technical, without.technical],
      ['technical', undefined, undefined, [], []],
    );
    assert.deepEqual([timesOf(alone.regular), timesOf(beside.technical)], [[5, 4].map(daysAgo), [daysAgo(5)]]);
  });
});

describe('the mocks that count', () => {
  it('include an answered scenario unless a stored round explains it, and come in order', () => {
    const [designs] = PACKS[0].modules[1].topics.slice(-1);
    const progress = [0, 1, 2].reduce(
      (before, index) => recordAnswer(before, questionKey(designs, designs.questions[index]), true, daysAgo(9)),
      NO_PROGRESS,
    );
    const past = [design(8, 'core', 'd0'), design(7, 'core', 'd1', { isGuided: true })];
    assert.deepEqual(
      listCountedMocks({ progress, past }, PACKS, 'design').map(({ at, scenario, followsStories }) => [
        at,
        scenario.question.questionId,
        followsStories,
      ]),
      [
        [daysAgo(9), 'd2', false],
        [daysAgo(8), 'd0', false],
      ],
    );
    assert.deepEqual(listCountedMocks({ progress, past }, PACKS, 'technical'), []);
  });
});
