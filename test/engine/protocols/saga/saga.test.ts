import assert from 'node:assert/strict';
import { BreadthFirst } from '../../../../src/engine/check/search/breadth-first.ts';
import { Customer } from '../../../../src/engine/protocols/saga/customer.ts';
import type { SagaMessage, SagaNote } from '../../../../src/engine/protocols/saga/messages.ts';
import { SAGA_INVARIANTS } from '../../../../src/engine/protocols/saga/properties.ts';
import {
  FIRST_CUSTOMER,
  ORCHESTRATOR,
  PAYMENT,
  sagaSystem,
  SHIPPING,
  STOCK,
  type SagaParameters,
} from '../../../../src/engine/protocols/saga/system.ts';
import type { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { sagaParameters } from '../../../../src/simulations/saga/parameters.ts';
import { itFinds } from '../hunts.ts';
import { crash, notesIn, restart, runOf, tell } from '../runs.ts';
import { oneOrder } from './campaign.ts';
import { sagaMutants } from './mutants.ts';

const C1 = FIRST_CUSTOMER;

/** Messages take 10 ms, and whoever gets no answer asks again after 100 ms. */
const run = (schedule: Schedule, parameters: Partial<SagaParameters> = {}) =>
  runOf(sagaSystem({ ...sagaParameters({}), latency: { kind: 'constant', value: 10_000 }, ...parameters }), schedule);

const notes = <Kind extends SagaNote['note']>(of: Run<SagaMessage>, kind: Kind) =>
  notesIn<SagaNote, Kind>(of as Run<never>, kind);

/** The actions of the services, in order. */
const actions = (of: Run<SagaMessage>) => notes(of, 'did').map(({ action }) => action);

describe('a saga', () => {
  for (const [name, node] of [
    ['orchestrator', ORCHESTRATOR],
    ['payment', PAYMENT],
    ['stock', STOCK],
    ['shipping', SHIPPING],
  ] as const) {
    it(`does every step once, whenever ${name} crashes`, () => {
      for (const [command, expected] of [
        ['buy', ['charge', 'reserve', 'ship', 'deduct']],
        ['buy unknown-address', ['charge', 'reserve', 'release', 'refund']],
      ] as const) {
        for (let time = 101; time < 200; time += 3) {
          const of = run([tell(100, C1, command), crash(time, node), restart(time + 250, node)]);
          assert.deepEqual(actions(of), expected, `${command}, crash after ${time} ms`);
          assert.equal(notes(of, 'ended').length, 1);
        }
      }
    });
  }

  it('reports invalid parameters and commands', () => {
    assert.throws(() => sagaSystem({ ...sagaParameters({}), customers: 0 }), /at least one customer, not 0/);
    assert.throws(() => sagaSystem({ ...sagaParameters({}), items: -1 }), /whole number of items, not -1/);
    assert.throws(() => run([tell(100, C1, 'sell')]), /"buy expired-card" and "buy unknown-address", not "sell"/);
  });

  it('gives an order a new name after the customer has crashed', () => {
    const of = run([tell(100, C1, 'buy'), crash(300, C1), restart(400, C1), tell(500, C1, 'buy')]);
    assert.deepEqual(
      notes(of, 'ordered').map(({ order }) => order),
      ['c1-1', 'c1-2'],
    );
    const { life } = of.at(of.steps).nodes[C1]!;
    assert.ok(life instanceof Customer);
    assert.deepEqual(
      life.state.placed.map(({ order, standing }) => [order, standing]),
      [['c1-2', 'completed']],
    );
  });
});

describe('a search of a saga', () => {
  it('finds no violation within small bounds', () => {
    for (const bounds of [{ timers: 2 }, { timers: 1, crashes: 1, restarts: true }]) {
      assert.equal(
        new BreadthFirst({ ...oneOrder(), bounds }, { invariants: SAGA_INVARIANTS }).run().kind,
        'exhausted',
      );
    }
  });

  itFinds(sagaMutants);
});
