import assert from 'node:assert/strict';
import { PROJECTS, STORIES } from '../../../src/course/experience/work.ts';
import { withGoal } from '../../../src/course/progress/preparation.ts';
import { buildInterviewPlan } from '../../../src/course/plan/interview-plan.ts';
import { NO_PROGRESS } from '../../../src/course/progress/progress.ts';
import { PROJECT, STORY } from '../experience/invented.ts';
import { DAY, noon, topic } from '../practice/topics.ts';

const pack = {
  modules: [{ topics: [topic('designs', 0, 3)] }],
  interview: {
    check: [],
    topics: [],
    behavioral: { company: 'Acme', principles: [...'abcdefgh'].map((id) => ({ id })) },
  },
};

const stored = (shelf, count, texts, changedAt = noon - DAY) =>
  Object.fromEntries(
    Array.from({ length: count }, (_, at) => [shelf.keyOf(at), JSON.stringify({ at, changedAt, texts })]),
  );

/** For each day, the tasks about the learner's own work. */
function plan(rounds, { company = '', written = {}, days = 30 } = {}) {
  const progress = withGoal(NO_PROGRESS, { level: 'senior', rounds: ['design', ...rounds], company }, noon);
  return buildInterviewPlan({ progress, past: [], written }, [pack], noon, noon + days * DAY).days.map((tasks) =>
    tasks.flatMap(({ kind, doneAt }) =>
      doneAt === undefined && /^(stories|behavioral|project.*|brief)$/.test(kind) ? kind : [],
    ),
  );
}

describe("the plan for rounds about the learner's own work", () => {
  it('is empty unless there are such rounds', () => assert.deepEqual(plan([]).flat(), []));

  it('has eight stories, each written before it is told', () =>
    assert.equal(
      plan(['behavioral', 'project']).flat().join(' '),
      'stories project stories behavioral stories stories behavioral behavioral behavioral project-rehearsal',
    ));

  it('follows from the company, whose last mock and dress rehearsal take the place of two rounds', () =>
    assert.equal(
      plan([], { company: 'Acme' }).flat().join(' '),
      'stories stories behavioral stories stories behavioral',
    ));

  it('leaves out what is done', () => {
    const written = { ...stored(STORIES, 6, STORY), ...stored(PROJECTS, 1, PROJECT) };
    assert.deepEqual(
      plan(['behavioral', 'project'], { written })
        .flat()
        .filter((kind) => kind !== 'behavioral'),
      ['stories', 'project-rehearsal'],
    );
  });

  it("asks for no more today once today's stories are written", () => {
    const todayAfter = (count) => plan(['behavioral'], { written: stored(STORIES, count, STORY, noon) })[0];
    assert.deepEqual(todayAfter(1), ['stories']);
    assert.deepEqual(todayAfter(2), []);
  });

  it('has the brief on the morning of the interview', () =>
    assert.deepEqual(plan(['project'], { written: stored(PROJECTS, 1, PROJECT), days: 0 }), [['brief']]));
});
