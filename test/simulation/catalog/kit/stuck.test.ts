// @tag slow
import assert from 'node:assert/strict';
import type { Action } from '#shared/contract/simulation/simulation.ts';
import type { ThreePhaseMessage } from '#simulation/catalog/consensus/three-phase-commit/model/messages.ts';
import { Participant } from '#simulation/catalog/consensus/two-phase-commit/model/participant.ts';
import type { TwoPhaseMessage } from '#simulation/catalog/consensus/two-phase-commit/model/messages.ts';
import { namesOf } from '#engine/sim/names.ts';
import { Random } from '#engine/sim/random.ts';
import { Run } from '#engine/sim/run.ts';
import type { Simulator } from '#engine/sim/simulator.ts';
import { MILLISECOND, SECOND } from '#engine/sim/time.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { simulationOfType } from '#simulation/catalog/registry.ts';
import { seeds } from '#harness/seeds.ts';
import { createSession } from '#harness/sessions.ts';
import { nodeConditions } from '#simulation/catalog/kit/stuck.ts';
import {
  collectDoubts as threePhaseDoubts,
  collectParts as partsOfThreePhase,
} from '#simulation/catalog/consensus/three-phase-commit/doubt.ts';
import {
  waysOut as waysOutOfThreePhase,
  whoIsBlocked,
} from '#simulation/catalog/consensus/three-phase-commit/waiting-for.ts';
import { findDoubts, leftInDoubt } from '#simulation/catalog/consensus/two-phase-commit/doubt.ts';
import { waysOut } from '#simulation/catalog/consensus/two-phase-commit/waiting-for.ts';
import { repair } from '../repairs.ts';
import { viewAfter } from '../sessions.ts';
import type { Values } from '#simulation/catalog/kit/definition.ts';

/** A run of a simulation, and whether it counts as stuck. */
function runOf(type: string, changes: Readonly<Record<string, number>>) {
  const definition = simulationOfType(type);
  const values = resolveValues(definition.parameters, changes);
  const system = definition.build(values);
  const run = new Run({ system, seed: 1, schedule: [] });
  const act = (action: Action) => run.act(run.at(run.steps).now, action);
  return {
    run,
    act,
    stuck: () => definition.stuck?.({ simulator: run.at(run.steps), values, nameOf: namesOf(system) }),
  };
}

const noted = ({ trace }: Run<unknown>, name: string, from = 0) =>
  [...trace].slice(from).some(({ kind, payload }) => kind === 'note' && (payload as { note: string }).note === name);

/** Every set of crashed nodes and of cut directions among three. */
function* statesOfThree(): Generator<readonly Action[]> {
  const links = [0, 1, 2].flatMap((from) => [1, 2].map((ahead) => [from, (from + ahead) % 3] as const));
  for (let down = 0; down < 8; down++) {
    for (let cut = 0; cut < 64; cut++) {
      yield [
        ...[0, 1, 2].filter((node) => down & (1 << node)).map((node): Action => ({ kind: 'crash', node })),
        ...links.filter((_, index) => cut & (1 << index)).map(([from, to]): Action => ({ kind: 'cut', from, to })),
      ];
    }
  }
}

describe('a run that can make no progress', () => {
  it('is recognized even if there is a leader, which may be heard but not hear', () => {
    for (const actions of statesOfThree()) {
      const { run, act, stuck } = runOf('raft', { nodes: 3, start: 1 });
      // The faults strike between two rounds of heartbeats.
      run.advanceUntil(90 * MILLISECOND);
      for (const action of actions) act(action);
      const isStuck = stuck() !== undefined;
      act({ kind: 'command', node: 3, command: 'set x 1' });
      run.advanceUntil(6 * SECOND);
      assert.equal(noted(run, 'committed'), !isStuck, JSON.stringify(actions));
    }
  });

  for (const [type, changes, progress] of [
    ['raft', { nodes: 3 }, 'leader'],
    ['multi-paxos', { nodes: 3 }, 'took-over'],
    ['paxos', { layout: 1, nodes: 3 }, 'chosen'],
  ] as const) {
    it(`is recognized exactly in the right states of three nodes: ${type}`, () => {
      for (const actions of statesOfThree()) {
        const { run, act, stuck } = runOf(type, changes);
        run.advanceTo(run.at(0).nodes.length);
        for (const action of actions) act(action);
        const isStuck = stuck() !== undefined;
        // In Paxos, nodes propose what they are told to.
        if (type === 'paxos')
          for (const { id, status } of run.at(run.steps).nodes)
            if (status === 'up') act({ kind: 'command', node: id, command: `v${id}` });
        run.advanceUntil(6 * SECOND);
        assert.equal(noted(run, progress), !isStuck, JSON.stringify(actions));
      }
    });
  }

  it('has exactly the participants that nobody tells the decision, whatever is crashed and cut', () => {
    const random = Random.fromSeed(5);
    let blocked = 0;
    const trials = seeds(600);
    for (let trial = 0; trial < trials; trial++) {
      const cooperative = trial % 2;
      const { run, act, stuck } = runOf('two-phase-commit', { participants: 3, cooperative });
      run.advanceTo(4);
      act({ kind: 'command', node: 0, command: 'T1' });
      run.advanceTo(random.between(5, 22));
      for (let node = 0; node < 4; node++)
        if (random.chance(0.35)) act({ kind: random.chance(0.8) ? 'crash' : 'pause', node });
      for (let from = 0; from < 4; from++)
        for (let to = 0; to < 4; to++) if (from !== to && random.chance(0.25)) act({ kind: 'cut', from, to });
      const head = () => run.at(run.steps) as Simulator<TwoPhaseMessage>;
      const inDoubt = () =>
        head()
          .nodes.filter(
            ({ life, status }) => status === 'up' && life instanceof Participant && life.capture().inDoubt.has('T1'),
          )
          .map(({ id }) => id);
      const blockedNow = () =>
        findDoubts(head()).flatMap((doubt) => leftInDoubt(doubt, nodeConditions(head()), cooperative === 1));
      const left = blockedNow();
      const what = `trial ${trial}`;
      assert.equal(stuck() !== undefined, left.length > 0, what);
      run.advanceUntil(20 * SECOND);
      // All nodes that were predicted to stay in doubt do. Others may have joined them, since a request to vote was on
      // its way.
      for (const node of left) assert.ok(inDoubt().includes(node), what);
      assert.deepEqual(blockedNow(), inDoubt(), what);
      const [doubt] = findDoubts(head());
      if (!doubt || inDoubt().length === 0) continue;
      blocked++;
      const waiting = inDoubt();
      // The suggested repairs let the transaction go on.
      const [way = []] = waysOut(doubt, nodeConditions(head()), cooperative === 1);
      assert.ok(way.length > 0, what);
      repair(run, way);
      run.advanceUntil(40 * SECOND);
      for (const node of waiting) assert.ok(!inDoubt().includes(node), `${what}: ${JSON.stringify(way)}`);
    }
    assert.ok(blocked > trials / 12, `${blocked} were blocked`);
  });

  it("has exactly the nodes of three-phase commit that crashed in the middle and can't ask anybody who knows", () => {
    const random = Random.fromSeed(8);
    let blocked = 0;
    const trials = seeds(2000);
    for (let trial = 0; trial < trials; trial++) {
      const { run, act, stuck } = runOf('three-phase-commit', { participants: 3 });
      const head = () => run.at(run.steps) as Simulator<ThreePhaseMessage>;
      run.advanceTo(4);
      act({ kind: 'command', node: 0, command: 'T1' });
      run.advanceTo(random.between(5, 30));
      // Nodes that come back after a crash are the ones that block.
      for (let node = 0; node < 4; node++) if (random.chance(0.6)) act({ kind: 'crash', node });
      run.advanceTo(run.steps + random.between(0, 12));
      for (const { id, status } of head().nodes)
        if (status === 'crashed' && random.chance(0.5)) act({ kind: 'restart', node: id });
      run.advanceTo(run.steps + random.between(0, 20));
      for (const { id: node, status } of head().nodes)
        if (status === 'up' && random.chance(0.2)) act({ kind: random.chance(0.5) ? 'crash' : 'pause', node });
      for (let from = 0; from < 4; from++)
        for (let to = 0; to < 4; to++) if (from !== to && random.chance(0.25)) act({ kind: 'cut', from, to });
      const unfinished = () =>
        head()
          .nodes.filter((node) => partsOfThreePhase(node).has('T1'))
          .map(({ id }) => id);
      const blockedNow = () => threePhaseDoubts(head()).flatMap((doubt) => whoIsBlocked(doubt, nodeConditions(head())));
      const isAnybodyUp = () => head().nodes.some(({ status }) => status === 'up');
      const what = `trial ${trial}`;
      const left = blockedNow();
      assert.equal(stuck() !== undefined, left.length > 0, what);
      if (trial % 2 === 0) {
        run.advanceUntil(20 * SECOND);
        // All nodes that were predicted to be blocked are. Others may have joined them.
        for (const node of left) assert.ok(unfinished().includes(node), what);
        const expected = unfinished().filter((node) => !isAnybodyUp() || head().nodes[node]!.status === 'up');
        assert.deepEqual(blockedNow(), expected, what);
      }
      const waiting = blockedNow();
      const [doubt] = threePhaseDoubts(head());
      if (!doubt || waiting.length === 0) continue;
      blocked++;
      // The suggested repairs let them go on.
      const fewest = isAnybodyUp() ? waiting.length : 1;
      const [way = []] = waysOutOfThreePhase(doubt, nodeConditions(head()));
      assert.ok(way.length > 0, what);
      repair(run, way);
      run.advanceUntil(40 * SECOND);
      assert.ok(
        waiting.filter((node) => !unfinished().includes(node)).length >= fewest,
        `${what}: ${JSON.stringify(way)}`,
      );
    }
    assert.ok(blocked > trials / 20, `${blocked} were blocked`);
  });

  const stuckAfter = async (type: string, values: Values, deeds: string) =>
    (await viewAfter(type, values, deeds)).stuck;

  it('comes with the problem, its reason, and the remedy', async () => {
    const after = (deeds: string) => stuckAfter('raft', { seed: 3 }, `go 0.4; crash n1; pause n2; ${deeds}`);
    assert.deepEqual(await after('cut n3 n4; cut n5 n3'), {
      what: 'No server can reach a majority.',
      why: 'Electing a leader or committing an entry takes answers from 3 of n1, n2, n3, n4 and n5. n1 has crashed. n2 is paused. The best-connected server reaches only n4 and n5, counting itself. Messages already in flight may still count.',
      remedy: 'Restart n1, or resume n2, or heal the cut from n3 to n4 or from n5 to n3.',
    });
    assert.equal(await after('cut n3 n4; cut n5 n3; mend n3 n4'), null);
  });

  it("may have a leader that is heard but doesn't hear", async () => {
    const deaf = 'go 0.09; cut n2 n1; cut n3 n1; cut n4 n1';
    assert.deepEqual(await stuckAfter('raft', { start: 1 }, deaf), {
      what: "n1 is the leader but can't hear a majority.",
      why: 'Electing a leader or committing an entry takes answers from 3 of n1, n2, n3, n4 and n5. n1 gets answers only from itself and n5. But every running server hears its heartbeats, so none starts an election.',
      remedy:
        'Heal the cut from n2 to n1, from n3 to n1 or from n4 to n1. Or crash n1, so that the others can elect a new leader.',
    });
    assert.equal(await stuckAfter('raft', { start: 1 }, `${deaf}; crash n1`), null);
  });

  it('suggests crashing such a leader only if the others are a majority without it', async () => {
    const stuck = await stuckAfter('raft', { start: 1 }, 'go 0.09; crash n4; crash n5; cut n2 n1');
    assert.match(stuck.what, /can't hear a majority/);
    assert.doesNotMatch(stuck.remedy, /crash/);
  });

  it('lists some remedies if more than one repair is needed', async () => {
    const stuck = await stuckAfter('raft', { seed: 3 }, 'go 0.4; crash n1; crash n2; crash n3; crash n4');
    assert.equal(stuck?.remedy, 'Restart n1 and n2; or restart n1 and n3; or restart n1 and n4; or similar repairs.');
  });

  it('is judged by the configuration in force', async () => {
    const after = (deeds: string) =>
      stuckAfter('raft', { seed: 3, nodes: 3, spares: 1 }, `go 0.4; tell c1 add n4; go 3; ${deeds}`);
    assert.equal(await after('crash n1'), null);
    for (const deeds of ['crash n1; crash n2', 'crash n1; crash n2; crash n3; crash n4'])
      assert.match((await after(deeds))?.why ?? '', /3 of n1, n2, n3 and n4/);
  });

  it("can't be a run of Paxos in which a value is chosen", async () => {
    assert.equal(await stuckAfter('paxos', { wishes: 1, seed: 1 }, 'go 1; crash a1; crash a2'), null);
  });

  it('is also recognized for Paxos Commit and for the lock', async () => {
    const remedy = async (deeds: string) => (await stuckAfter('paxos-commit', {}, `go 0.05; ${deeds}`))?.remedy;
    assert.equal(await remedy('crash s1; pause s2'), 'Restart s1, or resume s2.');
    const { stuck } = await createSession('paxos-commit').act({ kind: 'partition', groups: [[0], [1], [2]] });
    assert.equal(stuck?.remedy, 'Heal the cut between s1 and s2, between s1 and s3 or between s2 and s3.');
    assert.equal((await stuckAfter('lease', {}, 'go 0.05; pause lock'))?.what, 'No client can get the lock.');
  });
});
