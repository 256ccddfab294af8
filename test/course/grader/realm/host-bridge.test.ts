import assert from 'node:assert/strict';
import { request, resultOf, sourceGrader } from '../support.ts';

describe('a check that fails in a callback', () => {
  const grader = sourceGrader();
  after(() => grader.dispose());

  it('is reported even if the code retries until it gets an answer', async () => {
    const learner = 'export async function relay(send) { while (!(await send())); }';
    const cases = `retries: (t) => { t.learner.call('relay', t.callback(() => t.expect.fail('Out of order.'))); },`;
    assert.equal(resultOf(await grader.grade(request(learner, cases)), 'retries').message, 'Out of order.');
  });
});
