/** Long stories. The short ones are in test/transcripts/grading. */
import assert from 'node:assert/strict';
import { Journal } from '../../../src/course/grader/grading/journal.ts';
import { LearnerError } from '../../../src/course/grader/realm/learner-error.ts';
import { ErrorValue } from '../../../src/course/grader/realm/wire.ts';

/** Each letter is a note, and each number a call of `f`. */
function storyOf(...events: readonly (string | number)[]): string {
  const journal = new Journal();
  for (const event of events) {
    if (typeof event === 'string') journal.note(event);
    else journal.callBack('f', [event]);
  }
  const { steps, isWhole } = journal.tell()!;
  return `${isWhole ? 'whole' : 'cut'}: ${steps.join(' ').replaceAll(/Your code calls f\((\d+)\)\./g, '$1')}`;
}

const numbers = (length: number, period = Infinity) => Array.from({ length }, (_, serial) => serial % period);
const GAP = '(Some steps are left out.)';

describe('the story of a failure', () => {
  it('has its last 30 sentences, after the last eight notes before them', () => {
    assert.equal(storyOf(...numbers(30, 7)), `whole: ${numbers(30, 7).join(' ')}`);
    const end = numbers(30).join(' ');
    assert.equal(storyOf(99, ...numbers(30)), `cut: ${end}`);
    assert.equal(storyOf(...'ABCDEFG', 99, 'H', 'I', ...numbers(30)), `cut: B C D E F G ${GAP} H I ${end}`);
  });

  it('stands for up to 3,999 events, and then for the last 2,000 and the last eight notes before them', () => {
    assert.equal(storyOf(...numbers(3_999, 1)), 'whole: 0 This happens 3999 times in a row.');
    const story = storyOf(...'ABCDEFGHI', ...numbers(3_990, 1), 'Z');
    assert.equal(story, 'cut: B C D E F G H I 0 This happens 1999 times in a row. Z');
  });

  it('keeps an early crash, however much happens afterwards', () => {
    const journal = new Journal();
    journal.crash([]);
    for (const serial of numbers(5_000)) journal.callBack('send', [serial]);
    const first = ['The machine crashes and restarts.', GAP, 'Your code calls send(4970).'];
    assert.deepEqual(journal.tell()?.steps.slice(0, 3), first);
  });

  it('names only the first and the last of many callbacks in one call', () => {
    const journal = new Journal();
    journal.call({ object: undefined, name: 'load', values: [] });
    for (const serial of numbers(30)) journal.callBack('evolve', [serial]);
    assert.deepEqual(journal.tell()?.steps, ['load() begins and calls evolve(0), 28 more and evolve(29).']);
  });

  it('gives only the name of an error that has no message', () => {
    const journal = new Journal();
    const call = { object: undefined, name: 'execute', values: [] };
    const thrown = new ErrorValue({ name: 'CircuitOpenError', message: '', stack: '', instanceOf: [] });
    journal.call(call);
    journal.end(call, { kind: 'threw', error: new LearnerError(thrown, []) });
    assert.deepEqual(journal.tell()?.steps, ['execute() throws CircuitOpenError.']);
  });
});
