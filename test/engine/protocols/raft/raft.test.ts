import assert from 'node:assert/strict';
import { DEFAULT_RAFT, raftSystem } from '../../../../src/engine/protocols/raft/system.ts';
import { MILLISECOND, SECOND } from '../../../../src/engine/sim/time.ts';
import { ask, CLIENT, cluster, completions, leaders, ms, notes } from './cluster.ts';

describe('Raft', () => {
  it('elects one leader from a cold start, and keeps it while nothing fails', () => {
    for (let seed = 1; seed <= 30; seed++) {
      const run = cluster([], {}, seed);
      run.advanceUntil(2 * SECOND);
      const [leader, ...others] = leaders(run);
      assert.ok(leader && others.length === 0);
      run.advanceUntil(10 * SECOND);
      assert.deepEqual(leaders(run), [leader]);
    }
  });

  it('recovers from its disks: a cluster that crashed as a whole has lost nothing committed', () => {
    const everyone = [0, 1, 2, 3, 4];
    const run = cluster([
      ask(1000, 'set x 7'),
      ...everyone.map((node) => ms(2000, { kind: 'crash', node })),
      ...everyone.map((node) => ms(2500, { kind: 'restart', node })),
      ask(4000, 'get x'),
    ]);
    run.advanceUntil(6 * SECOND);
    assert.deepEqual(
      completions(run).map(({ value }) => value),
      [7, 7],
    );
    assert.equal(notes(run, 'recovered').length, 5);
  });

  describe('sessions', () => {
    it('number commands so that a crashed client never reuses a number', () => {
      const run = cluster([
        ask(1000, 'add x 1'),
        ms(1500, { kind: 'crash', node: CLIENT }),
        ms(1600, { kind: 'restart', node: CLIENT }),
        ask(1700, 'add x 1'),
      ]);
      run.advanceUntil(3 * SECOND);
      assert.deepEqual(
        completions(run).map(({ serial, value }) => [serial, value]),
        [
          [1, 1],
          [2, 2],
        ],
      );
    });
  });

  it('refuses parameters that contradict each other, and says why', () => {
    assert.throws(
      () => raftSystem({ ...DEFAULT_RAFT, electionTimeoutMax: 1 }),
      /longest election timeout .* below the shortest/,
    );
    assert.throws(
      () => raftSystem({ ...DEFAULT_RAFT, heartbeatInterval: 150 * MILLISECOND }),
      /followers would start elections/,
    );
    assert.throws(() => raftSystem({ ...DEFAULT_RAFT, servers: 0 }), /at least one server/);
    assert.throws(() => raftSystem({ ...DEFAULT_RAFT, batch: 0 }), /at least one entry/);
  });
});
