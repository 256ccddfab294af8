import assert from 'node:assert/strict';
import { ExpectationError } from '../../../../src/course/grader/grading/failures.ts';
import { LearnerError } from '../../../../src/course/grader/realm/learner-error.ts';
import { ErrorValue } from '../../../../src/course/grader/realm/wire.ts';
import { describeFailure } from '../../../../src/course/grader/job/case-result.ts';
import { LearnerSources } from '../../../../src/course/grader/job/sources.ts';

function messageFor(...lines: string[]): string {
  const sources = new LearnerSources([{ path: 'index.ts', text: lines.join('\n') }], [], 'index.ts');
  return describeFailure(new ExpectationError('It opens.'), sources, undefined).message;
}

describe('the line that threw', () => {
  function isAtFault(code: string, { name = 'Error', instanceOf = [], gaveUpIn } = {}) {
    const thrown = new ErrorValue({ name, message: 'no', stack: '', instanceOf });
    const error = Object.assign(new LearnerError(thrown, [{ file: 'index.ts', line: 1, column: 1 }]), { gaveUpIn });
    return describeFailure(error, new LearnerSources([{ path: 'index.ts', text: code }], [], 'index.ts'), 'f')
      .isAtFault;
  }

  it('is at fault if nobody asked for the error', () => {
    assert.ok(isAtFault('throw new Error();'));
    assert.ok(isAtFault('return reply.body;', { name: 'TypeError', gaveUpIn: 'f' }));
  });

  it('is not at fault for an injected error, or for one that the task defines', () => {
    assert.ok(!isAtFault('await action();', { gaveUpIn: 'f' }));
    assert.ok(!isAtFault('throw new CircuitOpenError();', { instanceOf: ['CircuitOpenError'] }));
  });
});

describe('a failure of code that tests whether a timer is a number', () => {
  for (const [assignment, test] of [
    ['this.#timer = setTimeout(close, 5);', "typeof this.#timer !== 'number'"],
    ['let timer: number | undefined = setInterval(close, 5);', '"number" == typeof timer'],
    ['timer ??= globalThis.setTimeout(close, 5);', 'Number.isInteger(timer)'],
    ['state = { timer: setTimeout(close, 5) };', "typeof(state?.timer) === 'number'"],
    ['timers[key] = setImmediate(close);', "typeof timers[key] === 'number'"],
    ['const id = setTimeout(close, 5); this.timers.set(key, id);', "typeof this.timers.get(key) === 'number'"],
    ['timers.set(key, setTimeout(close, 5)); const old = timers.get(key);', "typeof old === 'number'"],
  ])
    it(`names the line of ${test}`, () =>
      assert.match(messageFor(assignment, test), /^It opens\.\n\nThis may be why: .*\(index\.ts:2\), but a timer is/));

  for (const [assignment, test] of [
    ['timer = setTimeout(close, delay);', "typeof delay === 'number'"],
    ['timer = setTimeout(close, 5);', "typeof timer === 'undefined'"],
    ['timer = setTimeout(close, 5);', "// typeof timer === 'number'"],
    ['timer = Number(setTimeout(close, 5));', "typeof timer === 'number'"],
    ['timer = +setTimeout(close, 5);', "typeof timer === 'number'"],
    ['state = { timer: setTimeout(close, 5), count: 0 };', 'Number.isInteger(state.count)'],
  ])
    it(`suspects nothing in ${assignment} ${test}`, () => assert.equal(messageFor(assignment, test), 'It opens.'));
});
