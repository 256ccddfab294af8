// @tag slow
/** A senior prepares for Amazon with the built-in course. */
import assert from 'node:assert/strict';
import { buildCoursePlan } from '#course/plan/course-plan.ts';
import { buildInterviewPlan } from '#course/plan/interview-plan.ts';
import { isDesignPractice, listSkipKeys, sumTaskMinutes, withWanted } from '#course/plan/task.ts';
import { withDailyMinutes, withGoal, withProjectRehearsed, withRoundEnded } from '#course/progress/preparation.ts';
import { plannedMocks } from '#course/practice/planned-mocks.ts';
import { openCheck, topicsOf } from '#course/practice/syllabus.ts';
import { recordSolutionRead } from '#course/progress/open-answers.ts';
import { recordSkips, undoSkips } from '#course/progress/path.ts';
import { recordAnswer, recordGrade, NO_PROGRESS, questionKey, withInterview } from '#course/progress/progress.ts';
import { corePack } from '../pack/loaded.ts';
import { DAY, mockWith, noon } from '../practice/topics.ts';

describe('the plan before an Amazon loop', () => {
  const goal = { level: 'senior', rounds: ['design', 'behavioral', 'project', 'coding'], company: 'Amazon' };
  const start = withDailyMinutes(withGoal(NO_PROGRESS, goal, 1), 60, 1);
  let packs;
  before(async () => void (packs = [await corePack()]));
  const planOf = (progress = start, past = [], days = 21) =>
    buildInterviewPlan({ progress, past }, packs, noon, noon + days * DAY);
  const tasksOf = (...given) => planOf(...given).days.flat();
  const ofKind = (tasks, wanted) => tasks.filter(({ kind }) => kind === wanted);
  const topicsIn = (tasks, kind) => ofKind(tasks, kind).map(({ topic }) => topic.topicId);
  const missing = (wanted, found) => wanted.filter((each) => !found.includes(each));

  for (const length of [5, 10, 21, 30])
    describe(`with an hour a day for ${length} days`, () => {
      let days;
      let themes;
      before(() => ({ days, themes } = planOf(start, [], length)));
      const firstDayOf = (kind) => 1 + days.findIndex((tasks) => ofKind(tasks, kind).length > 0);

      it('has a design on day 1, and a mock on day 4', () =>
        assert.deepEqual([firstDayOf('solution'), firstDayOf('mock')], [1, 4]));

      it('has a design on most of the evenings without a mock, before the last one', () => {
        const others = days.slice(0, -1).filter((tasks) => ofKind(tasks, 'mock').length === 0);
        const { length: count } = others.filter((tasks) => tasks.some(isDesignPractice));
        assert.ok(count > others.length / 2, `only ${count} of ${others.length}`);
      });

      it('has one theme on each evening before the dress rehearsal, and no theme twice', () => {
        assert.deepEqual(new Set(themes.slice(0, -2).map((each) => each.length)), new Set([1]));
        assert.equal(new Set(themes.flat()).size, length - 2);
      });

      it('runs over only for the dress rehearsal', () =>
        assert.deepEqual(
          days
            .filter((tasks) => sumTaskMinutes(tasks) > 60)
            .flatMap((tasks) => tasks.filter(({ isRehearsal }) => !isRehearsal)),
          [],
        ));

      it("has no coding round in the week after its topic's lesson", () => {
        for (const [day, tasks] of days.entries())
          for (const { items } of ofKind(tasks, 'coding'))
            assert.ok(!topicsIn(days.slice(Math.max(0, day - 6), day + 1).flat(), 'learn').includes(items[0].topicId));
      });

      it('has stories, the project and the dress rehearsal', () => {
        assert.ok(ofKind(days.flat(), 'story').length >= 4 && firstDayOf('project') > 0);
        assert.deepEqual([days.at(-2).at(-1).id, ofKind(days.at(-1), 'project-rehearsal').length], ['rehearsal', 1]);
      });

      it("asks nothing for beginners, and nothing that the evening's lesson has answered", () => {
        for (const tasks of days)
          for (const { topic, items } of ofKind(tasks, 'say')) {
            const [{ itemId }] = items;
            assert.notEqual(topic.questions.find((each) => each.questionId === itemId).difficulty, 'beginner', itemId);
            assert.ok(!ofKind(tasks, 'learn').some((lesson) => lesson.topic.lessonAnswers?.includes(itemId)), itemId);
          }
      });

      it('gives no mock away by a solution or a drill before it', () => {
        const all = days.flat();
        for (const mock of ofKind(all, 'mock')) {
          const seen = all
            .slice(0, all.indexOf(mock))
            .map(({ drill, scenario }) => (drill ?? scenario?.question)?.questionId);
          assert.ok(!seen.includes(mock.scenario.question.questionId), mock.scenario.question.questionId);
        }
      });
    });

  const LOOPS = [
    goal,
    { ...goal, company: '', level: 'mid' },
    { level: 'principal', rounds: ['design', 'technical', 'troubleshooting'], company: '' },
  ];
  for (const minutes of [30, 60, 90, 150])
    describe(`with ${minutes} minutes a day`, () => {
      const plans = () =>
        LOOPS.flatMap((loop) =>
          [5, 10, 21, 45].map((days) => tasksOf(withDailyMinutes(withGoal(start, loop, 2), minutes, 2), [], days)),
        );

      it('begins with a drill', () =>
        assert.deepEqual(new Set(plans().map(([first]) => first.kind)), new Set(['drill'])));

      it('has no quiz and no spoken question before its lesson', () => {
        const early = plans().flatMap((tasks) =>
          tasks.filter(
            ({ kind, topic }, index) =>
              ['quiz', 'say'].includes(kind) &&
              topic.lesson !== null &&
              !topicsIn(tasks.slice(0, index), 'learn').includes(topic.topicId),
          ),
        );
        assert.deepEqual(
          early.map(({ id }) => id),
          [],
        );
      });
    });

  it('drops at most two tasks for one of up to five minutes that is put back', () => {
    const dated = withInterview(start, '2026-01-26', noon - 2);
    for (const lostDays of [1, 2, 4]) {
      const droppedAfter = (progress) =>
        buildInterviewPlan({ progress, past: [] }, packs, noon + lostDays * DAY, noon + 21 * DAY).dropped;
      const before = droppedAfter(dated);
      const short = before.filter(({ minutes, kind }) => minutes <= 5 && kind !== 'say');
      assert.notDeepEqual(short, []);
      for (const task of short) {
        const after = droppedAfter(withWanted(dated, [task], noon)).map(({ id }) => id);
        const pushedOut = missing(
          after,
          before.map(({ id }) => id),
        );
        assert.ok(!after.includes(task.id) && pushedOut.length <= 2, `${task.id} pushes out ${pushedOut.join(', ')}`);
      }
    }
  });

  it('has every round in three weeks, with eight stories and solutions from Amazon', () => {
    const tasks = tasksOf();
    const counts = ['story', 'project', 'behavioral', 'coding', 'mock'].map((kind) => ofKind(tasks, kind).length);
    assert.deepEqual(counts, [8, 1, 2, 2, 4]);
    const solutions = ofKind(tasks, 'solution').map(({ scenario }) => scenario.topic.topicId);
    assert.ok(solutions.length >= 6 && solutions.filter((id) => id === 'amazon-designs').length >= 2, solutions.join());
  });

  it('has the project in the first week, and the last story six days before the interview', () => {
    const lastDayOf = (kind) => 1 + planOf().days.findLastIndex((tasks) => ofKind(tasks, kind).length > 0);
    assert.deepEqual([lastDayOf('project'), lastDayOf('story')], [3, 15]);
  });

  it('has a round on the project in the middle, which leaves that of the last day open', () => {
    const roundsIn = (...given) => ofKind(planOf(...given).path, 'project-rehearsal').map(({ doneAt }) => doneAt);
    const rehearsed = [withProjectRehearsed(start, noon), [{ at: noon, kind: 'project' }]];
    assert.deepEqual(
      [roundsIn(), roundsIn(...rehearsed)],
      [
        [undefined, undefined],
        [noon, undefined],
      ],
    );
    assert.equal(roundsIn(withProjectRehearsed(start, noon + 20 * DAY)).at(-1), noon + 20 * DAY);
  });

  it('teaches the behavioral round before the first story, with or without a project', () => {
    for (const rounds of [goal.rounds, ['design', 'behavioral']]) {
      const { days, themes } = planOf(withGoal(start, { ...goal, rounds }, 2));
      const [first] = days.flat().filter(({ kind, topic }) => kind === 'story' || topic?.topicId === 'amazon-loop');
      assert.deepEqual([first.kind, ofKind(days.flat(), 'story').length], ['learn', 8]);
      assert.ok(themes.every(({ length }) => length <= 1));
    }
  });

  it("opens a regular mock with stories only if the learner's day is long enough for that", () => {
    const thirdIn = (minutes) => ofKind(tasksOf(withDailyMinutes(start, minutes, 2)), 'mock')[2].company;
    assert.deepEqual([thirdIn(60), thirdIn(90)], [undefined, 'Amazon']);
  });

  it('has the staples and the four services in three weeks', () => {
    const tasks = tasksOf();
    const staples = ['messaging', 'caching', 'overload', 'data-modeling', 'idempotency', 'cap', 'raft'];
    const services = ['dynamo-to-dynamodb', 's3-inside', 'lambda-inside', 'kinesis-inside'];
    assert.deepEqual(
      missing([...staples, ...services], [...topicsIn(tasks, 'learn'), ...topicsIn(tasks, 'break')]),
      [],
    );
  });

  it('has a technical round and troubleshooting only if the loop does', () => {
    const has = (progress) => {
      const tasks = tasksOf(progress);
      return [tasks.some(({ round }) => round === 'technical'), topicsIn(tasks, 'learn').includes('failure-drills')];
    };
    const longer = withGoal(start, { ...goal, rounds: [...goal.rounds, 'technical', 'troubleshooting'] }, 2);
    assert.deepEqual(
      [has(start), has(longer)],
      [
        [false, false],
        [true, true],
      ],
    );
  });

  it('is the same after any misses in the Quick Check, and after a bad mock', () => {
    const pathAfter = (isRight, challenges) => {
      const progress = openCheck(start, packs).reduce(
        (before, { topic, question }) => recordAnswer(before, questionKey(topic, question), isRight, noon),
        start,
      );
      const { days, path } = planOf(progress, [mockWith(challenges, { at: noon })]);
      return days.map((tasks) => tasks.flatMap((task) => (path.includes(task) ? task.id : [])));
    };
    assert.deepEqual(pathAfter(false, [{ topic: 'kafka' }]), pathAfter(true, [{ standing: 'held' }]));
  });

  it('keeps its evenings when every lesson grows by a tenth', () => {
    const longer = (topic) => ({ ...topic, lessonWords: 1.1 * (topic.lessonWords ?? 0) });
    const grown = packs.map((pack) => ({
      ...pack,
      modules: pack.modules.map((module) => ({ ...module, topics: module.topics.map(longer) })),
    }));
    assert.deepEqual(
      buildInterviewPlan({ progress: start, past: [] }, grown, noon, noon + 21 * DAY).themes,
      planOf().themes,
    );
  });

  it('lays out no more days for an interview in ten years than for one in two', () => {
    const [near, far] = [730, 3650].map((days) => planOf(start, [], days));
    assert.equal(far.days.length, near.days.length);
    assert.deepEqual([far.position.total, far.leftOut], [3650, []]);
  });

  it('covers every module in ninety hours, with the exercises of the four patterns and the assessments', () => {
    const tasks = tasksOf(withDailyMinutes(start, 120, 2), [], 45);
    const required = topicsOf(packs).flatMap(({ optional, topicId }) => (optional ? [] : topicId));
    assert.deepEqual(missing(required, topicsIn(tasks, 'learn')), ['failure-drills']);
    assert.deepEqual(missing(['circuit-breaker', 'saga', 'event-sourcing', 'cqrs'], topicsIn(tasks, 'build')), []);
    assert.equal(ofKind(tasks, 'assessment').length, 5);
  });

  it('counts an unsolved coding round only once the learner has run its tests and ended it', () => {
    const roundIn = (progress) => planOf(progress).path.find(({ kind }) => kind === 'coding');
    const [key] = roundIn(start).items;
    const tried = recordGrade(start, key, ['a'], [{ id: 'a', state: 'failed' }], noon - 2 * DAY);
    assert.equal(roundIn(tried).doneAt, undefined, 'abandoned');
    assert.equal(roundIn(withRoundEnded(start, key, noon)).doneAt, undefined, 'ended without a test run');
    assert.equal(roundIn(withRoundEnded(tried, key, noon)).doneAt, noon);
  });

  it('stays the same if a solution from before its setup is read again', () => {
    const dated = withInterview(withDailyMinutes(start, 90, 1), '2026-01-26', noon - 2);
    const { topic, question } = ofKind(planOf(dated).path, 'solution')[1].scenario;
    const reading = (...times) =>
      times.reduce((progress, at) => recordSolutionRead(progress, questionKey(topic, question), at), dated);
    const idsOf = (progress) => planOf(progress).days.map((tasks) => tasks.map(({ id }) => id));
    assert.deepEqual(idsOf(reading(noon - DAY, noon - 1, noon)), idsOf(reading(noon - DAY)));
  });

  describe('after work from before its setup', () => {
    const dated = withInterview(start, '2026-01-26', noon - 2);
    const earlier = noon - DAY;
    const firstOf = (kind) => ofKind(planOf(dated).path, kind)[0];
    const pass = (progress, key, at) => recordGrade(progress, key, ['a'], [{ id: 'a', state: 'passed' }], at);
    const openTasksOf = (...given) =>
      planOf(...given).days.map((tasks) => tasks.flatMap(({ id, doneAt }) => (doneAt === undefined ? id : [])));

    it('stays the same if an exercise passes again', () => {
      const [key] = firstOf('coding').items;
      const passed = pass(dated, key, earlier);
      assert.deepEqual(openTasksOf(pass(pass(passed, key, noon - 1), key, noon)), openTasksOf(passed));
    });

    it('stays the same if a solved coding round is taken again, and ended by hand', () => {
      const [key] = firstOf('coding').items;
      const passed = pass(dated, key, earlier);
      assert.deepEqual(openTasksOf(withRoundEnded(passed, key, noon)), openTasksOf(passed));
    });

    it('stays the same if a task is skipped again', () => {
      const keys = listSkipKeys(firstOf('coding'));
      const skipped = recordSkips(dated, keys, earlier);
      assert.deepEqual(openTasksOf(recordSkips(skipped, keys, noon)), openTasksOf(skipped));
    });

    it('takes a task back if its skip is undone', () => {
      const { items } = firstOf('coding');
      assert.deepEqual(openTasksOf(undoSkips(recordSkips(dated, items, earlier), items, noon - 1)), openTasksOf(dated));
    });

    for (const days of [5, 10, 21, 30])
      it(`stays the same if skips are undone and made again, twice (${days} days)`, () => {
        const keys = planOf(dated, [], days)
          .path.filter(({ kind }) => kind !== 'mock')
          .slice(0, 8)
          .flatMap(listSkipKeys);
        const skipped = recordSkips(dated, keys, earlier);
        const again = (progress, at) => recordSkips(undoSkips(progress, keys, at), keys, at + 1);
        assert.deepEqual(openTasksOf(again(again(skipped, noon), noon + 2), [], days), openTasksOf(skipped, [], days));
      });

    it('moves no other task for a skip that was undone before the setup, and made again after it', () => {
      const task = firstOf('coding');
      const undone = withInterview(
        undoSkips(recordSkips(start, task.items, earlier), task.items, earlier + 1),
        '2026-01-26',
        noon - 2,
      );
      const pathOf = (progress) => openTasksOf(progress).map((ids) => ids.filter((id) => !/^(drill|review)/.test(id)));
      assert.deepEqual(
        pathOf(recordSkips(undone, task.items, noon)),
        pathOf(undone).map((ids) => ids.filter((id) => id !== task.id)),
      );
    });

    it('stays the same if a skipped task is done', () => {
      const [key] = firstOf('coding').items;
      const skipped = recordSkips(dated, [key], earlier);
      assert.deepEqual(openTasksOf(pass(skipped, key, noon)), openTasksOf(skipped));
    });

    for (const [name, past] of Object.entries({ with: [{ at: earlier, kind: 'project' }], without: [] }))
      it(`stays the same if the project is rehearsed again, ${name} the first round's record`, () => {
        const rehearsed = withProjectRehearsed(dated, earlier);
        const again = withProjectRehearsed(withProjectRehearsed(rehearsed, noon - 1), noon);
        assert.deepEqual(openTasksOf(again, [...past, { at: noon, kind: 'project' }]), openTasksOf(rehearsed, past));
      });
  });

  it('counts a mock on any scenario as its next one', () => {
    const recommended = plannedMocks(start, packs, []);
    for (const { scenario } of [recommended[0], recommended[7]]) {
      const { packId, topicId } = scenario.topic;
      const questions = [{ packId, topicId, questionId: scenario.question.questionId }];
      const mocks = ofKind(planOf(start, [{ at: noon, kind: 'design', panel: { set: { questions } } }]).path, 'mock');
      assert.deepEqual([mocks.length, mocks.filter(({ doneAt }) => doneAt).length], [4, 1]);
      assert.equal(new Set(mocks.map((mock) => mock.scenario.question)).size, 4);
    }
  });

  it("doesn't tick a dress rehearsal with stories for a plain mock", () => {
    const plain = { at: noon, kind: 'design', panel: { set: { questions: [] } } };
    assert.equal(tasksOf(start, [plain], 2).find(({ isRehearsal }) => isRehearsal).doneAt, undefined);
  });

  it('gives a longer lesson, and one with more scenes, more time', () => {
    const minutes = (id) => tasksOf().find(({ kind, topic }) => kind === 'learn' && topic.topicId === id).minutes;
    assert.ok(minutes('caching') > minutes('data-modeling') && minutes('data-modeling') > minutes('design-scenarios'));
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
});
