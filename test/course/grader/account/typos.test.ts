/** Slips in code that has the right idea. Their failures have to tell what the run shows, and guess no other cause. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { failureText } from '#course/grader/story.ts';
import { packExercises } from '../pack-exercises.ts';
import { file, sourceGrader } from '../support.ts';

/** The exercise, its first case that fails, the right and the wrong code, and what the learner reads. */
const SLIPS = [
  ['circuit-breaker', 'minimum-calls', 'until: Date.now() + ', 'until: ', /only 3 of 10 at once.*time of opening/s],
  ['circuit-breaker', 'minimum-calls', "'open') throw", "'opne') throw", /never behaves as open\. Follow/],
  ['saga-orchestrator', 'compensates', ": 'cancelled';", ": 'canceled';", /"canceled", but an order ends as/],
  [
    'saga-orchestrator',
    'crash-anywhere',
    '(order) => this.place(order)',
    '(_, order) => this.place(String(order))',
    /order "0", which nobody placed/,
  ],
  ['event-store', 'appends', ">('length')", ">('lenght')", /get\('lenght'\) returns undefined\. \[found nothing\]/],
  ['event-store', 'appends', '>(`position of', '>(`positon of', /^TypeError.*get\('positon of card-1 1'\)/s],
  [
    'idempotent-payments',
    'comes-back-late',
    'void this.#settleOpenPayments();',
    "if (!store.get('open') || store.get('opne')) void this.#settleOpenPayments();",
    /Hint: The restart didn’t resume.*get\('opne'\) returns undefined\. \[found nothing\]/s,
  ],
  [
    'idempotent-payments',
    'repeats-its-answer',
    'await this.#store.sync();',
    'if (entry.answer) await sleep(1); else if (entry.since === Date.now()) await this.#store.sync();',
    /Hint: The crash erased the write to "payment k\d"/,
  ],
  ['retry-policy', 'returns-the-answer', 'sleep(wait)', 'new Promise(() => {})', /call\(\),? waits at index\.ts:\d+/],
  ['projection', 'counts', '(cents[sale.product]', '(cents[sale.prodcut]', /Hint: Follow the result of value\(\)/],
] as const;

describe('the failure of a solution with a slip', () => {
  const grader = sourceGrader({ reuse: true });
  after(() => grader.dispose());

  async function gradeWith(id, caseId, right, wrong) {
    const exercise = packExercises.find((each) => each.id === id);
    const text = readFileSync(join(exercise.folder, 'solution/index.ts'), 'utf8');
    assert.ok(text.includes(right), `The solution no longer has ${right}`);
    const source = text.replace(right, wrong);
    const [result] = (await exercise.gradeIn(grader, undefined, [file('index.ts', source)], [caseId])).cases;
    return result;
  }

  for (const [id, caseId, right, wrong, told] of SLIPS)
    it(`leads to it: ${id}, ${wrong}`, async () =>
      assert.match(failureText(await gradeWith(id, caseId, right, wrong), {}), told));

  it('names the handler of a Raft server', async () => {
    const exercise = packExercises.find(({ id }) => id === 'raft-log');
    const [{ namedMethod }] = (await exercise.gradeMutant(grader, 'commits-earlier-terms')).cases;
    const [{ text }] = await exercise.mutant('commits-earlier-terms');
    assert.match(text.split('\n')[namedMethod.line - 1], /onMessage\(/);
  });
});
