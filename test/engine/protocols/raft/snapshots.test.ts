import assert from 'node:assert/strict';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { crash, restart } from '../runs.ts';
import { ask, cluster, notes, servers } from './cluster.ts';

const writes = (from: number, count: number, key = 'x') =>
  Array.from({ length: count }, (_, i) => ask(from + i * 30, `set ${key}${i} ${i}`));

describe('snapshots', () => {
  it('are taken after a number of executed entries, and replace them', () => {
    const run = cluster(writes(1000, 12), { snapshotThreshold: 5 });
    run.advanceUntil(3 * SECOND);
    for (const {
      log,
      machine,
      state: { lastApplied, commitIndex },
    } of servers(run)) {
      assert.deepEqual([log.state.baseIndex, log.lastIndex, lastApplied, commitIndex], [10, 12, 12, 12]);
      assert.equal(log.state.snapshot?.records.filter((record) => 'key' in record).length, 10);
      assert.equal(machine.contents().size, 12);
      assert.throws(() => log.entryAt(10), /The log has entries 11 to 12, and no entry 10/);
    }
    assert.deepEqual(
      notes(run, 'snapshot-taken')
        .filter(({ node }) => node === 0)
        .map(({ index }) => index),
      [5, 10],
    );
    assert.deepEqual(run.violations, []);
  });

  it('are taken when an operator asks for them, by all servers or by one', () => {
    const run = cluster([...writes(1000, 3), ask(1500, 'snapshot n2'), ask(2000, 'snapshot')]);
    run.advanceUntil(1700 * 1000);
    assert.deepEqual(
      servers(run).map(({ log }) => log.state.baseIndex),
      [0, 3, 0, 0, 0],
    );
    run.advanceUntil(3 * SECOND);
    assert.deepEqual(
      servers(run).map(({ log }) => log.state.baseIndex),
      [3, 3, 3, 3, 3],
    );
    assert.equal(notes(run, 'snapshot-taken').length, 5);
  });

  it('arrive complete through a network that loses, duplicates and reorders their parts', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const run = cluster(
        [crash(500, 3), ...writes(1000, 20), restart(9000, 3)],
        { snapshotThreshold: 6, snapshotChunk: 1, loss: 0.2, duplication: 0.2, retryTimeout: 100_000 },
        seed,
      );
      run.advanceUntil(16 * SECOND);
      const server = servers(run)[3];
      assert.ok(notes(run, 'snapshot-installed').some(({ node }) => node === 3));
      assert.deepEqual(server?.machine.toRecords(), servers(run)[0]?.machine.toRecords(), `seed ${seed}`);
      assert.deepEqual(run.violations, []);
    }
  });
});
