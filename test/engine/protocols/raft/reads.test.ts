import assert from 'node:assert/strict';
import { leaseDuration } from '../../../../src/engine/protocols/raft/reads.ts';
import type { RaftParameters } from '../../../../src/engine/protocols/raft/system.ts';
import { MILLISECOND, SECOND } from '../../../../src/engine/sim/time.ts';
import { answers, ask, cluster, completions, notes, servers } from './cluster.ts';

describe('reads', () => {
  it('through the log take one entry each', () => {
    const run = cluster([ask(1000, 'set x 1'), ask(1200, 'get x'), ask(1400, 'get x')]);
    run.advanceUntil(2 * SECOND);
    assert.equal(servers(run)[0]?.log.lastIndex, 3);
  });

  for (const reads of ['read-index', 'lease'] as const) {
    describe(reads === 'lease' ? 'by lease' : 'by read index', () => {
      it('take no entries otherwise, and a leader begins with an entry of its own', () => {
        const run = cluster([ask(1000, 'set x 1'), ask(1200, 'get x'), ask(1400, 'get y')], { reads });
        run.advanceUntil(2 * SECOND);
        assert.deepEqual(answers(run), [1, 1, null]);
        const { log } = servers(run)[0]!;
        assert.deepEqual(
          [1, 2].map((index) => log.entryAt(index).kind),
          ['no-op', 'command'],
        );
        assert.equal(log.lastIndex, 2);
        assert.deepEqual(
          notes(run, 'read-served').map(({ by, index }) => [by, index]),
          [
            [reads, 2],
            [reads, 2],
          ],
        );
      });

      it('are answered by the only server of a cluster', () => {
        const run = cluster([ask(1000, 'get x', 1)], { reads, servers: 1 });
        run.advanceUntil(2 * SECOND);
        assert.deepEqual(answers(run), [null]);
      });
    });
  }

  it('by lease need no messages between servers', () => {
    const quiet = (reads: RaftParameters['reads']) => {
      const count = (gets: number) => {
        const run = cluster(
          Array.from({ length: gets }, (_, i) => ask(1010 + i, 'get x')),
          { reads, heartbeatInterval: 50 * MILLISECOND },
        );
        run.advanceUntil(1400 * 1000);
        assert.equal(completions(run).length, gets);
        return [...run.trace].filter(({ kind, node }) => kind === 'send' && node !== null && node < 5).length - gets;
      };
      return count(5) - count(0);
    };
    assert.equal(quiet('lease'), 0);
    assert.ok(quiet('read-index') >= 5 * 8);
  });

  it('by lease rely on a promise for as long as the slowest and the fastest clock allow', () => {
    const table: [number, number, number][] = [
      [150_000, 0, 149_998],
      [150_000, 100, 149_968],
      [150_000, 20_000, 144_115],
      [150_000, 500_000, 49_998],
      [150_000, 999_999, 0],
      [2, 0, 0],
      [1, 0, 0],
    ];
    for (const [electionTimeoutMin, clockDriftBound, expected] of table)
      assert.equal(
        leaseDuration({ electionTimeoutMin, clockDriftBound }),
        expected,
        String([electionTimeoutMin, clockDriftBound]),
      );
  });
});
