import assert from 'node:assert/strict';
import { masteryOf } from '../../../src/course/progress/mastery.ts';
import { answered, NO_PROGRESS, questionKey, rated } from '../../../src/course/progress/progress.ts';

const NOON = new Date(2026, 0, 5, 12).getTime();
const HOUR = 3_600_000;
const PREDICTION = 'Vote: Who wins?';
const topicWith = (kind: string) => ({
  ...{ packId: 'pack', topicId: 'topic', lesson: null, examples: [], exercises: [] },
  questions: [{ questionId: 'q', kind }],
});
const topic = topicWith('choice');
const keyOf = (questionId: string) => questionKey(topic, { questionId });
const right = (id: string, hour = 0) => ({ id, hour, isRight: true });
const wrong = (id: string, hour = 0) => ({ id, hour, isRight: false });
const after = (...answers) =>
  answers.reduce(
    (before, { id, hour, isRight }) => answered(before, keyOf(id), isRight, NOON + hour * HOUR),
    NO_PROGRESS,
  );
const isMastered = (...answers) => masteryOf(after(...answers), topic).state === 'done';

describe('mastery of a topic', () => {
  it('takes a right answer to each question of its core', () =>
    assert.deepEqual([isMastered(), isMastered(wrong('q')), isMastered(right('q'))], [false, false, true]));

  it("isn't won by trying again with the solution in mind, but on the next day", () => {
    assert.equal(isMastered(wrong('q'), right('q', 1)), false);
    assert.equal(isMastered(wrong('q'), right('q', 24)), true);
  });

  it('is lost with a wrong answer in a review', () => assert.equal(isMastered(right('q'), wrong('q', 24)), false));

  it("isn't lost with a wrong retry on the same day", () => {
    assert.deepEqual(masteryOf(after(right('q'), wrong('q', 1)), topic), { state: 'done', missed: 0 });
    assert.equal(isMastered(wrong('q'), right('q', 24), wrong('q', 25)), true);
  });

  it("doesn't wait for a missed prediction", () =>
    assert.deepEqual(masteryOf(after(right('q'), wrong(PREDICTION)), topic), { state: 'done', missed: 0 }));

  it("takes the latest attempt at a design, which practice doesn't ask again", () =>
    assert.equal(masteryOf(after(wrong('q'), right('q', 1)), topicWith('design')).state, 'done'));

  it("doesn't wait for puzzles, drills or exercises", () => {
    const examples = [{ simulationId: 'p', kind: 'scene', isPuzzle: true }];
    const questions = [...topic.questions, { questionId: 'drill', kind: 'flow' }];
    const full = { ...topic, examples, questions, exercises: [{ exerciseId: 'code' }] };
    assert.equal(masteryOf(after(right('q'), wrong('drill')), full).state, 'done');
  });

  it('waits for the lesson, and for exercises that the core names', () => {
    for (const more of [
      { lesson: 'lesson.md' },
      { exercises: [{ exerciseId: 'code' }], core: { exercises: ['code'] } },
    ])
      assert.equal(masteryOf(after(right('q')), { ...topic, ...more }).state, 'in-progress');
  });

  it("doesn't take the rating “hard” for a wrong answer", () =>
    assert.equal(masteryOf(rated(after(right('q')), keyOf('q'), 'hard', NOON), topic).state, 'done'));
});
