import assert from 'node:assert/strict';
import { answeredInRound } from '../../src/course/assessment.ts';
import type { Assessment, DistributedSystemsTopic } from '../../src/course/model.ts';
import {
  answered,
  graded,
  itemsOf,
  marked,
  NO_PROGRESS,
  questionKey,
  type Progress,
} from '../../src/course/progress.ts';
import { designReadiness, readiness } from '../../src/course/readiness.ts';
import { load, SAMPLE } from './packs.ts';
import { topic } from './practice/topics.ts';

const DAY = 86_400_000;
const noon = new Date(2026, 0, 5, 12).getTime();

describe('readiness', () => {
  /** With a lesson, a simulation, an exercise and three questions. */
  let topics: readonly DistributedSystemsTopic[];

  before(async () => {
    const result = await load(SAMPLE);
    assert.ok(result.kind === 'loaded');
    ({ topics } = result.pack.modules[0]!);
  });

  function allDone(at: number, wrong = 0): Progress {
    let progress = NO_PROGRESS;
    let mistakes = wrong;
    for (const key of topics.flatMap(itemsOf)) {
      if (key.kind === 'question') {
        if (mistakes-- > 0) progress = answered(progress, { ...key, kind: key.kind }, false, at - 1000);
        progress = answered(progress, { ...key, kind: key.kind }, true, at);
      } else if (key.kind === 'exercise')
        progress = graded(progress, { ...key, kind: key.kind }, ['a'], [{ id: 'a', state: 'passed' }], at);
      else progress = marked(progress, { ...key, kind: key.kind }, true, at);
    }
    return progress;
  }

  it('is complete without questions if a module has none', () => {
    const bare = topics.map((each) => ({ ...each, questions: [] }));
    assert.equal(readiness(allDone(noon), { topics: bare }, noon).share, 1);
  });

  it('is zero before the first answer, which is also the first advice', () =>
    assert.deepEqual(readiness(NO_PROGRESS, { topics }, noon), { share: 0, advice: { kind: 'answer', missing: 3 } }));

  it('is complete once everything is done and was right at first', () =>
    assert.deepEqual(readiness(allDone(noon), { topics }, noon), { share: 1, advice: null }));

  it('counts first answers, whatever happens on later attempts', () => {
    const { share, advice } = readiness(allDone(noon, 1), { topics }, noon);
    assert.deepEqual(advice, { kind: 'accuracy', share: 2 / 3 });
    assert.ok(share > 0.9 && share < 1);
  });

  it('is far from complete with ten right answers of many', () => {
    const many = topic('many', 50);
    const ten = many.questions
      .slice(0, 10)
      .reduce((progress, question) => answered(progress, questionKey(many, question), true, noon), NO_PROGRESS);
    assert.deepEqual(readiness(ten, { topics: [many] }, noon), {
      share: 10 / 43,
      advice: { kind: 'answer', missing: 33 },
    });
  });

  it('for a design round counts only scenarios', () => {
    const scenarios = topic('scenarios', 0, 12);
    const some = (count: number) =>
      designReadiness(
        scenarios.questions
          .slice(0, count)
          .reduce(
            (progress, question) => answered(progress, questionKey(scenarios, question), true, noon),
            NO_PROGRESS,
          ),
        [...topics, scenarios],
      );
    assert.deepEqual(some(1), { share: 1 / 8, advice: { kind: 'design', missing: 7 } });
    assert.deepEqual(some(8), { share: 1, advice: null });
    assert.equal(designReadiness(NO_PROGRESS, topics), undefined);
  });

  it('falls if nothing was answered for a month', () => {
    assert.equal(readiness(allDone(noon), { topics }, noon + 29 * DAY).share, 1);
    assert.deepEqual(readiness(allDone(noon), { topics }, noon + 30 * DAY), {
      share: 2 / 3,
      advice: { kind: 'answer', missing: 3 },
    });
  });

  it('counts the latest result of an assessment that has a goal', () => {
    const assessment: Assessment = {
      packId: 'sample',
      topicId: 'assessments/basics',
      title: 'Basics',
      questions: topics.flatMap(({ questions }) => questions),
      goal: 0.5,
    };
    const taken = (progress: Progress, right: number): Progress =>
      assessment.questions.reduce(
        (before, question, place) => answeredInRound(before, assessment, question, place < right, noon),
        progress,
      );
    assert.deepEqual(readiness(allDone(noon), { topics, assessment }, noon), {
      share: 0.75,
      advice: { kind: 'assess', missing: 2 },
    });
    assert.deepEqual(readiness(taken(allDone(noon), 1), { topics, assessment }, noon).advice, {
      kind: 'assess',
      missing: 1,
    });
    assert.deepEqual(readiness(taken(taken(allDone(noon), 1), 2), { topics, assessment }, noon), {
      share: 1,
      advice: null,
    });
    const { goal: _, ...withoutGoal } = assessment;
    assert.equal(readiness(allDone(noon), { topics, assessment: withoutGoal }, noon).share, 1);
  });

  it('names the exercises if they are what is missing most', () => {
    const { items } = allDone(noon);
    const without = Object.fromEntries(Object.entries(items).filter(([, { kind }]) => kind !== 'exercise'));
    assert.deepEqual(readiness({ version: 1, items: without }, { topics }, noon).advice, { kind: 'solve', missing: 1 });
  });
});
