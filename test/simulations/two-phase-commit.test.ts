import assert from 'node:assert/strict';
import type { SimulationView } from '../../src/contract/simulation.ts';
import { valuesOf } from '../../src/simulations/parameters.ts';
import { createSession, restoreSession, type Session } from '../harness/sessions.ts';
import { twoPhaseSimulation } from '../../src/simulations/two-phase-commit/definition.ts';
import { foundIn } from './searches.ts';
import { fieldOf } from './sessions.ts';

/** A message takes 10 ms, so that moments can be named. */
const STEADY = { participants: 2, latencyMin: 10_000, latencyMax: 10_000 };
const [C, P1, P2] = [0, 1, 2] as const;

async function told(session: Session, time: number, node: number, command: string): Promise<SimulationView> {
  await session.seek({ time });
  return session.act({ kind: 'command', node, command });
}

function stateOf({ nodes }: SimulationView, node: number): readonly (string | undefined)[] {
  const described = nodes[node];
  return [described?.role, described?.summary];
}

describe('the simulation of two-phase commit', () => {
  it('suggests the possible commands for each node, with a new name', async () => {
    const session = createSession('two-phase-commit', { ...STEADY, coordinators: 2 });
    const offers = ({ nodes }: SimulationView) =>
      nodes.map(({ name, command }) => `${name}: ${command?.verb} ${command?.suggestion}`);
    assert.deepEqual(offers(await session.snapshot()), [
      'c1: Begin T1',
      'c2: Begin T1',
      'p1: Abort T1',
      'p2: Abort T1',
    ]);
    const begun = await told(session, 100_000, 1, 'T4 p2');
    assert.deepEqual(offers(begun), ['c1: Begin T5', 'c2: Begin T5', 'p1: Abort T4', 'p2: Abort T4']);
    assert.deepEqual(offers(await session.seek({ time: 50_000 })), [
      'c1: Begin T1',
      'c2: Begin T1',
      'p1: Abort T1',
      'p2: Abort T1',
    ]);
    assert.equal(begun.messages.map(({ to }) => begun.nodes[to]?.name).join(), 'p2');
  });

  it("refuses a name that is taken, a missing participant, and commands that aren't for participants", async () => {
    const session = createSession('two-phase-commit', STEADY);
    await told(session, 100_000, C, 'T1');
    await assert.rejects(told(session, 300_000, C, 'T1'), {
      name: 'RangeError',
      message: 'T1 was used before, and each transaction needs its own name: choose another one, such as T2.',
    });
    await assert.rejects(told(session, 300_000, C, 'T2 p3'), /"p3" is none of the participants, which are p1 to p2/);
    await assert.rejects(told(session, 300_000, P1, 'T2 p1'), /Name only the transaction to abort here/);
    await assert.rejects(session.configure({ latencyMin: 20_000 }), /20000|20 ms/);
    const saved = session.save();
    saved.branches[0]?.schedule.push({ at: 400_000, action: { kind: 'command', node: C, command: 'T1' } });
    assert.throws(() => restoreSession(saved), /T1 was used before/);
  });

  it("lets transactions begin by themselves, even after a user's action", async () => {
    const session = createSession('two-phase-commit', { ...STEADY, transactionsEvery: 100_000 });
    await session.seek({ time: 500_000 });
    await session.act({ kind: 'crash', node: P2 });
    await session.act({ kind: 'restart', node: P2 });
    const view = await session.seek({ time: 3_000_000 });
    assert.match(fieldOf(view, P1, 'decided') ?? '', /u2\d committed/);
    assert.deepEqual(await restoreSession(session.save()).snapshot(), view);
  });
});

describe('a search of two-phase commit in the panel', () => {
  const STAY_DOWN = { restarts: 0 };
  const breadthFirst = (changes: Record<string, number>, bounds: Record<string, number> = {}) =>
    foundIn(twoPhaseSimulation, changes, { method: 'breadth-first', bounds });

  it('finds that it blocks if nodes stay down, with and without cooperation', async () => {
    for (const cooperative of [0, 1]) {
      const { found, report, saved } = breadthFirst({ cooperative }, STAY_DOWN);
      assert.deepEqual([found.property, found.length], ['nonblocking', 6]);
      assert.equal(report.headline, '“Nonblocking” is violated after 6 steps.');
      assert.match(
        report.details.join(' '),
        /^p\d is in doubt about T1, and nothing that can still happen will tell it more\. No shorter run within these bounds violates a property\. The run shows where it ends/,
      );
      const view = await restoreSession(saved).snapshot();
      assert.deepEqual(
        [C, P1, P2].map((node) => stateOf(view, node)),
        [
          ['down', 'on disk: no commit'],
          ['in doubt', 'T1 held, waits for c'],
          ['in doubt', 'T1 held, waits for c'],
        ],
      );
      // A run can't show that nothing more would happen.
      assert.ok(view.properties.every(({ violation }) => violation === null));
    }
  });

  it('finds an equally short path with symmetry', () => {
    const values = valuesOf(twoPhaseSimulation.parameters, {});
    for (const aborts of [0, 1]) {
      const { symmetry } = twoPhaseSimulation.search!.problem(values, {
        participants: 3,
        transactions: 1,
        aborts,
        crashes: 1,
        restarts: 1,
      });
      assert.deepEqual(symmetry?.nodes, aborts === 0 ? [1, 2, 3] : [2, 3]);
    }
  });

  it('opens a run of the small system, which can be continued with its own commands', async () => {
    const session = restoreSession(breadthFirst({ coordinators: 2, participants: 5 }, STAY_DOWN).saved);
    const view = await session.snapshot();
    assert.deepEqual(
      view.nodes.map(({ name }) => name),
      ['c', 'p1', 'p2'],
    );
    assert.equal(view.nodes[C]?.command?.suggestion, 'T2');
    await session.act({ kind: 'restart', node: C });
    const after = await session.seek({ time: 2_000_000 });
    assert.deepEqual(
      [P1, P2].map((node) => fieldOf(after, node, 'decided')),
      ['T1 aborted', 'T1 aborted'],
    );
    await told(session, 2_000_000, C, 'T2 p2');
  });
});
