import assert from 'node:assert/strict';
import { TopicTasks } from '../../../src/course/plan/topic-tasks.ts';
import { MINUTES } from '../../../src/course/practice/minutes.ts';
import { NO_PROGRESS } from '../../../src/course/progress/progress.ts';
import { topic } from '../practice/topics.ts';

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
});
