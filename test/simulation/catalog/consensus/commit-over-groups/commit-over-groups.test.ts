// @tag slow
import assert from 'node:assert/strict';
import { type Action } from '#shared/contract/simulation/simulation.ts';
import type { GroupMessage } from '#simulation/catalog/consensus/commit-over-groups/model/messages.ts';
import { Random } from '#engine/sim/random.ts';
import { Run } from '#engine/sim/run.ts';
import type { Simulator } from '#engine/sim/simulator.ts';
import { SECOND } from '#engine/sim/time.ts';
import { commitOverGroupsSimulation } from '#simulation/catalog/consensus/commit-over-groups/definition.ts';
import {
  conditionsOf,
  collectGroupDoubts,
  isLeftInDoubt,
} from '#simulation/catalog/consensus/commit-over-groups/doubt.ts';
import { waysOut } from '#simulation/catalog/consensus/commit-over-groups/waiting-for.ts';
import { seeds } from '#harness/seeds.ts';
import { repair } from '../../repairs.ts';
import { fieldOf, learnerAfter, STEADY, viewAfter } from '../../sessions.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';

const A1 = 0;
const A2 = 1;
const A3 = 2;
const B1 = 3;
const B2 = 4;
const B3 = 5;
const A = [A1, A2, A3];
const B = [B1, B2, B3];

/** T1 has begun at 100 ms, for two groups of three. */
const begun = (deeds: string) =>
  viewAfter('commit-over-groups', { ...STEADY, groups: 2 }, `go 0.1; tell a1 T1; ${deeds}`);

describe('the simulation of two-phase commit over groups', () => {
  it('accepts commands at any member, with groups by their names', async () => {
    const learner = await learnerAfter('commit-over-groups', STEADY, 'go 0.1');
    assert.ok(learner.view.nodes.every(({ command }) => command?.verb === 'Begin' && command.suggestion === 'T1'));
    await learner.follow('tell b2 T1 a c; go 0.3');
    await assert.rejects(learner.follow('tell a1 T1'), /T1 was used before/);
    await assert.rejects(learner.follow('tell a1 T2 d'), /"d" is none of the participants, which are a to c/);
  });

  it('continues when the leader of the coordinator has crashed, whether it had decided or not', async () => {
    for (const [outcome, time] of Object.entries({ 'T1 aborted': 0.125, 'T1 committed': 0.165 })) {
      const view = await begun(`go ${time}; crash a1; go 2`);
      for (const node of [A2, A3, B1, B2, B3]) assert.equal(fieldOf(view, node, 'decided'), outcome);
      assert.equal(view.stuck, null);
    }
  });
});

describe('blocked groups', () => {
  it('are reported with those that have lost their majority, and with the remedy', async () => {
    const down = await begun('go 0.145; crash a1; crash a2');
    assert.equal(down.stuck?.what, 'Group a has lost its majority.', 'what they have sent is still on its way');
    assert.deepEqual((await begun('go 0.145; crash a1; crash a2; go 1')).stuck, {
      what: "Groups a and b can't finish T1.",
      why: 'They voted for it, so group a decides, and a group needs 2 of its 3 members to agree on anything. a1 and a2 have crashed. Meanwhile they hold their resources.',
      remedy: 'Restart a1 or a2.',
    });
    const { stuck } = await viewAfter('commit-over-groups', STEADY, 'go 0.1; crash b1; pause b3');
    assert.deepEqual([stuck?.what, stuck?.remedy], ['Group b has lost its majority.', 'Restart b1, or resume b3.']);
    assert.equal((await begun('go 0.135; cut a2 a1; cut a3 a1; go 3')).stuck?.what, "Groups a and b can't finish T1.");
  });

  it('are exactly those that nobody tells the decision, whatever is crashed and cut', () => {
    const random = Random.fromSeed(4);
    let blocked = 0;
    const trials = seeds(500);
    for (let trial = 0; trial < trials; trial++) {
      const system = commitOverGroupsSimulation.build(
        resolveValues(commitOverGroupsSimulation.parameters, { groups: 2 }),
      );
      const run = new Run({ system, seed: trial });
      const head = (): Simulator<GroupMessage> => run.at(run.steps);
      const act = (action: Action) => run.act(head().now, action);
      run.advanceUntil(100_000);
      act({ kind: 'command', node: A1, command: 'T1' });
      run.advanceUntil(100_000 + random.between(20_000, 80_000));
      for (let node = 0; node < 6; node++)
        if (random.chance(0.25)) act({ kind: random.chance(0.8) ? 'crash' : 'pause', node });
      if (random.chance(0.2)) for (const from of [A2, A3]) act({ kind: 'cut', from, to: A1 });
      if (random.chance(0.5)) act({ kind: 'partition', groups: [A, B] });
      const what = `trial ${trial}`;
      const leftNow = () =>
        collectGroupDoubts(head()).filter((doubt) => isLeftInDoubt(doubt, head(), conditionsOf(head())));
      const inDoubt = () => collectGroupDoubts(head()).map(({ group }) => group);
      const left = leftNow().map(({ group }) => group);
      run.advanceUntil(20 * SECOND);
      // All groups that were predicted to stay in doubt do. Others may have joined them, since a request to vote was on
      // its way.
      for (const group of left) assert.ok(inDoubt().includes(group), what);
      const leftAtLast = leftNow().map(({ group }) => group);
      assert.deepEqual(leftAtLast, inDoubt(), what);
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
