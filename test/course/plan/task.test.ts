import assert from 'node:assert/strict';
import {
  closedAt,
  deduplicate,
  earliest,
  findTasks,
  isDesignPractice,
  isHandsOn,
  isRound,
  isSkipped,
  isTopicTask,
  listSkipKeys,
  needsLesson,
  wantedAt,
  wasClosedAtSetup,
  wasDoneBeforeToday,
  withWanted,
} from '#course/plan/task.ts';
import { recordSkips } from '#course/progress/path.ts';
import { NO_PROGRESS, recordAnswer } from '#course/progress/progress.ts';
import { DAY, noon } from '../practice/topics.ts';

describe('a quiz', () => {
  it('was closed when its last open question was skipped, even if that question is answered later', () => {
    const items = ['a', 'b'].map((itemId) => ({ kind: 'question', packId: 'core', topicId: 'raft', itemId }));
    const skipped = recordSkips(recordAnswer(NO_PROGRESS, items[0], true, 1), [items[1]], 2);
    assert.equal(closedAt(recordAnswer(skipped, items[1], true, 3), { kind: 'quiz', items, doneAt: 3 }), 2);
  });
});

describe('a spoken question', () => {
  it('counts as design practice only if its prompt is unfamiliar', () =>
    assert.deepEqual(
      [true, false].map((isUnfamiliar) => isDesignPractice({ kind: 'say', isUnfamiliar })),
      [true, false],
    ));
});

describe('a task', () => {
  const items = ['a', 'b'].map((itemId) => ({ kind: 'question', packId: 'core', topicId: 'raft', itemId }));
  const quiz = { id: 'quiz', kind: 'quiz', items };
  const [mock, story] = ['mock', 'story'].map((kind) => ({ id: kind, kind }));

  it('belongs to these groups by its kind', () => {
    const kinds =
      'learn watch break build quiz say mock drill check review solution assessment coding behavioral story project project-rehearsal';
    assert.deepEqual(
      [isRound, isDesignPractice, needsLesson, isHandsOn].map((test) =>
        kinds
          .split(' ')
          .filter((kind) => test({ kind }))
          .join(' '),
      ),
      [
        'mock coding behavioral story project project-rehearsal',
        'mock drill solution',
        'quiz say',
        'watch break build',
      ],
    );
  });

  it("is a topic's only with both a topic and items", () =>
    assert.deepEqual([{ topic: {}, items }, { topic: {} }, quiz].map(isTopicTask), [true, false, false]));

  it('was done before today until midnight', () =>
    assert.deepEqual(
      [noon - DAY / 2 - 1, noon - DAY / 2, undefined].map((doneAt) => wasDoneBeforeToday({ doneAt }, noon)),
      [true, false, false],
    ));

  it("is skipped once all of its items are, unless it's done", () => {
    const half = recordSkips(NO_PROGRESS, items.slice(0, 1), 1);
    const all = recordSkips(half, items, 2);
    assert.deepEqual(
      [
        [half, quiz],
        [all, quiz],
        [all, { ...quiz, doneAt: 3 }],
      ].map((each) => [isSkipped(...each), closedAt(...each)]),
      [
        [false, undefined],
        [true, 2],
        [false, 2],
      ],
    );
  });

  it('is skipped by its ID if it has no items', () => {
    const progress = recordSkips(NO_PROGRESS, listSkipKeys(mock), 1);
    assert.deepEqual([isSkipped(progress, mock), isSkipped(progress, story)], [true, false]);
    assert.deepEqual(Object.keys(progress.skippedAt), ['plan.skips/mock/lesson/task']);
  });

  it('was closed at the setup only if each of its items was closed before', () => {
    const half = recordAnswer(NO_PROGRESS, items[0], true, 1);
    const all = recordAnswer(half, items[1], true, 5);
    assert.deepEqual(
      [5, 6].map((setupAt) => wasClosedAtSetup(all, { ...quiz, doneAt: 5 }, setupAt)),
      [false, true],
    );
    assert.equal(wasClosedAtSetup(half, { ...quiz, items: items.slice(0, 1) }, 6), false);
  });

  it('was wanted when the learner last said so', () => {
    const progress = withWanted(withWanted(NO_PROGRESS, [quiz, mock], 1), [mock], 2);
    assert.deepEqual(
      [quiz, mock, story].map((task) => wantedAt(progress, task)),
      [1, 2, undefined],
    );
  });

  it('is the first one with its ID', () => {
    const tasks = [mock, story, { ...mock, minutes: 1 }];
    assert.deepEqual(
      [deduplicate(tasks), findTasks(['story', 'gone', 'mock'], tasks)],
      [
        [mock, story],
        [story, mock],
      ],
    );
  });

  it('has the earliest of the times that are known', () =>
    assert.deepEqual([earliest(10, undefined, 9, 11), earliest(undefined)], [9, undefined]));
});
