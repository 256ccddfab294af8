import assert from 'node:assert/strict';
import { type Action } from '../../src/contract/simulation.ts';
import type { GroupMessage } from '../../src/engine/protocols/commit-over-groups/messages.ts';
import { Random } from '../../src/engine/sim/random.ts';
import { Run } from '../../src/engine/sim/run.ts';
import type { Simulator } from '../../src/engine/sim/simulator.ts';
import { SECOND } from '../../src/engine/sim/time.ts';
import { commitOverGroupsSimulation } from '../../src/simulations/commit-over-groups/definition.ts';
import { conditionsOf, doubtsOf, isLeftInDoubt } from '../../src/simulations/commit-over-groups/doubt.ts';
import { waysOut } from '../../src/simulations/commit-over-groups/standing.ts';
import { seeds } from '../harness/seeds.ts';
import { createSession, type Session } from '../harness/sessions.ts';
import { repair } from './repairs.ts';
import { acted, crash, fieldOf } from './sessions.ts';

/** A message takes 10 ms, so that moments can be named. */
const STEADY = { latencyMin: 10_000, latencyMax: 10_000 };
const [A1, A2, A3, B1, B2, B3] = [0, 1, 2, 3, 4, 5] as const;

/** T1 has begun at 100 ms, for two groups of three. */
async function begun(parameters: Readonly<Record<string, number>> = {}): Promise<Session> {
  const session = createSession('commit-over-groups', { ...STEADY, groups: 2, ...parameters });
  await acted(session, 100_000, { kind: 'command', node: A1, command: 'T1' });
  return session;
}

describe('the simulation of two-phase commit over groups', () => {
  it('accepts commands at any member, with groups by their names', async () => {
    const session = createSession('commit-over-groups', STEADY);
    const { nodes } = await session.snapshot();
    assert.ok(nodes.every(({ command }) => command?.verb === 'Begin' && command.suggestion === 'T1'));
    await session.seek({ time: 100_000 });
    const view = await acted(session, 100_000, { kind: 'command', node: B2, command: 'T1 a c' });
    assert.deepEqual(
      view.messages.filter(({ type }) => type === 'begin').map(({ from, to }) => [from, to]),
      [[B2, B1]],
    );
    await assert.rejects(acted(session, 300_000, { kind: 'command', node: A1, command: 'T1' }), /T1 was used before/);
    await assert.rejects(
      acted(session, 300_000, { kind: 'command', node: A1, command: 'T2 d' }),
      /"d" is none of the participants, which are a to c/,
    );
  });

  it('continues when the leader of the coordinator has crashed, whether it had decided or not', async () => {
    for (const [time, outcome] of [
      [125_000, 'T1 aborted'],
      [165_000, 'T1 committed'],
    ] as const) {
      const session = await begun();
      await acted(session, time, crash(A1));
      const view = await session.seek({ time: 2_000_000 });
      assert.deepEqual(
        [A2, A3, B1, B2, B3].map((node) => fieldOf(view, node, 'decided')),
        Array.from({ length: 5 }, () => outcome),
        `crash at ${time} µs`,
      );
      assert.equal(view.stuck, null);
    }
  });
});

describe('blocked groups', () => {
  it('are reported with those that have lost their majority, and with the remedy', async () => {
    const session = await begun();
    const down = await acted(session, 145_000, crash(A1), crash(A2));
    assert.equal(down.stuck?.what, 'Group a has lost its majority.', 'what they have sent is still on its way');
    assert.deepEqual((await session.seek({ time: 1_000_000 })).stuck, {
      what: "Groups a and b can't finish T1.",
      why: 'They voted for it, so group a decides, and a group needs 2 of its 3 members to agree on anything. a1 and a2 have crashed. Meanwhile they hold their resources.',
      remedy: 'Restart a1 or a2.',
    });
    const idle = createSession('commit-over-groups', STEADY);
    await idle.seek({ time: 100_000 });
    const lost = await acted(idle, 100_000, crash(B1), { kind: 'pause', node: B3 });
    assert.equal(lost.stuck?.what, 'Group b has lost its majority.');
    assert.match(lost.stuck.remedy, /^Restart b1, or resume b3\.$/);
    const deaf = await begun();
    await acted(deaf, 135_000, { kind: 'cut', from: A2, to: A1 }, { kind: 'cut', from: A3, to: A1 });
    assert.equal((await deaf.seek({ time: 3_000_000 })).stuck?.what, "Groups a and b can't finish T1.");
    const single = createSession('commit-over-groups', { ...STEADY, members: 1 });
    await single.seek({ time: 100_000 });
    assert.match((await acted(single, 100_000, crash(1))).stuck?.why ?? '', /^b1 is the only member of group b\. /);
  });

  it('are exactly those that nobody tells the decision, whatever is crashed and cut', () => {
    const random = Random.fromSeed(4);
    let blocked = 0;
    const trials = seeds(500);
    for (let trial = 0; trial < trials; trial++) {
      const values = Object.fromEntries(
        commitOverGroupsSimulation.parameters.map(({ name, initial }) => [name, initial]),
      );
      const run = new Run({
        system: commitOverGroupsSimulation.build({ ...values, groups: 2 }),
        seed: trial,
        schedule: [],
      });
      const head = (): Simulator<GroupMessage> => run.at(run.steps);
      const act = (action: Action) => run.act(head().now, action);
      run.advanceUntil(100_000);
      act({ kind: 'command', node: A1, command: 'T1' });
      run.advanceUntil(100_000 + random.between(20_000, 80_000));
      for (let node = 0; node < 6; node++)
        if (random.chance(0.25)) act({ kind: random.chance(0.8) ? 'crash' : 'pause', node });
      if (random.chance(0.2)) for (const from of [A2, A3]) act({ kind: 'cut', from, to: A1 });
      if (random.chance(0.5))
        act({
          kind: 'partition',
          groups: [
            [A1, A2, A3],
            [B1, B2, B3],
          ],
        });
      const what = `trial ${trial}`;
      const leftNow = () => doubtsOf(head()).filter((doubt) => isLeftInDoubt(doubt, head(), conditionsOf(head())));
      const inDoubt = () => doubtsOf(head()).map(({ group }) => group);
      const left = leftNow().map(({ group }) => group);
      run.advanceUntil(20 * SECOND);
      // All groups that were predicted to stay in doubt do. Others may have joined them, since a request to vote was on
      // its way.
      assert.deepEqual(
        left.filter((group) => !inDoubt().includes(group)),
        [],
        what,
      );
      assert.deepEqual(
        leftNow().map(({ group }) => group),
        inDoubt(),
        what,
      );
      const [doubt] = leftNow();
      if (!doubt) continue;
      blocked++;
      const [way = []] = waysOut(doubt, head(), conditionsOf(head()));
      assert.ok(way.length > 0, what);
      repair(run, way);
      run.advanceUntil(40 * SECOND);
      assert.ok(!inDoubt().includes(doubt.group), `${what}: ${JSON.stringify(way)}`);
    }
    assert.ok(blocked > trials / 10, `${blocked} were blocked`);
  });
});
