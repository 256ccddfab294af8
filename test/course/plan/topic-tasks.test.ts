import assert from 'node:assert/strict';
import { expectText } from '#harness/expected.ts';
import { withWanted } from '#course/plan/task.ts';
import { recordSkips } from '#course/progress/path.ts';
import { TopicTasks } from '#course/plan/topic-tasks.ts';
import { MINUTES } from '#course/practice/minutes.ts';
import { withGoal } from '#course/progress/preparation.ts';
import { NO_PROGRESS, questionKey, recordAnswer } from '#course/progress/progress.ts';
import { answering, topic } from '../practice/topics.ts';
import { nameTask, PACKS } from './two-packs.ts';

const scene = (title: string, more = {}) => ({ simulationId: title, title, ...more });

describe('a visit to a topic', () => {
  const visit = (examples, handsOn = []) =>
    new TopicTasks(NO_PROGRESS, [{ packId: 'core', handsOn }])
      .visit({ ...topic('raft', 0), lesson: 'lesson.md', examples })
      .map(({ kind, title }) => `${kind} ${title}`);

  it("has the topic's experiment, and neither its lesson nor a scene", () => {
    const experiment = { simulator: 'raft', id: 'crash', title: 'Crash the leader' };
    assert.deepEqual(visit([scene('Failover')], [{ topicId: 'raft', experiment }]), ['break Crash the leader']);
  });

  it('has the first scene if there is nothing to do by hand', () =>
    assert.deepEqual(visit([scene('Failover'), scene('Split vote')]), ['watch Failover']));
});

describe("a topic's tasks", () => {
  it('give a scene 3 minutes, and a puzzle longer', () => {
    const examples = [scene('Failover'), scene('Lose a write', { isPuzzle: true })];
    const tasks = new TopicTasks(NO_PROGRESS, []).steps({ ...topic('raft', 0), examples });
    assert.deepEqual(
      tasks.map(({ minutes }) => minutes),
      [3, MINUTES.puzzle],
    );
  });

  it('are these at each depth', () => {
    const tasks = new TopicTasks(NO_PROGRESS, PACKS);
    const [[, queues, caches], [, , designs]] = PACKS[0].modules.map(({ topics }) => topics);
    const proof = { ...queues.questions.at(-2), questionId: 'proof', argument: {} };
    const topics = {
      'an experiment and an argument': { ...queues, questions: [...queues.questions, proof] },
      'a puzzle that the pack names': caches,
      'no lesson, and the first puzzle': { ...caches, topicId: 'plain', lesson: null, lessonLinks: [] },
      'whole designs': designs,
    };
    const lines = Object.entries(topics).flatMap(([name, each]) => [
      `\n=== ${name}`,
      ...['visit', 'study', 'addition', 'master', 'steps', 'all'].map(
        (depth) =>
          `${depth}: ${tasks[depth](each)
            .map((task) => `${task.kind} ${nameTask(task).replace('core/', '')} ${task.minutes}`)
            .join(', ')}`,
      ),
    ]);
    return expectText(new URL('./topic-tasks.txt', import.meta.url), lines);
  });

  it('include those that the learner has added, also from "Go deeper"', () => {
    const [, queues, caches] = PACKS[0].modules[0].topics;
    const before = new TopicTasks(NO_PROGRESS, PACKS);
    const wanted = [before.lesson(queues)[0], before.allExercises(queues).at(-1)];
    const after = new TopicTasks(withWanted(NO_PROGRESS, wanted, 1), PACKS);
    assert.deepEqual([before.added(queues), after.added(queues), after.added(caches)], [[], wanted, []]);
  });

  it('are done if one item is finished and the others are skipped', () => {
    const raft = topic('raft', 2);
    const [first, second] = raft.questions.map((question) => questionKey(raft, question));
    const answered = answering(raft, '+', 5);
    assert.deepEqual(
      [answered, recordSkips(answered, [second], 9), recordSkips(NO_PROGRESS, [first, second], 9)].map(
        (progress) => new TopicTasks(progress, []).steps(raft)[0].doneAt,
      ),
      [undefined, 5, undefined],
    );
  });

  it('are done when the last of their items is', () => {
    const raft = topic('raft', 2);
    const progress = answering(raft, '.+', 9, answering(raft, '+', 5));
    assert.deepEqual(
      new TopicTasks(progress, []).steps(raft).map(({ doneAt }) => doneAt),
      [9],
    );
  });
});

describe("a topic's spoken question", () => {
  const spoken = (questionId: string, difficulty = 'intermediate') => ({
    kind: 'short-answer',
    questionId,
    title: questionId,
    difficulty,
  });
  const questions = [spoken('easy', 'beginner'), spoken('answered'), spoken('hard', 'advanced'), spoken('usual')];
  const raft = { ...topic('raft', 0), questions, lessonAnswers: ['answered'] };
  const say = (progress) => new TopicTasks(progress, []).say(raft)[0];

  it("fits the learner's level, and isn't the one that the lesson answers", () => {
    const mid = withGoal(NO_PROGRESS, { level: 'mid', rounds: ['design'], company: '' }, 1);
    assert.deepEqual([say(NO_PROGRESS).title, say(mid).title], ['hard', 'easy']);
  });

  it('is the first that its author wants learned first, unless that is optional or an argument', () => {
    const marked = [{ optional: true }, { argument: {} }, {}, {}].map((more, index) => ({
      ...spoken(`marked ${index}`),
      learnFirst: true,
      ...more,
    }));
    const [{ title }] = new TopicTasks(NO_PROGRESS, []).say({ ...raft, questions: [spoken('usual'), ...marked] });
    assert.equal(title, 'marked 2');
  });

  it('is the one that was answered first', () => {
    const progress = [
      [0, 7],
      [3, 5],
      [2, 6],
    ].reduce((before, [index, at]) => recordAnswer(before, questionKey(raft, questions[index]), true, at), NO_PROGRESS);
    assert.deepEqual([say(progress).title, say(progress).doneAt], ['usual', 5]);
  });

  it('is never an unfamiliar prompt', () => {
    const prompt = { ...spoken('prompt'), unfamiliar: { hardParts: [] } };
    const [{ title }] = new TopicTasks(NO_PROGRESS, []).say({ ...raft, questions: [prompt, spoken('usual')] });
    assert.equal(title, 'usual');
  });

  it('is done once any of the others is answered', () => {
    const { id, doneAt } = say(recordAnswer(NO_PROGRESS, questionKey(raft, questions[1]), false, 5));
    assert.deepEqual([id, doneAt], [say(NO_PROGRESS).id, 5]);
  });
});
