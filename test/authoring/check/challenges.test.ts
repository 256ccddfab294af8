import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';
import { casesOf, checkBlindPlay, checkChallenge } from '../../../src/authoring/check/challenges.ts';
import { ChallengesFile } from '../../../src/course/pack/challenges/schema.ts';
import { localPool } from '../../harness/local-pool.ts';

const page = readFileSync(new URL('../../../docs/teaching/challenges.md', import.meta.url), 'utf8');
const [EXAMPLE] = v.parse(ChallengesFile, parse(/```yaml\r?\n(.*?)```/s.exec(page)[1])).challenges;

const solutionWith = (rows) => `flowchart LR\n  users --> api --> db[(PostgreSQL, split into ${rows} rows)]`;

async function problemsOf(challenge, rows) {
  const problems = [];
  await checkChallenge({ cases: casesOf(challenge, solutionWith(rows)) }, localPool(), (_file, _at, message) =>
    problems.push(message.split('.')[0]),
  );
  return problems;
}

describe("the pack check of the manual's challenge", () => {
  it('reports a solution that only holds with some of the numbers', async () =>
    assert.deepEqual(await problemsOf({ ...EXAMPLE, numbers: { likes: [10_500, 12_000] } }, 23), [
      'The solution should hold in "viral-post", variant 2',
    ]));

  async function warningsOf(challenge) {
    const warnings = [];
    await checkBlindPlay(
      { challenge, cases: casesOf(challenge, solutionWith(27)) },
      localPool(),
      (_file, _at, message) => warnings.push(message),
    );
    return warnings.join();
  }

  it('has no warning, since the number has a limit on both sides', async () =>
    assert.equal(await warningsOf(EXAMPLE), ''));

  it('warns of a range that has a round number in it', async () =>
    assert.match(await warningsOf({ ...EXAMPLE, numbers: { likes: 8000 } }), /with a guess of 20 for its only number/));

  it('warns of a range that has a number from the screen in it', async () =>
    assert.match(await warningsOf({ ...EXAMPLE, numbers: { likes: 10_500, rows: 26 } }), /with a guess of 26/));

  it('warns of a load that any design carries', async () =>
    assert.match(
      await warningsOf({ ...EXAMPLE, numbers: { likes: 10 } }),
      /held in 6 of 6 blind tries .* no mechanism/,
    ));

  it('warns of a load that enough of a mechanism carries', async () =>
    assert.match(
      await warningsOf({ ...EXAMPLE, numbers: { likes: 600 }, traffic: EXAMPLE.traffic.slice(0, 1) }),
      /every mechanism/,
    ));
});
