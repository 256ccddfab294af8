import assert from 'node:assert/strict';
import { gradeInProcess } from './in-process.ts';
import { request } from './support.ts';

/** What a case prints, after an earlier one has used up its own limits. */
async function printed(body: string): Promise<readonly string[]> {
  const cases = `early: (t) => { for (let i = 0; i < 1100; i++) t.learner.call('log', i); },\nlate: (t) => { ${body} },`;
  const { events } = await gradeInProcess(request('export const log = (text) => console.log(text);', cases));
  const late = events.slice(events.findLastIndex(({ kind }) => kind === 'case-started'));
  return late.flatMap((event) => (event.kind === 'output' ? [event.text] : []));
}

const numbers = (from: number, count: number, prefix = ''): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${from + index}`);

describe('the output of a case that prints a lot', () => {
  it('is the beginning and the end, with a note on the omitted part', async () => {
    assert.deepEqual(await printed(`for (let i = 0; i < 3000; i++) t.learner.call('log', i);`), [
      ...numbers(0, 500),
      '[2,001 lines with 7,504 characters left out]',
      ...numbers(2501, 499),
    ]);
  });

  it('ends with the part from the failing seed', async () => {
    const run = `for (let i = 0; i < 100; i++) t.learner.call('log', t.seed + ':' + i); t.expect.ok(t.seed < 8, 'no');`;
    assert.deepEqual((await printed(`t.seeds(50, (t) => { ${run} });`)).slice(504), [
      '5:99',
      '[200 lines with 780 characters left out]',
      'seed 8:',
      ...numbers(0, 100, '8:'),
    ]);
  });

  it('has only as many characters and lines as anyone can read', async () => {
    const cut = `${'x'.repeat(10_000)}… [90,000 more characters]`;
    assert.deepEqual(await printed(`for (let i = 0; i < 10; i++) t.learner.call('log', 'x'.repeat(100_000));`), [
      ...new Array<string>(5).fill(cut),
      '[1 line with 10,026 characters left out]',
      ...new Array<string>(4).fill(cut),
    ]);
    assert.deepEqual(await printed(`t.learner.call('log', 'a\\n'.repeat(300));`), [
      `${'a\n'.repeat(249)}a… [101 more characters]`,
    ]);
  });
});
