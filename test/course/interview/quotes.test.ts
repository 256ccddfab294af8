import assert from 'node:assert/strict';
import { Words } from '../../../src/course/interview/quotes.ts';

const words = new Words(['I take a “lock”, then I write it.', 'Redis.', 'It expires in 30 s.']);

describe("a language model's quote", () => {
  for (const [name, quote, found] of [
    ["gives the candidate's own spelling", 'take a LOCK then', 'take a “lock”, then'],
    ['keeps the end of a sentence', 'then I write it', 'then I write it.'],
    ['may skip words', 'I take a lock ... I write it', 'I take a “lock … I write it.'],
    ['may not skip to invented ones', 'I take a lock … and check it', undefined],
    ['needs three words', 'a lock', undefined],
    ['needs fewer if that was all', 'redis', 'Redis.'],
    ['needs whole words', 'expires in 3', undefined],
    ['needs any', '…', undefined],
  ])
    it(name, () => assert.equal(words.find(quote), found));
});
