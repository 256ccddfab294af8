import assert from 'node:assert/strict';
import type { SimulationView } from '../../src/contract/simulation.ts';
import { type Action } from '../../src/contract/simulation.ts';
import type { Values } from '../../src/simulations/kit/definition.ts';
import { leaseSimulation } from '../../src/simulations/lease/definition.ts';
import { createSession, restoreSession, type Session } from '../harness/sessions.ts';
import { examplesOf } from './guides.ts';
import { foundIn, searchIn } from './searches.ts';
import { fieldOf, violated } from './sessions.ts';

const [STORE, C1, C2] = [1, 2, 3] as const;

/** An action, and its time in milliseconds. */
type Deed = readonly [at: number, action: Action];

const work = (at: number, node: number): Deed => [at, { kind: 'command', node, command: 'work' }];

async function at(session: Session, ms: number): Promise<SimulationView> {
  return session.seek({ time: ms * 1000 });
}

async function after(session: Session, ...deeds: readonly Deed[]): Promise<Session> {
  for (const [ms, action] of deeds) {
    await at(session, ms);
    await session.act(action);
  }
  return session;
}

/** When something was first said, in milliseconds. */
async function whenFirst(session: Session, title: string): Promise<number> {
  const found = (await session.events(0, 500)).find((event) => event.title === title);
  assert.ok(found, `“${title}” did not happen`);
  return found.time / 1000;
}

describe('the simulation of a lock', () => {
  it('gives each client its tasks, at times drawn from the seed', async () => {
    const session = createSession('lease', { clients: 3, pieces: 2 });
    const view = await at(session, 20_000);
    assert.equal(fieldOf(view, STORE, 'value'), '6');
    assert.deepEqual(
      [2, 3, 4].map((node) => fieldOf(view, node, 'pieces done')),
      ['2', '2', '2'],
    );
    const other = await at(createSession('lease', { clients: 3, pieces: 2, seed: 2 }), 2_000);
    assert.notDeepEqual(other.nodes, (await at(createSession('lease', { clients: 3, pieces: 2 }), 2_000)).nodes);
  });
});

const exampleOf = (id: string) => examplesOf('leases-and-fencing').find((each) => each.id === id)!;
const exampleSession = (id: string, changes: Values = {}) =>
  createSession('lease', { ...exampleOf(id).parameters, ...changes });

/** Checks what a guide says about a run. */
describe('the guides of the topic on leases', () => {
  const PAUSED = [
    work(100, C1),
    [200, { kind: 'pause', node: C1 }],
    work(250, C2),
    work(250, C2),
  ] as const satisfies readonly Deed[];

  it('without-fencing', async () => {
    const session = await after(exampleSession('without-fencing'), ...PAUSED);
    assert.equal(fieldOf(await at(session, 1_400), STORE, 'value'), '2');
    await after(session, [1_500, { kind: 'resume', node: C1 }]);
    let view = await at(session, 1_510);
    assert.deepEqual([fieldOf(view, STORE, 'value'), violated(view)], ['1', ['order-of-holders', 'no-lost-update']]);
    view = await at(session, 2_000);
    assert.deepEqual(
      [fieldOf(view, STORE, 'value'), fieldOf(view, C1, 'pieces done'), fieldOf(view, C2, 'pieces done')],
      ['2', '1', '2'],
    );

    const careful = await after(exampleSession('without-fencing', { lastLook: 0 }), ...PAUSED, [
      1_500,
      { kind: 'resume', node: C1 },
    ]);
    view = await at(careful, 1_600);
    assert.deepEqual([fieldOf(view, STORE, 'value'), violated(view)], ['2', []]);
    assert.equal(await whenFirst(careful, 'c1 gives up its lease'), 1_500);

    const late = exampleSession('without-fencing', { lastLook: 0 });
    const slowLink: Action = {
      kind: 'link',
      from: C1,
      to: STORE,
      quality: { latency: { kind: 'constant', value: 2_000_000 }, loss: 0, duplication: 0 },
    };
    await after(late, work(100, C1), [200, slowLink], work(250, C2), work(250, C2));
    view = await at(late, 2_339);
    assert.deepEqual(
      [fieldOf(view, STORE, 'value'), await whenFirst(late, 'c1 → store: write 1 (token 1)')],
      ['2', 340],
    );
    view = await at(late, 2_340);
    assert.deepEqual([fieldOf(view, STORE, 'value'), violated(view)], ['1', ['order-of-holders', 'no-lost-update']]);
  });

  it('search-for-the-lost-update', async () => {
    const { parameters } = exampleOf('search-for-the-lost-update');
    const method = 'breadth-first';
    const view = await restoreSession(foundIn(leaseSimulation, parameters, { method }).saved).snapshot();
    // A timer that is fired by hand says nothing about clocks, so only the update is lost.
    assert.deepEqual(
      [violated(view), view.nodes[STORE]!.log.map(({ label }) => label)],
      [['no-lost-update'], ['write 1', 'write 1']],
    );
    const { end, counts } = searchIn(leaseSimulation, { ...parameters, flaw: 0 }, { method });
    assert.deepEqual([end.kind, Math.floor(counts.worlds / 1_000)], ['exhausted', 13]);
  });
});
