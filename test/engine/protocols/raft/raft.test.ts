import assert from 'node:assert/strict';
import { DEFAULT_RAFT, raftSystem, type RaftParameters } from '../../../../src/engine/protocols/raft/system.ts';
import { MILLISECOND, SECOND } from '../../../../src/engine/sim/time.ts';
import { crash, restart } from '../runs.ts';
import { answers, ask, CLIENT, cluster, completions, leaders, notes } from './cluster.ts';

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
      ...everyone.map((node) => crash(2000, node)),
      ...everyone.map((node) => restart(2500, node)),
      ask(4000, 'get x'),
    ]);
    run.advanceUntil(6 * SECOND);
    assert.deepEqual(answers(run), [7, 7]);
    assert.equal(notes(run, 'recovered').length, 5);
  });

  it('numbers commands so that a crashed client never reuses a number', () => {
    const run = cluster([ask(1000, 'add x 1'), crash(1500, CLIENT), restart(1600, CLIENT), ask(1700, 'add x 1')]);
    run.advanceUntil(3 * SECOND);
    assert.deepEqual(
      completions(run).map(({ serial, value }) => [serial, value]),
      [
        [1, 1],
        [2, 2],
      ],
    );
  });

  it('refuses invalid parameters, and says why', () => {
    const invalid: readonly (readonly [Partial<RaftParameters>, RegExp])[] = [
      [{ electionTimeoutMax: 1 }, /longest election timeout .* below the shortest/],
      [{ heartbeatInterval: 150 * MILLISECOND }, /followers would start elections/],
      [{ servers: 0 }, /at least one server, not 0/],
      [{ servers: 3, spares: 3 }, /Of 3 servers 3 can't wait to be added/],
      [{ spares: -1 }, /Of 5 servers -1 can't wait to be added/],
      [{ clients: -1 }, /clients is 0 or more, not -1/],
      [{ clients: 1, readers: 2 }, /fewer clients \(1\) than read-only clients \(2\)/],
      [{ batch: 0 }, /at least one entry, not 0/],
      [{ snapshotThreshold: -1 }, /0 entries \(no snapshots\) or more, not -1/],
      [{ snapshotChunk: 0.5 }, /0 records \(all of them\) or more, not 0.5/],
      [{ sessionLimit: -1 }, /0 \(no limit\) or more, not -1/],
      [{ clockDriftBound: 1_000_000 }, /parts per million from 0 to 999999, not 1000000/],
    ];
    for (const [parameters, why] of invalid) assert.throws(() => raftSystem({ ...DEFAULT_RAFT, ...parameters }), why);
  });
});
