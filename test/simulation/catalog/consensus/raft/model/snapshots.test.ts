import assert from 'node:assert/strict';
import { crash, restart } from '../../../models/runs.ts';
import { advance, ask, cluster, notes, servers } from './cluster.ts';

const writes = (count: number) => Array.from({ length: count }, (_, i) => ask(1000 + i * 30, `set x${i} ${i}`));

describe('snapshots', () => {
  it('are taken after a number of executed entries, and replace them', () => {
    const run = cluster(3000, writes(12), { snapshotThreshold: 5 });
    for (const { log, machine, state } of servers(run)) {
      assert.equal(log.state.baseIndex, 10);
      assert.equal(log.lastIndex, 12);
      assert.equal(state.lastApplied, 12);
      assert.equal(state.commitIndex, 12);
      assert.equal(log.state.snapshot?.records.filter((record) => 'key' in record).length, 10);
      assert.equal(machine.contents().size, 12);
      assert.throws(() => log.entryAt(10), /The log has entries 11 to 12, and no entry 10/);
    }
    const taken = notes(run, 'snapshot-taken').flatMap(({ node, index }) => (node === 0 ? [index] : []));
    assert.deepEqual(taken, [5, 10]);
  });

  it('are taken when an operator asks for them, by all servers or by one', () => {
    const run = cluster(0, [...writes(3), ask(1500, 'snapshot n2'), ask(2000, 'snapshot')]);
    const coveredAt = (time: number) => servers(advance(run, time)).map(({ log }) => log.state.baseIndex);
    assert.deepEqual(coveredAt(1700), [0, 3, 0, 0, 0]);
    assert.deepEqual(coveredAt(3000), [3, 3, 3, 3, 3]);
    assert.equal(notes(run, 'snapshot-taken').length, 5);
  });

  it('arrive complete through a network that loses, duplicates and reorders their parts', () => {
    const options = { snapshotThreshold: 6, snapshotChunk: 1, loss: 0.2, duplication: 0.2, retryTimeout: 100_000 };
    for (let seed = 1; seed <= 20; seed++) {
      const run = cluster(16_000, [crash(500, 3), ...writes(20), restart(9000, 3)], { ...options, seed });
      assert.ok(notes(run, 'snapshot-installed').some(({ node }) => node === 3));
      assert.deepEqual(servers(run)[3]?.machine.toRecords(), servers(run)[0]?.machine.toRecords(), `seed ${seed}`);
    }
  });
});
