import assert from 'node:assert/strict';
import { compareWithBaseline } from '../../../src/course/plan/baseline.ts';
import { noon, topic } from '../practice/topics.ts';

const [planned, begun, untouched] = ['planned', 'begun', 'untouched'].map((id) => topic(id, 0));

describe('a task that joined the plan later', () => {
  it('counts only if it is done, or belongs to a new topic that the learner has begun', () => {
    const path = [
      { id: 'first', kind: 'learn', topic: planned },
      { id: 'more of a planned topic', kind: 'quiz', topic: planned },
      { id: 'done', kind: 'say', topic: planned, doneAt: noon },
      { id: 'no topic', kind: 'stories' },
      { id: 'beginning', kind: 'learn', topic: begun, doneAt: noon },
      { id: 'its quiz', kind: 'quiz', topic: begun },
      { id: 'its question', kind: 'say', topic: begun },
      { id: 'untouched', kind: 'learn', topic: untouched },
    ];
    const { counted } = compareWithBaseline(
      { path, leftOut: [], position: { unit: 'day' } },
      { first: ['first'], all: [] },
      [],
    );
    assert.deepEqual(
      counted.map(({ id }) => id),
      ['first', 'done', 'beginning', 'its quiz'],
    );
  });

  it("is listed as dropped while it's unfinished, even if the plan no longer ranks it", () => {
    const others = [{ id: 'read', doneAt: noon }, { id: 'unread' }, { id: 'never planned' }];
    const plan = { path: [], leftOut: [], position: { unit: 'day' } };
    assert.deepEqual(compareWithBaseline(plan, { first: [], all: ['read', 'unread'] }, others).dropped, [others[1]]);
  });
});
