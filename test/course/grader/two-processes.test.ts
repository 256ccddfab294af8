import assert from 'node:assert/strict';
import { canSplit, runInTwoProcesses } from '../../../src/course/grader/two-processes.ts';
import { python } from '../../../src/course/grader/languages/language.ts';
import type { GradeEvent, GradeRequest, GradingOutcome } from '../../../src/course/grader/verdict.ts';
import { request } from './support.ts';

const ASKED: GradeRequest = { ...request('', ''), language: python, cases: ['a', 'b', 'c', 'd'] };
const PRINTED: GradeEvent = { kind: 'output', text: 'loaded' };

/** Prints while it loads, and runs its cases. The later part is done first. */
function running(first: GradingOutcome, second: GradingOutcome) {
  const signals: (AbortSignal | undefined)[] = [];
  const heard: string[] = [];
  const outcome = runInTwoProcesses(
    ASKED,
    {},
    { handleEvent: (event) => heard.push(event.kind === 'case-started' ? event.id : event.kind) },
    async ({ cases }, { signal }, hearer) => {
      signals.push(signal);
      if (cases.includes('a') || second.kind !== 'cancelled') hearer.handleEvent(PRINTED);
      if (cases.includes('a')) await new Promise((resolve) => setImmediate(resolve));
      for (const id of cases) hearer.handleEvent({ kind: 'case-started', id });
      return cases.includes('a') ? first : second;
    },
  );
  return { outcome, heard, signals };
}

describe('cases in two processes', () => {
  const COMPLETED: GradingOutcome = { kind: 'completed' };

  it('are reported in their order, with earlier output once, and end as the second part does', async () => {
    for (const second of [COMPLETED, { kind: 'crashed', message: 'gone' }, { kind: 'cancelled' }] as const) {
      const { outcome, heard } = running(COMPLETED, second);
      assert.deepEqual([await outcome, heard], [second, ['output', 'a', 'b', 'c', 'd']]);
    }
  });

  it('end with the first part if that fails', async () => {
    const wrong: GradingOutcome = { kind: 'timed-out', message: 'too long' };
    const { outcome, heard, signals } = running(wrong, COMPLETED);
    assert.deepEqual([await outcome, heard], [wrong, ['output', 'a', 'b', 'c']]);
    assert.deepEqual([signals.length, signals[0]?.aborted, signals[1]], [2, true, undefined]);
  });

  it('stay together in TypeScript, and if a single run is requested', () => {
    assert.equal(canSplit(ASKED), true);
    const { language: _, ...typescript } = ASKED;
    assert.equal(canSplit(typescript), false);
    for (const more of [{ seed: 3 }, { cases: ['a', 'b'] }, { untilFailure: true }, { record: {} }, { replay: {} }])
      assert.equal(canSplit({ ...ASKED, ...more } as GradeRequest), false);
  });
});
