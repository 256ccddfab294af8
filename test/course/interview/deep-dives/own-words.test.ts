import assert from 'node:assert/strict';
import { approachIn } from '../../../../src/course/interview/deep-dives/own-words.ts';

const approaches = [
  { id: 'buffer', words: ['queue'] },
  { id: 'shed', words: ['reject', 'limit + concurrency'] },
];

describe("the approach in a candidate's words", () => {
  for (const [text, expected] of [
    ['Two queues.', 'buffer'],
    ['It scales.', undefined],
    ['Reject some, and queue some.', 'shed'],
    ['A queue, and a limit on concurrency.', 'shed'],
    ["I wouldn't use a queue.", undefined],
    ['Instead of a queue, I reject them.', 'shed'],
    ["That's not hard. A queue.", 'buffer'],
  ])
    it(`is ${expected} in: ${text}`, () => assert.equal(approachIn(text, { approaches })?.id, expected));
});
