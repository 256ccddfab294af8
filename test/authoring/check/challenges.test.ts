// @tag slow
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';
import { buildChallengeCases, checkChallenge } from '#authoring/check/challenges.ts';
import { ChallengesFile } from '#course/pack/challenges/schema.ts';
import { localPool } from '#harness/local-pool.ts';

const page = readFileSync(new URL('../../../docs/teaching/challenges.md', import.meta.url), 'utf8');
const [EXAMPLE] = v.parse(ChallengesFile, parse(/```yaml\r?\n(.*?)```/s.exec(page)[1])).challenges;

const solutionWith = (rows) => `flowchart LR\n  users --> api --> db[(PostgreSQL, split into ${rows} rows)]`;

async function problemsOf(challenge, solution) {
  const problems = [];
  const noting = (kind) => (_file, _at, message) => problems.push(`${kind}: ${message.split('.')[0]}`);
  const packed = { challenge, cases: buildChallengeCases(challenge, solution), accepted: [] };
  await checkChallenge(packed, localPool(), noting('error'), noting('warning'));
  return problems;
}

describe("the pack check of the manual's challenge", () => {
  const growing = { ...EXAMPLE, numbers: { likes: [1000, 10_000] } };

  it('finds it fair', async () => assert.deepEqual(await problemsOf(EXAMPLE, solutionWith(40)), []));

  it('reports a solution that only holds with some of the numbers', async () =>
    assert.deepEqual(await problemsOf(growing, solutionWith(4)), [
      'error: The solution should hold in "viral-post", variant 2',
    ]));

  it("says if a proof breaks with a mechanism that couldn't act", async () => {
    const result = { outcome: 'broke', fact: 'Codes waited.', remarks: ['Priority can’t act in SQS.'], setup: {} };
    const cases = [{ name: 'The alternative', expected: 'held', input: { challenge: EXAMPLE, variant: 0 } }];
    const [pool, messages] = [{ assess: async () => ({ results: [result] }) }, []];
    await checkChallenge({ challenge: EXAMPLE, cases }, pool, (_file, _at, message) => messages.push(message));
    assert.match(messages.join(), /should hold .* Codes waited\. Priority can’t act in SQS\.$/);
  });

  it('scales the solution with the numbers', async () =>
    assert.deepEqual(await problemsOf({ ...growing, proofs: { scale: { split: [1, 10] } } }, solutionWith(4)), []));

  it('only warns of an unfair load', async () =>
    assert.deepEqual(await problemsOf({ ...EXAMPLE, numbers: { likes: 10_500 } }, solutionWith(24)), [
      'warning: The solution fails in "viral-post", variant 1, with its numbers rounded to one digit',
    ]));

  it('warns of an incident that any design survives', async () => {
    const incident = { box: 'counter', fault: 'slow', seconds: 0.02 };
    const boxes = [{ ...EXAMPLE.boxes[0], takes: { seconds: 0.01 } }];
    const [warning] = await problemsOf({ ...EXAMPLE, kind: 'incident', incident, boxes }, undefined);
    assert.match(warning, /^warning: .* held in 6 of 7 blind tries .* no mechanism/);
  });
});
