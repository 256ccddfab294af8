import assert from 'node:assert/strict';
import { buildInterviewPlan } from '#course/plan/interview-plan.ts';
import { buildPlan } from '#course/plan/plan.ts';
import { listSessions } from '#course/plan/sessions.ts';
import { withDailyMinutes } from '#course/progress/preparation.ts';
import { NO_PROGRESS } from '#course/progress/progress.ts';
import { expectText } from '#harness/expected.ts';
import { DAY, noon } from '../practice/topics.ts';
import { daysAgo, GOAL, PACKS, PAST, setUp, WORK } from './two-packs.ts';

const planOf = (progress = setUp(), days = 30) =>
  buildInterviewPlan({ progress, past: PAST, ...WORK }, PACKS, noon, noon + days * DAY);

/** Every member of a task. A part of the course stands for itself by its name. */
function describeTask({ id, topic, module, scenario, drill, principle, experiment, items, doneAt, ...rest }) {
  const members = {
    ...rest,
    topic: topic?.title,
    module: module?.title,
    scenario: scenario && `${scenario.topic.packId}/${scenario.question.questionId}`,
    drill: drill?.problem,
    principle: principle?.id,
    experiment: experiment?.simulator,
    items: items?.map(({ itemId }) => itemId).join('+'),
    daysAgo: doneAt && (noon - doneAt) / DAY,
  };
  const present = Object.entries(members).filter(([, value]) => value !== undefined && value !== false);
  return `  ${id}: ${present.map(([name, value]) => `${name} ${value}`).join(', ')}`;
}

function* describePlan({ days, themes, path, leftOut, position, minutesPerDay }) {
  yield `${position.unit} ${position.current} of ${position.total}, ${minutesPerDay} minutes a day`;
  yield* ['Done before', ...path.filter(({ doneAt }) => doneAt).map(describeTask)];
  for (const [index, tasks] of days.entries())
    yield* [`Day ${index + 1} ${themes[index]?.join(' | ') ?? ''}`, ...tasks.map(describeTask)];
  yield* ['Left out', ...leftOut.map(({ id }) => `  ${id}`)];
}

describe('a plan with two packs', () => {
  const ofKind = (kind: string, { path } = planOf()) => path.filter((task) => task.kind === kind);

  it('keeps every member of its tasks, with a date', () =>
    expectText(new URL('./two-packs-dated.txt', import.meta.url), describePlan(planOf(setUp(), 14))));

  it('keeps every member of its tasks, without a date', () => {
    const learner = { progress: withDailyMinutes(NO_PROGRESS, 150, noon), past: PAST, ...WORK };
    return expectText(
      new URL('./two-packs-undated.txt', import.meta.url),
      describePlan(buildPlan(learner, PACKS, noon)),
    );
  });

  it("takes a topic's hands-on task from the topic's own pack", () =>
    assert.deepEqual(
      ofKind('break').flatMap(({ experiment }) => experiment?.simulator ?? []),
      ['core-broker', 'other-broker'],
    ));

  it('ticks the stories in the order in which they were finished, and asks for the principles that they leave', () =>
    assert.deepEqual(
      ofKind('story')
        .slice(0, 4)
        .map(({ title, principle, doneAt }) => [title ?? principle.id, doneAt]),
      [
        ['Story 8', daysAgo(4)],
        ['Story 7', daysAgo(3)],
        ['core/frugality', undefined],
        ['core/trust', undefined],
      ],
    ));

  it('dates the project and each kind of round by the first one that counts', () => {
    const { path } = planOf();
    const ids = ['project', 'project-round', 'mock/technical', 'behavioral/0', 'behavioral/1'];
    assert.deepEqual(
      ids.map((id) => path.find((task) => task.id === id).doneAt),
      [6, 10, 12, 14, 13].map(daysAgo),
    );
  });

  it("names a finished mock's scenario in its own pack, and asks for no scenario twice", () =>
    assert.deepEqual(
      ofKind('mock').flatMap(({ scenario }) =>
        scenario ? `${scenario.topic.packId}/${scenario.question.questionId}` : [],
      ),
      ['other/d0', 'core/d1', 'core/d0', 'core/d2', 'other/d1', 'other/d2'],
    ));

  it('has an evening only if the goal meets each of its conditions', () => {
    const kinds = ['mock', 'technical-round', 'coding-round', 'behavioral-round', 'project-round', 'story', 'project'];
    const series = Object.fromEntries(kinds.map((kind) => [kind, []]));
    const eveningsFor = (goal) =>
      listSessions(NO_PROGRESS, { ...GOAL, ...goal }, PACKS, series, 10)
        .filter(({ priority }) => [10, 20, 30].includes(priority))
        .map(({ theme }) => theme);
    const inBoth = (...themes) => ['core', 'other'].flatMap((pack) => themes.map((theme) => `${pack} ${theme}`));
    assert.deepEqual(eveningsFor({}), inBoth('queues', 'caches', 'rounds'));
    assert.deepEqual(eveningsFor({ level: 'mid', rounds: ['technical'], company: '' }), inBoth('queues', 'caches'));
    assert.deepEqual(eveningsFor({ company: 'Initech' }), inBoth('caches'));
    for (const goal of [{ level: 'principal' }, { rounds: ['project'] }, { rounds: ['design', 'coding'] }])
      assert.deepEqual(eveningsFor(goal), inBoth('caches', 'rounds'), JSON.stringify(goal));
  });
});
