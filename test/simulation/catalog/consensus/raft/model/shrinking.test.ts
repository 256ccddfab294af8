// @tag slow
import assert from 'node:assert/strict';
import { RunShrinker } from '#engine/check/shrinking/run-shrinker.ts';
import { renameRaftCommand, withoutRaftNode } from '#simulation/catalog/consensus/raft/model/shrinking.ts';
import { withoutNode } from '#engine/check/shrinking/without-node.ts';
import { assertFails, assertMinimal } from '../../../../../engine/check/shrinking/minimality.ts';
import { raftMutants } from './mutants.ts';
import { clusters, findFailingRaftRun } from './shrink-mutants.ts';

/** Bugs that show soon, and need nothing but the servers' own code, or a few faults. */
const SAMPLE = [
  'two votes in one term',
  'election restriction missing',
  'log cut off behind an old message',
  'duplicates executed twice',
];

describe('a shrunk run that breaks Raft', () => {
  for (const name of SAMPLE) {
    it(`shows the same violation in a small part of it: ${name}`, () => {
      const mutant = raftMutants.find((each) => each.name === name)!;
      const run = findFailingRaftRun(mutant, 1, 300)!;
      const subject = clusters(mutant.create, run.property === 'progress');
      const result = new RunShrinker(subject, run).run();
      assert.ok(result.kind === 'minimal');
      const { smallest } = result;
      assert.ok(run.schedule.length > 100 && smallest.size.faults <= 4, `${smallest.size.faults} faults are left`);
      assertFails(subject, run.property, smallest);
      assertMinimal(subject, run.property, smallest);
    });
  }
});

describe('a simpler cluster', () => {
  it('has one node less, a spare before the last member', () => {
    const members = { servers: 4, spares: 1, clients: 2, readers: 1 };
    assert.deepEqual(withoutRaftNode(members, 0), { servers: 3, spares: 1, clients: 2, readers: 1 });
    assert.deepEqual(withoutRaftNode(members, 3), { servers: 3, spares: 0, clients: 2, readers: 1 });
    assert.deepEqual(withoutRaftNode(members, 4), { servers: 4, spares: 1, clients: 1, readers: 0 });
    assert.deepEqual(withoutRaftNode(members, 5), { servers: 4, spares: 1, clients: 1, readers: 1 });
    assert.equal(withoutRaftNode({ servers: 1, spares: 0, clients: 1, readers: 0 }, 0), undefined);
  });

  it('has commands about the remaining servers', () => {
    const rename = withoutNode(1);
    assert.equal(renameRaftCommand('members n1 n2 n3', rename), 'members n1 n2');
    assert.equal(renameRaftCommand('members n2', rename), undefined);
    assert.equal(renameRaftCommand('add n4', rename), 'add n3');
    assert.equal(renameRaftCommand('transfer n2', rename), undefined);
    assert.equal(renameRaftCommand('snapshot', rename), 'snapshot');
    assert.equal(renameRaftCommand('set x 1', rename), 'set x 1');
  });
});
