import assert from 'node:assert/strict';
import { BreadthFirst } from '../../../../src/engine/check/search/breadth-first.ts';
import { Customer } from '../../../../src/engine/protocols/saga/customer.ts';
import { countItems, readable } from '../../../../src/engine/protocols/saga/ledger.ts';
import type { LedgerEntry, SagaMessage, SagaNote } from '../../../../src/engine/protocols/saga/messages.ts';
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
import { assertCaught } from '../hunts.ts';
import { ms, notesIn, runOf, tell } from '../runs.ts';
import { oneOrder } from './campaign.ts';
import { sagaMutants } from './mutants.ts';

const [C1, C2] = [FIRST_CUSTOMER, FIRST_CUSTOMER + 1] as const;

/** Messages take 10 ms, and whoever gets no answer asks again after 100 ms. */
const run = (schedule: Schedule, parameters: Partial<SagaParameters> = {}) =>
  runOf(sagaSystem({ ...sagaParameters({}), latency: { kind: 'constant', value: 10_000 }, ...parameters }), schedule);

const notes = <Kind extends SagaNote['note']>(of: Run<SagaMessage>, kind: Kind) =>
  notesIn<SagaNote, Kind>(of as Run<never>, kind);

/** The actions of the services, in order. */
const actions = (of: Run<SagaMessage>) => notes(of, 'did').map(({ action }) => action);

const outcomes = (of: Run<SagaMessage>) => notes(of, 'heard').map(({ by, outcome }) => `${by} ${outcome}`);

function itemsAfter(of: Run<SagaMessage>) {
  return countItems(readable<LedgerEntry>(of.at(of.steps).nodes[STOCK]!.disk.log), sagaParameters({}).items);
}

describe('a saga', () => {
  it('takes an order through its steps', () => {
    const of = run([tell(100, C1, 'buy')]);
    assert.deepEqual(actions(of), ['charge', 'reserve', 'ship', 'deduct']);
    assert.deepEqual(outcomes(of), ['c1 completed']);
    assert.deepEqual(itemsAfter(of), { free: 2, onHold: 0, sold: 1 });
  });

  it('undoes the earlier steps in reverse order when one is refused', () => {
    const unshipped = run([tell(100, C1, 'buy unknown-address')]);
    assert.deepEqual(actions(unshipped), ['charge', 'reserve', 'release', 'refund']);
    assert.deepEqual(outcomes(unshipped), ['c1 cancelled']);
    assert.deepEqual(itemsAfter(unshipped), { free: 3, onHold: 0, sold: 0 });
    assert.deepEqual(actions(run([tell(100, C1, 'buy')], { items: 0 })), ['charge', 'refund']);
    assert.deepEqual(actions(run([tell(100, C1, 'buy expired-card')])), []);
  });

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
          const of = run([
            tell(100, C1, command),
            ms(time, { kind: 'crash', node }),
            ms(time + 250, { kind: 'restart', node }),
          ]);
          assert.deepEqual(actions(of), expected, `${command}, crash after ${time} ms`);
          assert.equal(notes(of, 'ended').length, 1);
        }
      }
    });
  }

  it('repeats a lost answer without doing the step again', () => {
    const of = run([
      tell(100, C1, 'buy'),
      ms(115, { kind: 'cut', from: PAYMENT, to: ORCHESTRATOR }),
      ms(300, { kind: 'mend', from: PAYMENT, to: ORCHESTRATOR }),
    ]);
    assert.deepEqual(actions(of), ['charge', 'reserve', 'ship', 'deduct']);
    assert.deepEqual(
      notes(of, 'repeated').map(({ by, action }) => [by, action]),
      [
        ['payment', 'charge'],
        ['payment', 'charge'],
      ],
    );
  });

  const lastItem: Schedule = [tell(100, C1, 'buy unknown-address'), tell(115, C2, 'buy')];

  it('lets others see changes that it may still undo', () => {
    const of = run(lastItem, { items: 1 });
    assert.deepEqual(
      notes(of, 'refused').map(({ by, order }) => [by, order]),
      [
        ['stock', 'c2-1'],
        ['shipping', 'c1-1'],
      ],
    );
    assert.deepEqual(outcomes(of), ['c2 cancelled', 'c1 cancelled']);
  });

  it('makes others wait for the last item with a semantic lock', () => {
    const of = run(lastItem, { items: 1, whenOnHold: 'wait' });
    assert.equal(notes(of, 'kept-waiting').length, 1);
    assert.deepEqual(outcomes(of), ['c1 cancelled', 'c2 completed']);
  });

  it('reports invalid parameters and commands', () => {
    assert.throws(() => sagaSystem({ ...sagaParameters({}), customers: 0 }), /at least one customer, not 0/);
    assert.throws(() => sagaSystem({ ...sagaParameters({}), items: -1 }), /whole number of items, not -1/);
    assert.throws(() => run([tell(100, C1, 'sell')]), /"buy expired-card" and "buy unknown-address", not "sell"/);
  });

  it('gives an order a new name after the customer has crashed', () => {
    const of = run([
      tell(100, C1, 'buy'),
      ms(300, { kind: 'crash', node: C1 }),
      ms(400, { kind: 'restart', node: C1 }),
      tell(500, C1, 'buy'),
    ]);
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
});

describe('a broken saga', () => {
  for (const mutant of sagaMutants) it(`is caught: ${mutant.name}`, () => assertCaught(mutant));
});
