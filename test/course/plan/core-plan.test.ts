/** A senior prepares for Amazon with the built-in course. */
import assert from 'node:assert/strict';
import { buildCoursePlan } from '../../../src/course/plan/course-plan.ts';
import { buildInterviewPlan } from '../../../src/course/plan/interview-plan.ts';
import { isRound, isStudy, sumTaskMinutes } from '../../../src/course/plan/task.ts';
import { withDailyMinutes, withGoal, withRoundEnded } from '../../../src/course/progress/preparation.ts';
import { plannedMocks } from '../../../src/course/practice/planned-mocks.ts';
import { openCheck, topicsOf } from '../../../src/course/practice/syllabus.ts';
import {
  lessonKey,
  recordAnswer,
  recordGrade,
  NO_PROGRESS,
  questionKey,
  setItemDone,
} from '../../../src/course/progress/progress.ts';
import { corePack } from '../pack/loaded.ts';
import { DAY, mockWith, noon } from '../practice/topics.ts';

describe('the plan before an Amazon loop', () => {
  const goal = { level: 'senior', rounds: ['design', 'behavioral', 'project'], company: 'Amazon' };
  const start = withDailyMinutes(withGoal(NO_PROGRESS, goal, 1), 60, 1);
  let packs;
  before(async () => void (packs = [await corePack()]));
  const planOf = (progress = start, past = [], days = 21, now = noon) =>
    buildInterviewPlan({ progress, past }, packs, now, noon + days * DAY);
  const tasksOf = (...given) => planOf(...given).days.flat();
  const topicsIn = (tasks, wanted) => tasks.flatMap(({ kind, topic }) => (kind === wanted ? topic.topicId : []));
  const missing = (wanted, found) => wanted.filter((each) => !found.includes(each));
  const checked = (isRight) =>
    openCheck(start, packs).reduce(
      (progress, { topic, question }) => recordAnswer(progress, questionKey(topic, question), isRight, noon - DAY),
      start,
    );

  it('lays out no more days for an interview in ten years than for one in two', () => {
    const [near, far] = [730, 3650].map((days) => planOf(start, [], days));
    assert.equal(far.days.length, near.days.length);
    assert.deepEqual([far.position.total, far.leftOut], [3650, []]);
  });

  it('has four mocks in three weeks, and the first two after their lessons', () => {
    const tasks = tasksOf();
    const mocks = tasks.filter(({ kind }) => kind === 'mock');
    assert.equal(mocks.length, 4);
    for (const [index, mock] of mocks.slice(0, 2).entries()) {
      const { scenario, needs } = plannedMocks(start, packs, [])[index];
      assert.equal(mock.scenario.question, scenario.question);
      const later = topicsIn(tasks.slice(tasks.indexOf(mock)), 'learn');
      assert.deepEqual(
        needs.filter(({ topicId }) => later.includes(topicId)),
        [],
        `after mock ${index + 1}`,
      );
    }
    assert.deepEqual(
      missing(['data-modeling', 'idempotency', 'replication', 'caching', 'messaging'], topicsIn(tasks, 'learn')),
      [],
    );
  });

  it("fills about five sixths of the candidate's time, and only a mock's day runs over", () => {
    const { days } = planOf();
    assert.equal(Math.round((sumTaskMinutes(days.flat()) / (21 * 60)) * 12), 10);
    assert.deepEqual(
      days.filter((tasks) => sumTaskMinutes(tasks) > 60 && tasks.length > 1),
      [],
    );
  });

  it('has Find the Race and an example interview before the first mock, even in five hours', () => {
    for (const days of [5, 10, 21]) {
      const tasks = tasksOf(start, [], days);
      const before = tasks
        .slice(
          0,
          tasks.findIndex(({ kind }) => kind === 'mock'),
        )
        .map(({ id }) => id);
      const warmUp = ['core/isolation/question/last-seat-in-a-transaction', 'core/example-interviews/lesson/lesson'];
      assert.deepEqual(missing(warmUp, before), [], `${days} days`);
    }
  });

  it('breaks CAP, Raft, the breaker, sagas and the four services in twenty hours, unless misses need the time', () => {
    const wanted = [
      'cap',
      'raft',
      'circuit-breaker',
      'saga',
      'dynamo-to-dynamodb',
      's3-inside',
      'lambda-inside',
      'kinesis-inside',
    ];
    for (const progress of [start, checked(true)])
      assert.deepEqual(missing(wanted, topicsIn(tasksOf(progress, [], 20), 'break')), []);
  });

  it('removes no lesson for a right answer in the Quick Check', () =>
    assert.deepEqual(missing(topicsIn(tasksOf(), 'learn'), topicsIn(tasksOf(checked(true)), 'learn')), []));

  it('asks every question to learn first in four weeks, even without its lesson', () => {
    const tasks = tasksOf(start, [], 28);
    const first = topicsOf(packs).flatMap(({ questions }) => questions.filter(({ learnFirst }) => learnFirst));
    assert.ok(first.length > 0, 'No question is marked to be learned first.');
    const asked = tasks.flatMap(({ kind, title }) => (kind === 'say' ? title : []));
    assert.deepEqual(
      missing(
        first.map(({ title }) => title),
        asked,
      ),
      [],
    );
    assert.notDeepEqual(missing(topicsIn(tasks, 'say'), topicsIn(tasks, 'learn')), []);
  });

  it('has the Amazon assessment after that module, and rehearses the project', () => {
    const tasks = tasksOf(withDailyMinutes(start, 90, 2));
    const index = tasks.findIndex(({ kind }) => kind === 'assessment');
    const { module } = tasks[index];
    assert.equal(module.moduleId, 'amazon');
    assert.deepEqual(
      tasks
        .slice(index)
        .flatMap(({ id, topic, kind }) =>
          /^(learn|break|watch)$/.test(kind) && module.topics.includes(topic) ? id : [],
        ),
      [],
    );
    assert.match(tasks.map(({ kind }) => kind).join(' '), / project .* project-rehearsal /);
  });

  it('covers every module in sixty hours, with the exercises of the four patterns and the assessments', () => {
    const tasks = tasksOf(withDailyMinutes(start, 120, 2), [], 30);
    const required = topicsOf(packs).filter(({ optional }) => !optional);
    assert.deepEqual(
      missing(
        required.map(({ topicId }) => topicId),
        topicsIn(tasks, 'learn'),
      ),
      [],
    );
    assert.deepEqual(missing(['circuit-breaker', 'saga', 'event-sourcing', 'cqrs'], topicsIn(tasks, 'build')), []);
    assert.equal(tasks.filter(({ kind }) => kind === 'assessment').length, 5);
  });

  it('has a coding round only if the loop does, from ten hours on, and two beside four mocks in 21', () => {
    const coding = withGoal(start, { ...goal, rounds: [...goal.rounds, 'coding'] }, 2);
    const count = (progress, days) => tasksOf(progress, [], days).filter(({ kind }) => kind === 'coding').length;
    assert.equal(count(start, 21), 0);
    assert.equal(count(coding, 10), 1);
    assert.equal(count(coding, 21), 2);
    assert.equal(tasksOf(coding).filter(({ kind }) => kind === 'mock').length, 4);
  });

  it('counts an unsolved coding round only once the learner has run its tests and ended it', () => {
    const coding = withGoal(start, { ...goal, rounds: ['coding'] }, 2);
    const roundIn = (progress) => planOf(progress).path.find(({ kind }) => kind === 'coding');
    const [key] = roundIn(coding).items;
    const tried = recordGrade(coding, key, ['a'], [{ id: 'a', state: 'failed' }], noon - 2 * DAY);
    assert.equal(roundIn(tried).doneAt, undefined, 'abandoned');
    assert.equal(roundIn(withRoundEnded(coding, key, noon)).doneAt, undefined, 'ended without a test run');
    assert.equal(roundIn(withRoundEnded(tried, key, noon)).doneAt, noon);
  });

  it('counts a mock on any scenario as its next one, and keeps the lessons before it', () => {
    const recommended = plannedMocks(start, packs, []);
    for (const { scenario } of [recommended[0], recommended[7]]) {
      const { packId, topicId } = scenario.topic;
      const questions = [{ packId, topicId, questionId: scenario.question.questionId }];
      const { path, days } = planOf(start, [{ at: noon - DAY, kind: 'design', panel: { set: { questions } } }]);
      const mocks = path.filter(({ kind }) => kind === 'mock');
      assert.deepEqual([mocks.length, mocks.filter(({ doneAt }) => doneAt).length], [4, 1]);
      assert.equal(new Set(mocks.map((mock) => mock.scenario.question)).size, 4);
      const needed = recommended[0].needs.map((topic) => topic.topicId);
      assert.deepEqual(missing(needed, topicsIn(days.flat(), 'learn')), []);
    }
  });

  it('assigns solutions to read, but none of a scenario that it has a mock on', () => {
    const tasks = tasksOf(withGoal(start, { ...goal, company: '' }, 2), [], 60);
    const scenariosOf = (wanted) =>
      tasks.flatMap(({ kind, scenario }) => (kind === wanted ? scenario.question.questionId : []));
    const [read, mocked] = [scenariosOf('solution'), scenariosOf('mock')];
    assert.ok(read.includes('url-shortener') && mocked.includes('ticket-booking'));
    assert.deepEqual(missing(read, mocked), read);
  });

  it('leaves no more than a week without a mock after early ones', () => {
    const early = plannedMocks(start, packs, []).map(({ scenario: { topic, question } }) => ({
      at: noon - DAY,
      kind: 'design',
      panel: { set: { questions: [{ packId: 'core', topicId: topic.topicId, questionId: question.questionId }] } },
    }));
    for (const count of [1, 2, 3]) {
      const days = planOf(start, early.slice(0, count)).days.flatMap((tasks, day) =>
        tasks.some(({ kind }) => kind === 'mock') ? day : [],
      );
      const waits = days.map((day, index) => day - (days[index - 1] ?? -1));
      assert.ok(Math.max(...waits) <= 7, `After ${count}, the mocks are ${waits.join(', ')} days apart.`);
    }
  });

  it("doesn't tick a dress rehearsal with stories for a plain mock", () => {
    const plain = { at: noon, kind: 'design', panel: { set: { questions: [] } } };
    assert.equal(tasksOf(start, [plain], 2).find(({ isRehearsal }) => isRehearsal).doneAt, undefined);
  });

  it("brings in the lesson for a miss in the Quick Check, and leaves today's tasks alone", () => {
    const progress = openCheck(start, packs).reduce(
      (before, { topic, question }) =>
        recordAnswer(before, questionKey(topic, question), topic.topicId !== 'quorums', noon),
      start,
    );
    const idsOf = (tasks) => tasks.map(({ id }) => id);
    for (const days of [14, 21]) {
      const before = planOf(start, [], days).days;
      const after = buildInterviewPlan({ progress, past: [] }, packs, noon, noon + days * DAY, idsOf(before[0])).days;
      const hasQuorums = (each) => topicsIn(each.flat(), 'learn').includes('quorums');
      assert.deepEqual([before, after].map(hasQuorums), [false, true]);
      assert.deepEqual(idsOf(after[0]), idsOf(before[0]));
    }
  });

  it('has the lessons of all related misses in the Quick Check', () => {
    const weak = ['cap', 'consistency-models', 'replication', 'quorums'];
    const progress = openCheck(start, packs).reduce(
      (before, { topic, question }) =>
        recordAnswer(before, questionKey(topic, question), !weak.includes(topic.topicId), noon - DAY),
      start,
    );
    assert.deepEqual(missing(weak, topicsIn(tasksOf(progress), 'learn')), []);
  });

  it('keeps its rounds and stories, however much the Quick Check has missed', () => {
    const roundsIn = (tasks) => tasks.flatMap((task) => (isRound(task) || task.kind === 'stories' ? task.id : []));
    for (const days of [5, 7, 10, 14, 21]) {
      const [right, wrong] = [true, false].map((isRight) => roundsIn(tasksOf(checked(isRight), [], days)));
      assert.deepEqual(missing(right, wrong), [], `${days} days`);
    }
  });

  it("drops the lessons that were answered right before those that weren't", () => {
    const asked = openCheck(start, packs);
    for (const parity of [0, 1]) {
      const [wrong, right] = [parity, 1 - parity].map((rest) => asked.filter((_, index) => index % 2 === rest));
      const progress = asked.reduce(
        (before, each) =>
          recordAnswer(before, questionKey(each.topic, each.question), right.includes(each), noon - DAY),
        start,
      );
      const lessons = topicsIn(tasksOf(progress), 'learn');
      const places = (some) => some.map(({ topic }) => [...lessons, topic.topicId].indexOf(topic.topicId));
      assert.ok(Math.max(...places(wrong)) < Math.min(...places(right)), lessons.join(', '));
    }
  });

  it("doesn't put off one weakness's lesson when a bigger one appears", () => {
    const past = [mockWith([{ topic: 'retries' }, { id: 'a', topic: 'kafka' }, { id: 'b', topic: 'kafka' }])];
    assert.deepEqual(topicsIn(tasksOf(start, past), 'learn').slice(0, 2), ['kafka', 'retries']);
  });

  it('has no new topic in the last two days', () => {
    for (const progress of [start, checked(true), checked(false)])
      assert.deepEqual(planOf(progress).days.slice(-2).flat().filter(isStudy), []);
  });

  it('teaches partitioning before the first mock, and operations in thirty hours', () => {
    const tasks = tasksOf(withDailyMinutes(withGoal(start, { ...goal, rounds: [...goal.rounds, 'coding'] }, 2), 90, 2));
    const first = tasks.findIndex(({ kind }) => kind === 'mock');
    assert.deepEqual(missing(['partitioning'], topicsIn(tasks.slice(0, first), 'learn')), []);
    assert.deepEqual(missing(['what-users-suffer', 'aws-resilience'], topicsIn(tasks, 'learn')), []);
  });

  describe('in twenty days, with coding rounds', () => {
    let tasks;
    before(() => (tasks = tasksOf(withGoal(start, { ...goal, rounds: [...goal.rounds, 'coding'] }, 2), [], 20)));

    it('has hot keys, quorums and consistency', () => {
      const staples = [
        'Hot key',
        'Hot keys and hot partitions',
        'Quorums: R + W > N',
        'Strong or eventual consistency?',
      ];
      assert.deepEqual(
        missing(
          staples,
          tasks.map(({ title, drill }) => title ?? drill?.problem),
        ),
        [],
      );
    });

    it('has no lesson after the coding round or the drill that it teaches', () => {
      for (const [index, { id, kind, items, drill }] of tasks.entries()) {
        const topicId = kind === 'coding' ? items[0].topicId : drill?.lesson;
        assert.ok(!topicsIn(tasks.slice(index), 'learn').includes(topicId), id);
      }
    });
  });

  it("keeps its mocks and the first one's first lessons when every lesson grows by a tenth", () => {
    const longer = (topic) => ({ ...topic, lessonWords: 1.1 * (topic.lessonWords ?? 0) });
    const grown = packs.map((pack) => ({
      ...pack,
      modules: pack.modules.map((module) => ({ ...module, topics: module.topics.map(longer) })),
    }));
    for (const [days, mocks] of [
      [10, 2],
      [21, 4],
    ]) {
      const tasks = buildInterviewPlan({ progress: start, past: [] }, grown, noon, noon + days * DAY).days.flat();
      const wanted = plannedMocks(start, packs, [])[0]
        .needs.slice(0, 3)
        .map(({ topicId }) => topicId);
      const count = tasks.filter(({ kind }) => kind === 'mock').length;
      assert.equal(count, mocks, `A plan of ${days} days has to have ${mocks} mocks, but has ${count}.`);
      const lacking = missing(wanted, topicsIn(tasks, 'learn'));
      assert.deepEqual(lacking, [], `A plan of ${days} days lacks lessons that its mocks need: ${lacking.join(', ')}.`);
    }
  });

  it('gives a longer lesson, and one with more scenes, more time', () => {
    const minutes = (id) => tasksOf().find(({ kind, topic }) => kind === 'learn' && topic.topicId === id).minutes;
    assert.ok(minutes('caching') > minutes('api-design') && minutes('api-design') > minutes('design-scenarios'));
  });

  it('takes one module a week without a date, given the time', () => {
    const { days, position } = buildCoursePlan(
      { progress: withDailyMinutes(NO_PROGRESS, 150, noon), past: [] },
      packs,
      noon,
    );
    const { modules } = packs[0];
    const daysOf = ({ topics }) => days.filter((day) => day.some(({ topic }) => topics.includes(topic))).length;
    assert.equal(position.total, 5);
    for (const module of modules) assert.ok(daysOf(module) <= 7, module.title);
  });

  it("has a bad mock's lesson first on the next day, and its questions once that is read", () => {
    const bad = mockWith([{ topic: 'kafka' }]);
    const read = setItemDone(start, lessonKey({ packId: 'core', topicId: 'kafka' }), true, noon);
    const first = (progress) => planOf(progress, [bad], 21, noon + DAY).days[0].find(({ topic }) => topic);
    assert.deepEqual(
      [start, read].map(first).map(({ kind, topic }) => `${kind} ${topic.topicId}`),
      ['learn kafka', 'revisit kafka'],
    );
  });
});
