/** A sample of what real servers did, recorded by `test/full/flows.test.ts` with `DSM_RECORD=1`. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { modelOutcomes } from './pairs.ts';

for (const server of ['PostgreSQL', 'MySQL'])
  describe(`the model of ${server}`, () => {
    const lines = readFileSync(new URL(`${server.toLowerCase()}.jsonl`, import.meta.url), 'utf8')
      .trim()
      .split('\n');
    for (const pair of lines.map((line) => JSON.parse(line)))
      it(`allows what the server did at ${pair.level}: ${pair.transactions.map((each) => each.join('; ')).join(' against ')}`, () => {
        const allowed = modelOutcomes(server, pair);
        assert.deepEqual(
          pair.outcomes.filter((outcome) => !allowed.has(outcome)),
          [],
        );
      });
  });
