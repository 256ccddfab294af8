import assert from 'node:assert/strict';
import { SET_SIZE } from '#course/practice/choose.ts';
import { buildTodaysReview, limitToOneDay, reviewMinutes } from '#course/plan/review.ts';
import { answering, DAY, noon, topic } from '../practice/topics.ts';

describe("today's review, if it has room for one of three missed questions", () => {
  const raft = topic('raft', 3);
  const missed = answering(raft, '---', noon - DAY);
  const waitingAfter = (marks: string) => {
    const progress = answering(raft, marks, noon, missed);
    return buildTodaysReview({ progress, past: [] }, [{ modules: [{ topics: [raft] }] }], noon, 1)[0].waiting;
  };

  it('says how many wait, without those that the learner has repeated today', () =>
    assert.deepEqual(['', '+', '++', '+++'].map(waitingAfter), [2, 2, 1, undefined]));
});

describe("a day's review", () => {
  const raft = topic('raft', SET_SIZE + 1);
  const MORNING = noon - DAY / 2;
  const reviewAfter = (progress) =>
    buildTodaysReview({ progress, past: [] }, [{ modules: [{ topics: [raft] }] }], noon, 600).map(
      ({ minutes, doneAt }) => [minutes, doneAt],
    );

  it('gets a tenth of the day, but no more than one set takes', () =>
    assert.deepEqual([59, 60, 600].map(reviewMinutes), [5, 6, Math.floor(SET_SIZE * 1.5)]));

  it('has the questions that fit into that time, at least one and at most a set', () => {
    const asked = raft.questions.map((question) => ({ topic: raft, question }));
    assert.deepEqual(
      [1, 59, 60, undefined].map((minutes) => limitToOneDay(asked, minutes).length),
      [1, 3, 4, SET_SIZE],
    );
  });

  it("has yesterday's misses, but not today's", () =>
    assert.deepEqual(
      [MORNING - DAY / 2, MORNING].map((at) => reviewAfter(answering(raft, '--', at))),
      [[[3, undefined]], []],
    ));

  it('is done with its last answer, whether that was right or not', () => {
    const begun = answering(raft, '.+', MORNING, answering(raft, '--', noon - DAY));
    assert.deepEqual([begun, answering(raft, '-.+', noon, begun)].map(reviewAfter), [[[3, undefined]], [[3, noon]]]);
  });
});
