import assert from 'node:assert/strict';
import { AS_DRAWN } from '../../../../src/shared/contract/challenge.ts';
import { Words } from '../../../../src/course/interview/quotes.ts';
import { formOfRun } from '../../../../src/course/interview/talk/run-form.ts';
import { readTranslation } from '../../../../src/course/interview/talk/translation.ts';

const DESIGN = 'flowchart LR\n  users[Users] --> gw[Gateway] --> sale[Sale] & shop[Shop]';
const boxes = ['gw', 'sale'].map((id) => ({ id, label: id }));
const SETUP = {
  questions: [],
  paths: [
    { operation: 'console order', path: ['users', 'gw', 'sale'] },
    { operation: 'order', path: ['users', 'gw', 'shop'] },
  ],
  mechanisms: [
    { id: 'rate-limit', label: 'Rate limit', where: 'At', boxes, unit: 'req/s', operation: 'console order' },
  ],
};
const WORDS = new Words(['We do rate limiting, 300 a second, for that traffic.']);

function read(box, scope, { basis = 'for that traffic', approach = AS_DRAWN } = {}) {
  const limit = { id: 'rate-limit', box, value: 300, quote: '300 a second', scope, basis };
  const { proposal, question, remark } = readTranslation(
    formOfRun(SETUP, approach, DESIGN),
    JSON.stringify({ mechanisms: [limit] }),
    WORDS,
  );
  return proposal?.lines[0].text ?? remark ?? question;
}

describe('the scope of a limit', () => {
  it('is shown with it', () =>
    assert.equal(read('gw', 'console order'), 'Rate limit for “console order”, at gw: 300 req/s'));

  it("is asked for if it wasn't said", () => {
    for (const asked of [read('gw', ''), read('gw', 'console order', { basis: 'only for consoles' })])
      assert.equal(asked, 'Which requests does your rate limit count?');
  });

  it('never turns from a total or a limit for each user into one for the hot product', () => {
    for (const told of [read('gw', 'all'), read('gw', 'order'), read('sale', 'each user')])
      assert.match(told, /^This test can't run a rate limit with that scope/u);
  });

  it('may be a total where only the limited operation passes', () =>
    assert.match(read('sale', 'all'), /^Rate limit for/u));

  it('stays if only the number changes, unless the limit was set for another operation', () => {
    const having = (operation) => ({
      approach: { ...AS_DRAWN, mechanisms: [{ mechanism: 'rate-limit', box: 'gw', operation }] },
    });
    assert.match(read('gw', '', having('console order')), /^Rate limit for/u);
    assert.match(read('gw', '', having('browse')), /^Which requests/u);
  });
});
