import assert from 'node:assert/strict';
import { VerdictBuilder } from '../../src/lab/verdict-builder.ts';
import { timeless } from './support.ts';

describe('the verdict of a run that ends early', () => {
  it('keeps the first result of each requested case, blames the running one, and skips the others', () => {
    const heard: string[] = [];
    const builder = new VerdictBuilder(['a', 'b', 'c'], ({ kind }) => heard.push(kind));
    const passed = { id: 'a', state: 'passed', message: '', durationMs: 0 } as const;
    for (const message of ['', 'again']) builder.hear({ kind: 'case-ended', result: { ...passed, message } });
    for (const id of ['b', 'a', 'unknown']) builder.hear({ kind: 'case-started', id });
    const crash = { message: 'Gone.', location: { file: 'index.ts', line: 2, column: 3 } };
    assert.deepEqual(timeless(builder.finish({ kind: 'crashed', ...crash }).cases), [
      passed,
      { id: 'b', state: 'errored', ...crash, durationMs: 0 },
      { id: 'c', state: 'skipped', message: 'Not run, because the run ended in the case "b".', durationMs: 0 },
    ]);
    assert.deepEqual(heard, ['case-ended', 'case-started', 'case-ended', 'case-ended']);
  });

  it('gives each case the reason why none could run', () => {
    const told = { message: 'No.', location: { file: 'a', line: 2, column: 3 }, expected: '1', actual: '2' };
    const { cases } = new VerdictBuilder(['a'], () => undefined).finish({ kind: 'not-repeatable', ...told });
    assert.deepEqual(cases, [{ id: 'a', state: 'errored', ...told, durationMs: 0 }]);
  });
});
