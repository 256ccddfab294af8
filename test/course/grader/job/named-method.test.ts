import assert from 'node:assert/strict';
import { request, resultOf, sourceGrader } from '../support.ts';

const CODE = `export class Log {
  open() {}
  write() {}
}`;
/** The calls are numbered from 1: open(), write(), open() again, and write() again. */
const CALLS = `const log = t.learner.create('Log');
  const [first] = ['open', 'write', 'open', 'write'].map((method) => log.start(method));`;

describe('the method that a failure names', () => {
  const grader = sourceGrader({ reuse: true });
  after(() => grader.dispose());

  for (const [rule, check, line, callNumber] of [
    ['is the one in its heading, at its last call', `t.expect.fail('open() lost it. write() had saved it.')`, 2, 3],
    ['is at a cited call', `t.expect.fail('open() lost it.', { evidence: [{ event: first.event.end }] })`, 2, 1],
    ['is not at an untold call', `t.untold(() => log.call('open')); t.expect.fail('open() lost it.')`, 2, 3],
    ['is the one that the check gives', `t.expect.fail('write() saved it.', { at: 'Log.open' })`, 2, 3],
    ['is none of two', `t.expect.fail('open() lost what write() saved.')`, undefined, 4],
    ["is none that the test hasn't called", `t.expect.fail('sync() is missing.')`, undefined, 4],
    ["is none that the code doesn't declare", `t.expect.fail('No.', { at: 'Log.close' })`, undefined, 4],
  ])
    it(rule, async () => {
      const result = resultOf(await grader.grade(request(CODE, `it: (t) => { ${CALLS} ${check}; }`)), 'it');
      assert.deepEqual([result.namedMethod?.line, result.callNumber], [line, callNumber], result.message);
    });
});
