import assert from 'node:assert/strict';
import type { SimulationView } from '../../src/contract/simulation.ts';
import { paxosSimulation } from '../../src/simulations/paxos/definition.ts';
import { createSession, restoreSession, type Session } from '../harness/sessions.ts';
import { foundIn } from './searches.ts';
import { fieldOf } from './sessions.ts';

/** Every message takes 10 ms, so the times in these tests are known. */
const STEADY = { latencyMin: 10_000, latencyMax: 10_000 };
const [P1, P2, A1, L1] = [0, 1, 2, 5] as const;

async function told(session: Session, time: number, node: number, command: string): Promise<SimulationView> {
  await session.seek({ time });
  return session.act({ kind: 'command', node, command });
}

describe('the simulation of Paxos', () => {
  it('accepts one value for each proposer, and none for others', async () => {
    const session = createSession('paxos', STEADY);
    const offers = ({ nodes }: SimulationView) =>
      nodes.map(({ command }) => (command ? `${command.verb} ${command.suggestion}` : null));
    assert.deepEqual(offers(await session.snapshot()), ['Propose x', 'Propose x', null, null, null, null]);
    assert.deepEqual(offers(await told(session, 100_000, P1, 'x')), ['Propose y', 'Propose y', null, null, null, null]);
    await assert.rejects(told(session, 200_000, P1, 'y'), {
      name: 'RangeError',
      message: 'p1 was told to propose x and sticks to it. Tell another proposer, or go back to an earlier moment.',
    });
    await assert.rejects(told(session, 200_000, P2, 'two words'), {
      name: 'SyntaxError',
      message: /A value is one word/,
    });
    await assert.rejects(told(session, 200_000, A1, 'y'), /a1 takes no commands: they are given to p1, p2/);
    await told(session, 50_000, P1, 'y');
  });

  it("can slow down a proposer's messages, and let one proposer start first", async () => {
    const session = createSession('paxos', { ...STEADY, messageTime: 10_000, backOff: 0, distinguished: 1 });
    await told(session, 100_000, P1, 'x');
    const view = await told(session, 125_000, P2, 'y');
    assert.deepEqual(
      view.nodes.map(({ slowdowns }) => slowdowns.slow),
      [10_000, 10_000, 0, 0, 0, 0],
    );
    assert.equal(fieldOf(await session.seek({ time: 1_000_000 }), L1, 'learned'), 'x in ballot 3');
  });

  it('can let proposers want values without commands', async () => {
    for (const [values, wishes] of [
      [{ wishes: 2 }, ['v1', 'v2']],
      [{ layout: 1, wishes: 1 }, ['v1', 'nothing', 'nothing']],
      [{ wishes: 7, proposers: 1 }, ['v1']],
    ] as const) {
      const view = await createSession('paxos', { ...STEADY, ...values }).seek({ time: 3_000_000 });
      assert.deepEqual(
        wishes.map((_, node) => fieldOf(view, node, 'wants')),
        wishes,
      );
      assert.match(fieldOf(view, view.nodes.length - 1, 'learned') ?? '', /^v\d in ballot/);
    }
  });
});

describe('a search of Paxos in the panel', () => {
  it("searches a system of its own, independent of the simulation's parameters", async () => {
    const { saved } = foundIn(
      paxosSimulation,
      { layout: 1, nodes: 7, backOff: 0, flaw: 2 },
      { method: 'breadth-first', bounds: { crashes: 0 } },
    );
    const session = restoreSession(saved);
    const view = await session.snapshot();
    assert.deepEqual(
      view.nodes.map(({ name }) => name),
      ['p1', 'p2', 'a1', 'a2', 'a3'],
    );
    assert.deepEqual(
      view.nodes.map(({ command }) => command?.verb),
      ['Propose', 'Propose', undefined, undefined, undefined],
    );
    assert.match(
      view.properties.find(({ id }) => id === 'agreement')?.violation?.message ?? '',
      /^Two values are chosen: x in ballot 1 by a\d, a\d, and y in ballot 2 by a\d, a\d\.$/,
    );
  });
});
