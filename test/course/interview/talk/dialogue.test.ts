import assert from 'node:assert/strict';
import {
  addUsage,
  answerOf,
  askAgain,
  awaiting,
  lineOf,
  transcriptOf,
  turnsOf,
  withRequest,
} from '#course/interview/talk/dialogue.ts';

const WAITING = { said: [], runs: [], awaited: { kind: 'reply' }, request: 'old', arrived: 'Well,' };

describe("a dialogue's request", () => {
  it('gets a new id for a new step, which drops what has arrived', () =>
    assert.deepEqual(withRequest(awaiting(WAITING, { kind: 'feedback' }), 'new'), {
      ...WAITING,
      awaited: { kind: 'feedback' },
      request: 'new',
      arrived: undefined,
    }));

  it('gets a new id if it is made again, which keeps what has arrived', () =>
    assert.deepEqual(withRequest(askAgain(WAITING), 'new'), { ...WAITING, request: 'new' }));

  it('has no id if nothing is awaited', () =>
    assert.equal(withRequest(awaiting(WAITING, undefined), 'new').request, ''));

  it('keeps its id, or stays stopped, through any other event', () =>
    assert.deepEqual(
      ['old', ''].map((request) => withRequest({ ...WAITING, request }, 'new').request),
      ['old', ''],
    ));
});

describe('a transcript', () => {
  const own = { said: ['c'], runs: [3], dropped: ['z'], translation: '{}' };

  it('has what came earlier before the dialogue itself', () =>
    assert.deepEqual(transcriptOf(own, { board: 'LR', earlier: { said: ['a', 'b'], runs: [1, 2], dropped: ['y'] } }), {
      said: ['a', 'b', 'c'],
      runs: [1, 2, 3],
      dropped: ['y', 'z'],
      translation: '{}',
      board: 'LR',
    }));

  it('needs neither a context nor a dropped run', () =>
    assert.deepEqual(transcriptOf({ ...own, dropped: undefined }, { board: '' }), { ...own, dropped: [], board: '' }));
});

describe("the candidate's answer", () => {
  it('is their turns with words, a paragraph each', () => {
    const said = [
      ['candidate', ' A.'],
      ['interviewer', 'Why?'],
      ['candidate', ''],
      ['note', 'No.'],
      ['candidate', 'B. '],
    ].map((line) => lineOf(...line));
    assert.deepEqual([turnsOf(said), answerOf(said)], [[' A.', 'B. '], 'A.\n\nB.']);
  });
});

describe("a dialogue's usage", () => {
  const sum = (...requests) => requests.reduce(addUsage, { requests: 0, tokens: 0 });

  it('adds up its requests, with the counts that the provider has reported', () => {
    assert.deepEqual(sum({ tokens: 10 }), { requests: 1, tokens: 10 });
    assert.deepEqual(sum({ tokens: 10, cached: 1, output: 2 }, { tokens: 20, cached: 4, output: 8 }, { tokens: 40 }), {
      requests: 3,
      tokens: 70,
      cached: 5,
      output: 10,
    });
  });
});
