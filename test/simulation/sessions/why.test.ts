// @tag slow
import assert from 'node:assert/strict';
import type { SimulationView } from '#shared/contract/simulation/simulation.ts';
import { namesOf } from '#engine/sim/names.ts';
import { Run } from '#engine/sim/run.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { raftSimulation } from '#simulation/catalog/consensus/raft/definition.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { createSession } from '#harness/sessions.ts';
import { fitting } from '../catalog/fitting.ts';
import { fieldOf, stepToFirstLeader } from '../catalog/sessions.ts';

describe("the reason for a field's value", () => {
  it('is the step that set it, and the events that led there', async () => {
    const session = createSession('raft', { seed: 3 });
    const { leader, view } = await stepToFirstLeader(session);
    const { cursor } = view;
    await session.seek({ step: cursor.step + 40 });
    const { text, chain, isCut } = await session.why(leader, 'role');
    assert.equal(text, `n${leader + 1}: role is “leader” since step ${cursor.step}.`);
    assert.equal(isCut, false);
    assert.equal(chain[0]?.node, leader);
    assert.deepEqual(
      chain.map(({ kind }) => kind),
      ['timer', 'send', 'deliver', 'send', 'deliver', 'note', ...chain.slice(6).map(() => 'note')],
    );
    assert.match(chain.at(5)?.title ?? '', /becomes leader/);
  });

  it('may be that it never changed', async () => {
    const session = createSession('raft');
    await session.seek({ step: 5 });
    assert.deepEqual(await session.why(0, 'commitIndex'), {
      branch: 0,
      step: 5,
      node: 0,
      label: 'commitIndex',
      text: 'n1: commitIndex is “0” since step 1.',
      chain: await session.events(0, 1),
      isCut: false,
    });
    const before = createSession('raft');
    assert.equal((await before.why(0, 'role')).text, 'n1: role is “down” from the start.');
  });

  it('may go back to a command or a fault', async () => {
    const session = createSession('raft', { seed: 3 });
    const { leader } = await stepToFirstLeader(session);
    await session.act({ kind: 'command', node: 5, command: 'set x 1' });
    await session.seek({ time: 2_000_000 });
    const { chain } = await session.why(5, 'serial');
    assert.equal(chain[0]?.kind, 'command');
    await session.act({ kind: 'crash', node: leader });
    const crashed = await session.why(leader, 'role');
    assert.deepEqual(
      crashed.chain.map(({ kind, node }) => [kind, node]),
      [['crash', leader]],
    );
  });

  it('is right for every field of every simulation: the value was different before, and each event was caused by the previous one', async () => {
    for (const [type] of simulations) {
      const session = createSession(type, fitting(type, { seed: 5, faults: 2 }));
      const answers = [];
      for (const { id, fields } of (await session.seek({ step: 400 })).nodes)
        for (const { label, value } of fields) answers.push({ id, value, ...(await session.why(id, label)) });
      // Many fields change in the same steps.
      const views = new Map<number, SimulationView>();
      const viewAt = async (step: number): Promise<SimulationView> => {
        const view = views.get(step) ?? (await session.seek({ step }));
        views.set(step, view);
        return view;
      };
      for (const { id, label, value, text, chain } of answers) {
        const [, since] = / since step (\d+)\.$/.exec(text) ?? [];
        if (since === undefined) continue;
        assert.equal(fieldOf(await viewAt(Number(since)), id, label), value, `${type}: ${text}`);
        assert.notEqual(fieldOf(await viewAt(Number(since) - 1), id, label), value, `${type}: ${text}`);
        const links = chain.filter(({ kind }) => kind !== 'note');
        assert.equal(links.at(-1)?.step, Number(since));
        links.slice(1).forEach(({ cause }, index) => assert.equal(cause, links[index]?.id));
      }
    }
  });

  it('is found in a long run without blocking the thread', async () => {
    let yields = 0;
    const session = createSession('raft', { seed: 3, nodes: 3, thinkTime: 20_000 }, async () => void yields++);
    const view = await session.seek({ step: 8_000 });
    const follower = view.nodes.findIndex(({ role }) => role === 'follower');
    yields = 0;
    const { text } = await session.why(follower, 'role');
    assert.match(text, /^n\d: role is “follower” since step \d+\.$/);
    assert.ok(yields >= 12, `${yields} yields`);
  });

  it('is cut off if it goes far back', async () => {
    // Two proposers that keep each other from getting through: each message is the answer to the one before.
    const session = createSession('paxos', { wishes: 2, backOff: 0, messageTime: 10_000, seed: 1 });
    await session.seek({ step: 300 });
    const { chain, isCut } = await session.why(2, 'promised ballot');
    assert.equal(isCut, true);
    assert.equal(chain.filter(({ kind }) => kind !== 'note').length, 12);
    assert.deepEqual((await session.inspectEvent(chain[0]!.id)).event, chain[0]);
  });

  it("is refused for a field that doesn't exist", async () => {
    const session = createSession('raft');
    await assert.rejects(session.why(17, 'role'), /There is no node 17: this simulation has nodes 0 to 5\./);
    await assert.rejects(session.why(0, 'color'), /n1 shows no “color” after step 0\./);
  });
});

describe("the reason for a field's value, compared with a look at every moment", () => {
  it('is found wherever the change is within a searched part', async () => {
    const session = createSession('raft', { seed: 3 });
    const { leader, view } = await stepToFirstLeader(session);
    const { cursor } = view;
    // Steps are looked through backwards: 500 at first, then 1,000.
    for (const back of [0, 1, 499, 500, 501, 1_499, 1_500, 1_501]) {
      await session.seek({ step: cursor.step + back });
      const { text } = await session.why(leader, 'role');
      assert.equal(text, `n${leader + 1}: role is “leader” since step ${cursor.step}.`, `${back} steps back`);
    }
  });

  it('is the latest change', async () => {
    const values = resolveValues(raftSimulation.parameters, { seed: 9, faults: 3 });
    const session = createSession('raft', { seed: 9, faults: 3 });
    const system = raftSimulation.build(values);
    const run = new Run({ system, seed: 9, schedule: raftSimulation.schedule?.(values) ?? [] });
    run.advanceTo(1_300);
    const termAt = (step: number) =>
      raftSimulation
        .describeNode(run.at(step).nodes[0]!, namesOf(system))
        .fields.find(({ label }) => label === 'currentTerm')?.value;
    let since = 0;
    for (let step = 1; step <= 1_300; step++) {
      if (termAt(step) !== termAt(step - 1)) since = step;
      if (step % 130 !== 0 || termAt(step) === undefined) continue;
      await session.seek({ step });
      assert.match((await session.why(0, 'currentTerm')).text, new RegExp(` since step ${since}\\.$`));
    }
  });
});
