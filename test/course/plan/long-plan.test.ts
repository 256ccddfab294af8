// @tag slow
/** A senior has enough time for the depth of the built-in course before an Amazon loop. */
import assert from 'node:assert/strict';
import { hasArgument } from '#course/pack/arguments.ts';
import { buildInterviewPlan } from '#course/plan/interview-plan.ts';
import { isHandsOn, isRound, sumTaskMinutes } from '#course/plan/task.ts';
import { findTopic } from '#course/practice/syllabus.ts';
import { withDailyMinutes, withGoal } from '#course/progress/preparation.ts';
import { NO_PROGRESS, recordGrade, withInterview } from '#course/progress/progress.ts';
import { corePack } from '../pack/loaded.ts';
import { DAY, noon } from '../practice/topics.ts';

const ROUNDS = ['design', 'behavioral', 'project', 'coding'];
const ARGUED = [
  'cap',
  'raft',
  'paxos',
  'atomic-commitment',
  'dynamo-to-dynamodb',
  's3-inside',
  'kinesis-inside',
  'lambda-events',
];
const BUILT = ['circuit-breaker', 'saga', 'event-sourcing', 'cqrs'];

describe('a long plan', () => {
  let packs;
  before(async () => void (packs = [await corePack()]));
  const aiming = (minutes: number, rounds = ROUNDS) =>
    withDailyMinutes(withGoal(NO_PROGRESS, { level: 'senior', rounds, company: 'Amazon' }, 1), minutes, 1);
  const planOf = (progress, days: number, from = packs) =>
    buildInterviewPlan({ progress, past: [] }, from, noon, noon + days * DAY);
  const topicsIn = (tasks, wanted: string) =>
    tasks.flatMap(({ kind, topic }) => (kind === wanted ? topic.topicId : []));
  const missing = (wanted, found) => wanted.filter((each) => !found.includes(each));
  const listEarly = (tasks) =>
    tasks.flatMap((task, at) =>
      isHandsOn(task) && topicsIn(tasks.slice(at), 'learn').includes(task.topic.topicId) ? task.topic.topicId : [],
    );

  for (const [days, minutes, rounds] of [
    [50, 60, ROUNDS],
    [35, 90, ROUNDS],
    [20, 150, [...ROUNDS, 'technical', 'troubleshooting']],
    [45, 90, ['design']],
  ])
    describe(`of ${String(days)} days with ${String(minutes)} minutes, for ${String(rounds)}`, () => {
      let tasks;
      before(() => void (tasks = planOf(aiming(minutes, rounds), days).days.flat()));

      it('has the lessons and exercises of the four patterns', () =>
        assert.deepEqual(
          [missing(BUILT, topicsIn(tasks, 'learn')), missing(BUILT, topicsIn(tasks, 'build'))],
          [[], []],
        ));

      it('has the lessons and arguments of CAP, consensus and the four services', () => {
        assert.deepEqual(missing([...ARGUED, 'lambda-inside'], topicsIn(tasks, 'learn')), []);
        const planned = tasks.flatMap(({ isArgument, items }) => (isArgument ? items[0].itemId : []));
        const wanted = ARGUED.flatMap((id) => findTopic(packs, id, 'core').questions.filter(hasArgument));
        assert.notDeepEqual(wanted, []);
        assert.deepEqual(
          missing(
            wanted.map(({ questionId }) => questionId),
            planned,
          ),
          [],
        );
      });

      it('has the rounds, mocks and stories that it would have without them', () => {
        const plain = packs.map((pack) => ({ ...pack, syllabus: pack.syllabus.filter(({ minHours }) => !minHours) }));
        const roundsIn = (all) => all.filter(isRound).map(({ id }) => id);
        assert.deepEqual(missing(roundsIn(planOf(aiming(minutes, rounds), days, plain).path), roundsIn(tasks)), []);
      });

      it('has no simulator or exercise before its lesson', () => assert.deepEqual(listEarly(tasks), []));
    });

  it('keeps eight unfamiliar prompts', () =>
    assert.equal(planOf(aiming(90), 35).path.filter(({ isUnfamiliar }) => isUnfamiliar).length, 8));

  it('visits a topic before its lesson only up to 30 hours, and without its lesson at any length', () => {
    const [short, long] = [15, 16].map((days) => planOf(aiming(120), days).days.flat());
    assert.notDeepEqual(listEarly(short), []);
    assert.deepEqual(listEarly(long), []);
    assert.ok(missing(topicsIn(long, 'break'), topicsIn(long, 'learn')).includes('s3-inside'));
  });

  describe('with an exercise that is longer than a day', () => {
    const dated = withInterview(aiming(60), '2026-02-24', noon - 2);
    const halvesIn = ({ days }) =>
      days.flatMap((tasks, day) =>
        tasks.flatMap((task) => (task.items?.[0].itemId === 'event-store' ? { day, task } : [])),
      );

    it('spreads it over two days, which stay within their time', () => {
      const plan = planOf(dated, 50);
      const [first, second] = halvesIn(plan);
      assert.deepEqual([first.task.minutes, second.task.minutes, second.day - first.day], [30, 30, 1]);
      for (const { day } of [first, second]) assert.ok(sumTaskMinutes(plan.days[day]) <= 60);
    });

    it('ticks its first half when half of its tests first pass', () => {
      const [key] = halvesIn(planOf(dated, 50))[0].task.items;
      const cases = ['a', 'b', 'c', 'd'];
      const passing = (before, count: number, at: number) =>
        recordGrade(
          before,
          key,
          cases,
          cases.slice(0, count).map((id) => ({ id, state: 'passed' })),
          at,
        );
      const ticksOf = (progress) =>
        planOf(progress, 50).path.flatMap(({ items, doneAt }) => (items?.[0].itemId === key.itemId ? [doneAt] : []));
      const halfway = passing(passing(dated, 2, noon), 3, noon + 1);
      assert.deepEqual([passing(dated, 1, noon), halfway, passing(halfway, 4, noon + 2)].map(ticksOf), [
        [undefined, undefined],
        [noon, undefined],
        [noon, noon + 2],
      ]);
    });
  });
});
