import assert from 'node:assert/strict';
import { CodePlaces } from '../../../../../src/course/grader/grading/replay/code-places.ts';
import { Task } from '../../../../../src/course/grader/realm/task.ts';

/** Records steps of a run. Lines are given with the innermost first. */
function recording() {
  const places = new CodePlaces({
    declarationOf: (name) => `the declaration of ${name}`,
    placeOf: ({ line }) => `line ${line}`,
  });
  const effect =
    (kind: string) =>
    (...lines: number[]) =>
      places.did(
        kind,
        lines.map((line) => ({ file: 'a.ts', line })),
      );
  let steps = 0;
  return {
    places,
    write: effect('write'),
    send: effect('send'),
    call: (name: string, work = () => undefined) =>
      places.call(name, () => {
        work();
        return new Task();
      }),
    /** Ends the step. @returns its place, which later steps may still change */
    endStep() {
      const step = steps++;
      places.endStep(step);
      return (method?: string) => places.at(step, method);
    },
  };
}

describe('the line behind a step', () => {
  it('is its first write with a known line, even after a send', () => {
    const { send, write, endStep } = recording();
    send(1);
    write();
    write(2);
    write(3);
    send(4);
    assert.equal(endStep()(), 'line 2');
  });

  it('is its send, unless a method is asked for', () => {
    const { call, send, endStep } = recording();
    call('A.get');
    send(8);
    const placeOf = endStep();
    assert.equal(placeOf(), 'line 8');
    assert.equal(placeOf('A.get'), 'the declaration of A.get');
  });

  it('is in the outer method, if that sends after an inner one has returned', () => {
    const { call, send, endStep } = recording();
    call('A.tell', () => {
      call('B.tell');
      send(10);
    });
    assert.equal(endStep()('A.tell'), 'line 10');
  });

  it("is the first method that ran if there is no effect, not counting the test's own checks", () => {
    const { places, call, endStep } = recording();
    call('A.check');
    places.beginStep();
    call('A.first');
    call('A.second');
    assert.equal(endStep()(), 'the declaration of A.first');
  });

  it('is the earlier write of a method that returns after a wait', () => {
    const { call, write, endStep } = recording();
    const tasks = [call('A.wait'), call('A.save', () => write(5))];
    endStep();
    for (const task of tasks) task.settle({ kind: 'returned', text: '1' });
    assert.equal(endStep()(), 'line 5');
  });

  it('is the caller of a helper that several lines call', () => {
    const [HELPER, ONE_CALLER, ANOTHER_CALLER] = [9, 5, 7];
    const { write, endStep } = recording();
    write(HELPER, ONE_CALLER, 20);
    const first = endStep();
    write(HELPER, ANOTHER_CALLER);
    const second = endStep();
    assert.deepEqual([first(), second()], [`line ${ONE_CALLER}`, `line ${ANOTHER_CALLER}`]);
  });

  it('is the outermost line if all of them are reached in several ways', () => {
    const { write, endStep } = recording();
    write(9, 12);
    const first = endStep();
    write(9, 5);
    endStep();
    write(12, 11);
    endStep();
    assert.equal(first(), 'line 12');
  });

  it('is unknown if the step has only set a timer', () => {
    const { places, endStep } = recording();
    places.did('set-timer', [{ file: 'a.ts', line: 1 }]);
    assert.equal(endStep()(), undefined);
  });
});
