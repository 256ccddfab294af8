// @tag slow
import assert from 'node:assert/strict';
import { truncate } from '#course/grader/truncate.ts';
import { VerdictBuilder } from '#course/grader/verdict-builder.ts';
import { accountWith } from './account/support.ts';

describe('a long text from a learner', () => {
  it('keeps both ends, and says how much is missing', () => {
    assert.equal(truncate('x'.repeat(10), 10), 'x'.repeat(10));
    assert.equal(truncate(`abcd${'x'.repeat(1_000)}wxyz`, 10), 'abcd… [1,000 more characters] …wxyz');
  });

  it('is never cut within a character', () => assert.ok(truncate(`a${'😀'.repeat(9)}a`, 10).isWellFormed()));

  it('is shortened once, wherever it is in a verdict or an event', () => {
    const long = 'x'.repeat(1_000_000);
    const events = [];
    const builder = new VerdictBuilder(['a', 'b'], (event) => events.push(event));
    const texts = {
      message: long,
      expected: long,
      actual: long,
      account: accountWith({ sentence: long, result: long, finding: { remark: long } }),
    };
    builder.handleEvent({ kind: 'case-ended', result: { id: 'a', state: 'failed', ...texts } });
    const verdict = builder.finish({ kind: 'crashed', message: long });
    assert.doesNotMatch(JSON.stringify([verdict, events]), /x{9001}/);
    assert.equal(truncate(verdict.cases[0].message), verdict.cases[0].message);
  });
});
