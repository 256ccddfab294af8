import assert from 'node:assert/strict';
import { tasksOn, topicStatus } from '#course/plan/topic-status.ts';
import { lessonKey, NO_PROGRESS, setItemDone } from '#course/progress/progress.ts';
import { answering, noon, topic } from '../practice/topics.ts';

const raft = { ...topic('raft', 2), lesson: 'raft.md' };
const [DONE, OPEN] = [{ doneAt: 1 }, {}];
const statusOf = (tasks, progress = NO_PROGRESS) => topicStatus(tasks, raft, progress, () => []);

describe("a topic's status", () => {
  it("goes by the path's tasks on it, apart from spoken questions", () => {
    const tasks = [
      { kind: 'learn', topic: raft },
      { kind: 'say', topic: raft },
      { kind: 'learn', topic: {} },
      { kind: 'mock' },
    ];
    assert.deepEqual(tasksOn(tasks, raft), tasks.slice(0, 1));
    assert.deepEqual(
      [[], [OPEN], [DONE, OPEN], [DONE, DONE]].map((each) => statusOf(each).state),
      ['new', 'new', 'in-progress', 'completed'],
    );
  });

  it('counts the questions that are still wrong, whatever the path asks', () =>
    assert.deepEqual(
      [[], [OPEN], [DONE]].map((tasks) => statusOf(tasks, answering(raft, '+-', noon))),
      ['in-progress', 'in-progress', 'completed'].map((state) => ({ state, missed: 1 })),
    ));

  it('is mastered once all of its core is known, even with an open task', () => {
    const progress = answering(raft, '++', noon, setItemDone(NO_PROGRESS, lessonKey(raft), true, noon));
    assert.deepEqual(statusOf([OPEN], progress), { state: 'mastered', missed: 0 });
  });
});
