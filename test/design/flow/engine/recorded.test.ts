// @tag slow
/** A sample of what real servers did, recorded by `test/full/flows.test.ts` with `DSM_RECORD=1`. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { CONSTRUCTS, SERVERS } from '#design/flow/language/constructs.ts';
import { searchModelOutcomes } from './outcomes.ts';

for (const server of SERVERS)
  describe(`the model of ${server}`, () => {
    const lines = readFileSync(new URL(`${server.toLowerCase()}.jsonl`, import.meta.url), 'utf8');
    const workloads = lines
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));

    it('has a recording for each construct that can lead to "safe"', () => {
      const recorded = new Set(workloads.flatMap(({ constructs }) => constructs));
      const missing = Object.entries(CONSTRUCTS).filter(
        ([name, { servers }]) => servers.includes(server) && !recorded.has(name),
      );
      assert.deepEqual(
        missing.map(([name]) => name),
        [],
      );
    });

    for (const workload of workloads)
      it(`allows what the server did: ${workload.transactions.map((each) => each.join('; ')).join(' against ')}`, () => {
        const { outcomes } = searchModelOutcomes(server, workload);
        assert.deepEqual(
          workload.outcomes.filter((outcome) => !outcomes.has(outcome)),
          [],
        );
      });
  });
