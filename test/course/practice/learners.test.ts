// @tag slow
import assert from 'node:assert/strict';
import { Random } from '#engine/sim/random.ts';
import type { Pack } from '#course/pack/model.ts';
import { choosePractice, chooseWeakest, SET_SIZE } from '#course/practice/choose.ts';
import { interviewGoal, withDailyMinutes, withGoal, withPageRead } from '#course/progress/preparation.ts';
import { fittingScenario, technicalRound } from '#course/practice/interview.ts';
import { buildInterviewPlan } from '#course/plan/interview-plan.ts';
import { sumTaskMinutes } from '#course/plan/task.ts';
import { lessonKey, setItemDone, NO_PROGRESS, withInterview } from '#course/progress/progress.ts';
import { expectText } from '#harness/expected.ts';
import { answering, assessed, DAY, noon, returning, topic } from './topics.ts';

/** Makes up a course and a learner's history. */
function randomLearner(seed: number) {
  const random = Random.fromSeed(seed);
  const pick = (...items) => items[random.integer(items.length)];
  const hardness = () => pick('beginner', 'intermediate', 'advanced', 'expert');
  const time = () => noon - DAY * pick(0, 0.25, 0.5, 1, 2, 3, 7, 30);
  const examples = () => [...pick('', 'wxyz')].map((simulationId) => ({ simulationId }));
  const lessons = [...'abcdefg'].map((id) => ({ ...topic(id, pick(3, 7), 0, hardness()), lesson: pick(id, id, null) }));
  const designs = [...'yz'].map((id) => topic(id, 0, pick(0, 3), hardness()));
  const all = [...lessons.map((each) => ({ ...each, difficulty: hardness(), examples: examples() })), ...designs];
  const assessment = { ...topic('assessments/m', 10), goal: 0.8 };
  const modules = [{ topics: all.slice(0, 4), assessment }, { topics: all.slice(4) }];
  const only = () => pick<object>({}, { levels: ['mid'] }, { rounds: ['design', 'troubleshooting'] }, { company: 'A' });
  const listed = [{ id: 'c', method: true, ...only() }, { id: 'f', ...only() }, { id: 'd' }];
  const interview = { check: ['a/a0', 'a/a1', 'b/b0', 'b/b1', 'b/b2'], topics: listed };
  const pack = { modules, interview } as unknown as Pack;
  const topics = pack.modules.flatMap((module) => module.topics);
  const goal = { level: pick('mid', 'senior', 'principal'), company: pick('A', '') };
  const rounds = pick(['design'], ['technical'], ['design', 'technical']);
  let progress = withGoal(
    withInterview(NO_PROGRESS, pick(undefined, '2026-01-05', '2026-01-12', '2026-01-13'), 1),
    { ...goal, rounds },
    1,
  );
  for (const each of [...topics, ...topics].filter(() => pick(true, false, seed % 2 === 0))) {
    const marks = pick('', '+', '.-', '++-', '+++++++', '-+-+').slice(0, each.questions.length);
    progress = setItemDone(answering(each, marks, time(), progress), lessonKey(each), pick(true, false), time());
  }
  if (pick(true, false)) progress = assessed(assessment, pick(4, 6, 8, 9), time(), progress);
  const questions = [...'abde'].map((topicId) => ({ packId: 'core', topicId, questionId: topicId + pick(0, 1, 9) }));
  const panel = { set: { questions }, review: { practice: [pick('e', 'g', '')] } };
  const past = [...pick('', '', 'a', 'ab')].map(() => ({
    at: time(),
    kind: pick('design', 'technical'),
    title: '',
    share: 0,
    panel,
  }));
  return { seed, progress, past, pack, topics, assessment };
}

const planOf = ({ progress, past, pack }, days: number) =>
  buildInterviewPlan({ progress, past }, [pack], noon, noon + days * DAY).days;
const idsOf = (chosen) => chosen.map(({ topic, question }) => `${topic.topicId}/${question.questionId}`);

describe('learners with all kinds of histories', () => {
  const learners = Array.from({ length: 75 }, (_, seed) => randomLearner(seed));
  const plans = () =>
    learners.flatMap((learner) =>
      [1, 2, 3, 4, 7, 14, 15, 20].map((days) => ({ days, seed: learner.seed, plan: planOf(learner, days) })),
    );

  it('get a plan for each day, with rest only at the end of the last one', () => {
    for (const { seed, days, plan } of plans()) {
      const kinds = plan.flat().flatMap(({ kind, doneAt }) => (doneAt === undefined ? kind : []));
      assert.equal(plan.length, days);
      assert.equal(kinds.indexOf('rest'), kinds.length - 1, `learner ${seed}, ${days} days`);
    }
  });

  it('get no day beyond their time, except for a mock', () => {
    for (const learner of learners.slice(0, 25))
      for (const limit of [30, 60, 90, 120])
        for (const days of [2, 4, 20]) {
          const progress = withDailyMinutes(learner.progress, limit, 1);
          const { days: plan } = buildInterviewPlan(
            { progress, past: learner.past },
            [learner.pack],
            noon,
            noon + days * DAY,
          );
          const which = `learner ${learner.seed}, ${days} days of ${limit} minutes`;
          for (const tasks of plan.filter(
            (each) => sumTaskMinutes(each) > limit && each.every(({ doneAt }) => doneAt === undefined),
          ))
            assert.match(tasks.map(({ kind }) => kind).join(), /^mock(,page,rest)?$/, which);
          assert.ok(days < 4 || plan.flat().some(({ kind }) => kind === 'mock'), which);
        }
  });

  it('get their own page on the last day and on the morning, until they have opened it', () => {
    const [learner] = learners;
    const hasPage = (progress, days) =>
      planOf({ ...learner, progress }, days)
        .at(-1)
        .some(({ kind, doneAt }) => kind === 'page' && doneAt === undefined);
    const read = withPageRead(learner.progress, noon);
    assert.deepEqual(
      [0, 1, 2].map((days) => hasPage(learner.progress, days)),
      [true, true, true],
    );
    assert.deepEqual(
      [0, 1, 2].map((days) => hasPage(read, days)),
      [false, false, true],
    );
  });

  it('never have a topic twice in their plan', () => {
    for (const { seed, days, plan } of plans()) {
      const titles = plan.flat().flatMap((task) => (task.kind === 'learn' ? [task.topic.title] : []));
      assert.deepEqual(titles, [...new Set(titles)], `learner ${seed}, ${days} days`);
    }
  });

  it('get at most one set of practice questions, without repetitions or designs', () => {
    for (const { seed, progress, topics } of learners)
      for (const choose of [choosePractice, chooseWeakest]) {
        const chosen = choose(progress, topics, noon);
        const which = `${choose.name} for learner ${seed}`;
        assert.ok(chosen.length <= SET_SIZE, which);
        assert.deepEqual(idsOf(chosen), [...new Set(idsOf(chosen))], which);
        assert.ok(
          chosen.every(({ question }) => question.kind !== 'design'),
          which,
        );
      }
  });

  it('get plans, practice and interviews that fit their goals', () =>
    expectText(
      new URL('./learners.txt', import.meta.url),
      learners.slice(0, 10).flatMap((each) => [...adviceFor(each)]),
    ));
});

function* adviceFor(learner) {
  const { seed, progress, past, topics, assessment } = learner;
  const { level, rounds } = interviewGoal(progress);
  yield `\nLearner ${seed}: ${level}, ${rounds.join(' and ')} round, mock interviews so far: ${past.length}`;
  for (const days of [3, 15]) {
    yield `  With ${days} days left`;
    for (const [day, tasks] of planOf(learner, days).entries())
      yield `    day ${day + 1}: ${tasks.map((task) => `${nameOf(task)} (${task.doneAt === undefined ? `${task.minutes} min` : 'done'})`).join(', ')}`;
  }
  const scenario = fittingScenario(progress, topics, [assessment]);
  yield `  Practice: ${idsOf(choosePractice(progress, topics, noon, undefined, returning(progress, topics, noon))).join(' ')}`;
  yield `  Weakest: ${idsOf(chooseWeakest(progress, topics, noon)).join(' ')}`;
  yield `  Technical round: ${idsOf(technicalRound(progress, topics, `${seed}`)).join(' ')}`;
  yield `  Design round: ${scenario ? idsOf([scenario])[0] : 'no scenario'}`;
}

function nameOf(task): string {
  if (task.kind === 'mock') return `${task.round} ${task.isRehearsal ? 'rehearsal' : 'mock'}`;
  return task.topic ? `${task.kind} ${task.topic.title}` : task.kind;
}
