import assert from 'node:assert/strict';
import * as v from 'valibot';
import { SimulationView, type Action } from '../../src/contract/simulation.ts';
import type { Values } from '../../src/simulations/kit/definition.ts';
import { valuesOf } from '../../src/simulations/parameters.ts';
import { replicatedStoreSimulation } from '../../src/simulations/replicated-store/definition.ts';
import { createSession } from '../harness/sessions.ts';

const [S1, S2, S3, C1, C2, C3] = [0, 1, 2, 3, 4, 5] as const;
const CUT: Action = {
  kind: 'partition',
  groups: [
    [S1, C1],
    [S2, S3, C2, C3],
  ],
};
const tell = (node: number, command: string): Action => ({ kind: 'command', node, command });

/** The view at a certain second, after the learner has acted at others. */
async function viewAfter(
  deeds: readonly (readonly [seconds: number, action: Action])[],
  seconds: number,
  values: Values = {},
): Promise<SimulationView> {
  const session = createSession('replicated-store', valuesOf(replicatedStoreSimulation.parameters, values));
  for (const [at, action] of deeds) {
    await session.seek({ time: at * 1_000_000 });
    await session.act(action);
  }
  return v.parse(SimulationView, await session.seek({ time: seconds * 1_000_000 }));
}

const operations = ({ elements }: SimulationView) =>
  elements.operations.map(({ client, label, result, problem }) => [client, label, result, problem?.kind ?? null]);

describe('the simulation of a replicated store', () => {
  it('marks the write that a clock has lost, and accepts new values of R and W', async () => {
    const behind: Action = { kind: 'clock', node: S2, offset: -1_000_000, drift: 0 };
    const view = await viewAfter(
      [
        [0.5, behind],
        [2, tell(C1, 'write x 1')],
        [2.5, tell(C2, 'write x 2')],
      ],
      4,
      { store: 2, writeQuorum: 1 },
    );
    assert.deepEqual(operations(view), [
      [C1, 'write x 1', 'ok', null],
      [C2, 'write x 2', 'ok', 'lost'],
    ]);
    assert.deepEqual(
      view.elements.series.filter(({ chart }) => chart === 'Latency').map(({ points }) => points[0]![1] / 1000),
      [1, 1],
    );
  });

  it('shows every request of a client, however many there are', async () => {
    const writes = Array.from({ length: 10 }, (_, place) => `write x ${place + 1}`);
    const view = await viewAfter(
      writes.map((write, place) => [1 + place / 10, tell(C1, write)] as const),
      3,
    );
    assert.deepEqual(
      operations(view),
      writes.map((write) => [C1, write, 'ok', null]),
    );
    assert.equal(view.elements.series.find(({ chart }) => chart === 'Latency')?.points.length, 10);
  });

  it('shows what consistency costs in each region when nothing is broken', async () => {
    const latencies = async (store: number) => {
      const { elements } = await viewAfter(
        [
          [1, tell(C1, 'write x 1')],
          [2, tell(C1, 'read x')],
          [3, tell(C3, 'read x')],
        ],
        5,
        { store },
      );
      return elements.series
        .filter(({ chart }) => chart === 'Latency')
        .map(({ points }) => points.map(([, latency]) => latency / 1000));
    };
    assert.deepEqual(await latencies(0), [[1, 1], [1]]);
    assert.deepEqual(await latencies(1), [[163, 82], [110]]);
  });

  it('shows what remains of CAP in each region', async () => {
    const letters = async (seconds: number, values: Values) =>
      (await viewAfter([[1, CUT]], seconds, values)).elements.groups.map(({ note }) => note);
    assert.deepEqual(await letters(0.5, {}), ['', '', '']);
    assert.deepEqual(await letters(1.5, {}), ['A, not C', 'Neither C nor A', 'Neither C nor A']);
    assert.deepEqual(await letters(5, {}), ['A, not C', 'A, not C', 'A, not C']);
    assert.deepEqual(await letters(5, { failover: 1 }), ['A, not C', 'Neither C nor A', 'Neither C nor A']);
    assert.deepEqual(await letters(5, { store: 1 }), ['C, not A', 'C and A', 'C and A']);
    assert.deepEqual(await letters(5, { store: 2 }), ['Neither C nor A', 'A, not C', 'A, not C']);
  });

  it('compares the sides of a partition, without irrelevant rows', async () => {
    const deeds = [
      [1, CUT],
      [1.5, tell(C1, 'write x 1')],
      [2, tell(C2, 'write x 2')],
      [2.5, tell(C1, 'read x')],
      [5, { kind: 'heal' }],
      [7, tell(C1, 'write x 3')],
    ] as const;
    const table = async (store: number) =>
      (await viewAfter(deeds, 9, { store })).elements.tables.map(({ columns, rows }) => [
        columns.join(),
        ...rows.map(({ name, cells }) => `${name}: ${cells.join()}`),
      ]);
    assert.deepEqual(await table(1), [
      ['served,median,p99', 'Virginia: 0 of 2,,', 'Oregon, Ireland: 1 of 1,339 ms,339 ms'],
    ]);
    assert.deepEqual(await table(3), [
      [
        'served,median,p99,stale by up to,lost writes',
        'Virginia: 2 of 2,1 ms,1 ms,499 ms,1',
        'Oregon, Ireland: 1 of 1,1 ms,1 ms,,',
      ],
    ]);
    assert.deepEqual((await viewAfter([], 9, { requests: 5 })).elements.tables, []);
  });
});
