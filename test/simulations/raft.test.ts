import assert from 'node:assert/strict';
import { Run } from '../../src/engine/sim/run.ts';
import { valuesOf } from '../../src/simulations/parameters.ts';
import { raftSimulation } from '../../src/simulations/raft/definition.ts';
import { createSession } from '../harness/sessions.ts';
import { fieldOf, learnerAfter } from './sessions.ts';

describe('the Raft simulation', () => {
  it('has words for the configuration, and for answers to clients, as the panel shows them', () => {
    const system = raftSimulation.build(valuesOf(raftSimulation.parameters, { nodes: 3, spares: 1 }));
    const run = new Run({
      system,
      seed: 1,
      schedule: [{ at: 1_000_000, action: { kind: 'command', node: 4, command: 'add x 2' } }],
    });
    run.advanceUntil(900_000);
    const read = (node: number, field: string) =>
      raftSimulation.vocabulary.valueOf(run.at(run.steps).nodes[node]!, field);
    assert.deepEqual(
      [read(0, 'configuration'), read(3, 'configuration'), read(4, 'answer')],
      ['{n1, n2, n3}', 'unknown', undefined],
    );
    run.advanceUntil(2_000_000);
    assert.equal(read(4, 'answer'), 2);
  });

  it('shows how reads are answered', async () => {
    const learner = await learnerAfter('raft', { reads: 2 }, 'go 1; tell c1 get x');
    const { view, session } = learner;
    const leader = view.nodes.findIndex(({ role }) => role === 'leader');
    assert.deepEqual([fieldOf(view, leader, 'lease'), fieldOf(view, leader, 'waiting reads')], ['held', '0']);
    await learner.follow('go 1.2');
    const events = await session.events(view.head.eventCount, 500);
    const answer = events.find(({ title }) => title === `n${leader + 1} answers a read by its lease`);
    assert.equal(answer?.reference?.section, 'section 6.4.1');
  });

  it('refuses commands that name a missing server', async () => {
    const learner = await learnerAfter('raft', { spares: 1 }, 'go 1');
    await assert.rejects(learner.follow('tell c1 add n7'), /There is no server n7: the servers are n1 to n6/);
    await assert.rejects(learner.follow('tell c1 members n1 x'), /a server is named n1, n2 and so on, not "x"/);
    await learner.follow('tell c1 add n6');
  });

  it('refuses a choice that it doesn’t have, and more readers than clients', async () => {
    const session = createSession('raft');
    await assert.rejects(
      session.configure({ reads: 3 }),
      /Reads is one of 0 \(through the log\), 1 \(read index\), 2 \(lease\), not 3/,
    );
    await assert.rejects(session.configure({ reads: 0.5 }), /not 0\.5/);
    await assert.rejects(
      session.configure({ readers: 2 }),
      /There are fewer clients \(1\) than read-only clients \(2\): raise one number, or lower the other\./,
    );
  });
});

describe('faults that happen by themselves', () => {
  const rough = { faults: 2, faultsUntil: 5_000_000, thinkTime: 100_000 };

  it('are drawn from the seed, and stop', async () => {
    const view = await createSession('raft', rough).seek({ time: 6_000_000 });
    assert.ok(
      view.nodes.every(({ status, slowdowns, clock }) => status === 'up' && slowdowns.slow === 0 && clock.drift === 0),
    );
    assert.deepEqual([view.cuts, view.changedLinks], [[], []]);
    const other = await createSession('raft', { ...rough, seed: 2 }).seek({ time: 3_000_000 });
    assert.notDeepEqual(other.nodes, (await createSession('raft', rough).seek({ time: 3_000_000 })).nodes);
  });
});
