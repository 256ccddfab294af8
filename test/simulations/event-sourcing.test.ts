import assert from 'node:assert/strict';
import * as v from 'valibot';
import { ElementsView, NO_ELEMENTS } from '../../src/contract/elements.ts';
import { FIRST_CLIENT } from '../../src/engine/protocols/event-sourcing/system.ts';
import { Run } from '../../src/engine/sim/run.ts';
import type { Schedule } from '../../src/engine/sim/schedule.ts';
import { eventSourcingSimulation } from '../../src/simulations/event-sourcing/definition.ts';
import { valuesOf } from '../../src/simulations/parameters.ts';
import { tell } from '../engine/protocols/runs.ts';

const nameOf = (node: number | null) =>
  node === null ? 'the network' : (['h1', 'store', 'h2', 'view', 'c1', 'c2', 'c3'][node] ?? '');

describe('the simulation of a bank on events', () => {
  /** Account A has $70 in two events, the second of them of an old kind. */
  const momentAt = (time: number, schedule: Schedule, changed: Record<string, number> = {}) => {
    const values = valuesOf(eventSourcingSimulation.parameters, {
      clients: 1,
      requests: 0,
      latencyMin: 10_000,
      latencyMax: 10_000,
      ...changed,
    });
    const run = new Run({ system: eventSourcingSimulation.build(values), seed: 1, schedule });
    run.advanceUntil(time * 1000);
    return { simulator: run.at(run.steps), values, nameOf, trace: run.trace, step: run.steps };
  };
  const elementsAt = (...args: Parameters<typeof momentAt>) =>
    v.parse(ElementsView, { ...NO_ELEMENTS, ...eventSourcingSimulation.elements?.(momentAt(...args)) });

  it("shows the log with its readers, and the sum of every stream's events", () => {
    const { lanes } = elementsAt(400, [tell(300, FIRST_CLIENT, 'withdraw A 50')], { snapshotEvery: 3 });
    assert.deepEqual(
      lanes.map(
        ({ name, entries }) =>
          `${name} ${entries.map(({ mark, settled }) => (settled ? mark : `(${mark})`)).join(' ')}`,
      ),
      ['log A+100 A−30 B+50 (A−50)', 'account A +100 −30 −50', 'account B (+50)'],
    );
    assert.deepEqual(
      lanes.map(({ cursors }) => cursors),
      [[{ name: 'view v1', position: 3 }], [{ name: 'snapshot', position: 3 }], []],
    );
    assert.deepEqual(
      lanes[1]!.entries.map(({ after }) => after),
      ['$100 at version 1', '$70 at version 2', '$20 at version 3'],
    );
    assert.deepEqual(
      lanes[0]!.entries.map(({ after }) => after),
      ['A has $100, B has $0', 'A has $70, B has $0', 'A has $70, B has $50', 'A has $20, B has $50'],
    );
    assert.match(lanes[0]!.entries[1]!.label, /A: withdrawn \$30, stored as “paid 3000 cents”/);
  });

  it('shows every request of a client, however many there are', () => {
    const requests = Array.from({ length: 10 }, (_, place) => `deposit A ${place + 1}`);
    const { operations } = elementsAt(
      2_000,
      requests.map((request, place) => tell(300 + 100 * place, FIRST_CLIENT, request)),
    );
    assert.deepEqual(
      operations.map(({ label, result }) => [label, result]),
      requests.map((request) => [request, 'ok']),
    );
  });
});
