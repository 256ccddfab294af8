import assert from 'node:assert/strict';
import { makeRoomForLongSessions, rankRounds } from '#course/plan/long-sessions.ts';

const lesson = (topic: string) => ({ kind: 'learn', topic });
const exercise = (topic: string) => ({ kind: 'build', topic });

describe('long sessions', () => {
  it('leave the first eight unfamiliar prompts in their sessions, and all other extras', () => {
    const prompts = Array.from({ length: 10 }, (_, id) => ({ id, kind: 'say', isUnfamiliar: true }));
    const usual = { kind: 'say', isUnfamiliar: false };
    const sessions = [prompts.slice(0, 5), [usual, ...prompts.slice(5)]].map((extras) => ({
      priority: 1,
      tasks: [],
      extras,
    }));
    assert.deepEqual(makeRoomForLongSessions(sessions), { written: sessions, latePrompts: [] });
    const { written, latePrompts } = makeRoomForLongSessions([...sessions, { priority: 1, tasks: [], minHours: 40 }]);
    assert.deepEqual(
      written.map(({ extras }) => extras),
      [prompts.slice(0, 5), [usual, ...prompts.slice(5, 8)], []],
    );
    assert.deepEqual(latePrompts, prompts.slice(8));
  });

  it('raise the priority of the lessons that they build on, and of nothing else', () => {
    const { written } = makeRoomForLongSessions([
      { priority: 50, tasks: [lesson('a'), lesson('b')] },
      { priority: 5, tasks: [lesson('c')] },
      { priority: 51, tasks: [lesson('d'), exercise('b')] },
      { priority: 1, tasks: [exercise('d')] },
      { priority: 30, tasks: [exercise('a')], minHours: 40 },
      { priority: 20, tasks: [exercise('c'), exercise('b')], minHours: 40 },
    ]);
    assert.deepEqual(
      written.map(({ priority }) => priority),
      [20, 5, 51, 1, 30, 20],
    );
  });

  it('come after the rounds that fit without them and the lessons for those mocks, but before other rounds', () => {
    const mock = (id: number) => ({ id, kind: 'mock', series: 'mock' });
    const story = { id: 'story', kind: 'story', series: 'story' };
    const rank = rankRounds([mock(0), story, lesson('d'), mock(1)], [['a'], ['b'], ['c']]);
    assert.deepEqual([mock(1), story, lesson('a'), lesson('b')].map(rank), [-1, -1, -1, -1]);
    assert.deepEqual([lesson('c'), lesson('d'), exercise('a'), mock(2)].map(rank), [0, 0, 0, 1]);
  });
});
