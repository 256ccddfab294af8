import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';
import { casesOf, checkChallenge } from '../../../src/authoring/check/challenges.ts';
import { ChallengesFile } from '../../../src/course/pack/challenges/schema.ts';
import { localPool } from '../../harness/local-pool.ts';

const page = readFileSync(new URL('../../../docs/teaching/challenges.md', import.meta.url), 'utf8');
const [EXAMPLE] = v.parse(ChallengesFile, parse(/```yaml\r?\n(.*?)```/s.exec(page)[1])).challenges;

async function problemsOf(challenge, rows) {
  const solution = `flowchart LR\n  users --> api --> db[(PostgreSQL, split into ${rows} rows)]`;
  const problems = [];
  await checkChallenge({ cases: casesOf(challenge, solution) }, localPool(), (_file, _at, message) =>
    problems.push(message.split('.')[0]),
  );
  return problems;
}

describe("the pack check of the manual's challenge", () => {
  it('reports a solution that only holds with some of the numbers', async () =>
    assert.deepEqual(await problemsOf(EXAMPLE, 12), ['The solution should hold in "viral-post", variant 2']));

  it('reports a load that the stock answer carries', async () =>
    assert.deepEqual(await problemsOf({ ...EXAMPLE, numbers: { likes: 10 } }, 12), [
      'The stock answer should break in "viral-post", variant 1',
    ]));
});
