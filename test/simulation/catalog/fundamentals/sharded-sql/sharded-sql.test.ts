// @tag slow
import assert from 'node:assert/strict';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { seeds } from '#harness/seeds.ts';
import { runAndListFailures } from '../../../scenario/playing.ts';

/** The second move takes shard A back to a server that has stopped it, and the third reuses another one. */
const moves = (parameters: string, count: number) =>
  compileOrThrow(`
    scenario "Three moves"
    system sharded-sql { rate 6, ${parameters} }
    seeds 1..${count}
    until 25s
    at 500ms {
      admin does "move A"
      wait until admin is up and admin has version = 2 within 20s
      admin does "move A"
      wait until admin is up and admin has version = 3 within 20s
      admin does "move B"
    }
    finally: db1 is serving with shard = "A" and db4 is serving with shard = "B" and db2 is not serving
    finally: r1 has version = 4 and r2 has version = 4 and occurrences of bought > 20
  `);

describe('moving shards under load', () => {
  for (const index of ['local', 'global']) {
    it(`loses no acknowledged write and ends, whatever fails, with a ${index} index`, () => {
      const faults = 'faults hostile, faults-until 8s, loss 5%, duplication 5%';
      assert.deepEqual(runAndListFailures(moves(`index ${index}, ${faults}`, seeds(100))), []);
    });
  }

  it('loses writes if the old server keeps serving, even without any fault', () => {
    const failures = runAndListFailures(moves('flaw the-old-server-keeps-serving', 10));
    assert.match(failures.join('\n'), /Order \d+ was acknowledged, but db\d, which owns shard [AB], doesn't have it\./);
  });
});
