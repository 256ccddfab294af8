import assert from 'node:assert/strict';
import { resultsIn } from '../../../../src/engine/protocols/messaging/database.ts';
import type { MessagingMessage, MessagingNote } from '../../../../src/engine/protocols/messaging/messages.ts';
import { MessagingSafety } from '../../../../src/engine/protocols/messaging/properties.ts';
import {
  messagingSystem,
  placesOf,
  PRODUCER,
  type MessagingParameters,
} from '../../../../src/engine/protocols/messaging/system.ts';
import type { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { Simulator } from '../../../../src/engine/sim/simulator.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { messagingParameters } from '../../../../src/simulations/messaging/parameters.ts';
import { assertCaught } from '../hunts.ts';
import { ms, notesIn, runOf, tell } from '../runs.ts';
import { messagingMutants } from './mutants.ts';

/** Messages take 10 ms, and an order comes back after 300 ms. */
const settings = (parameters: Partial<MessagingParameters>): MessagingParameters => ({
  ...messagingParameters({}),
  latency: { kind: 'constant', value: 10_000 },
  ...parameters,
});

const run = (schedule: Schedule, parameters: Partial<MessagingParameters> = {}) =>
  runOf(messagingSystem(settings(parameters)), schedule);
const notes = <Kind extends MessagingNote['note']>(of: Run<MessagingMessage>, kind: Kind) =>
  notesIn<MessagingNote, Kind>(of as Run<never>, kind);

/** Results in the order in which they were saved, each with its group if there are several. */
function handled(of: Run<MessagingMessage>, parameters: Partial<MessagingParameters> = {}): string {
  const { database, groups } = placesOf(settings(parameters));
  return resultsIn(of.at(of.steps).nodes[database]!.disk)
    .map(({ order, group }) => (groups.length > 1 ? `${order}/${group}` : order))
    .join(' ');
}

/** The properties that a run breaks, in order. */
function broken(schedule: Schedule, parameters: Partial<MessagingParameters>): readonly string[] {
  const all = settings(parameters);
  const simulator = new Simulator({ system: messagingSystem(all), seed: 1, schedule });
  const monitor = new MessagingSafety(placesOf(all));
  const found = new Set<string>();
  while (simulator.now < 5 * SECOND && simulator.advance())
    for (const { property } of monitor.afterStep(simulator)) found.add(property);
  return [...found];
}

const [QUEUE, LOG] = [{ brokers: ['queue'] }, { brokers: ['log'] }] as const;
const C1 = 1;
const C2 = 3;

describe('messaging', () => {
  for (const parameters of [QUEUE, LOG]) {
    const [broker] = parameters.brokers;

    it(`delivers an order from the producer to the database: ${broker}`, () => {
      const of = run(
        [tell(100, PRODUCER, 'order A'), tell(100, PRODUCER, 'order B'), tell(100, PRODUCER, 'order A')],
        parameters,
      );
      assert.deepEqual(handled(of, parameters).split(' ').sort(), ['A1', 'A2', 'B1']);
      assert.equal(notes(of, 'redelivered').length, 0);
    });

    it(`gives an order to somebody else if its consumer has crashed: ${broker}`, () => {
      for (let time = 101; time < 200; time += 3) {
        for (const node of [C1, C2]) {
          const schedule = [tell(100, PRODUCER, 'order A'), ms(time, { kind: 'crash', node })];
          assert.equal(handled(run(schedule, parameters), parameters), 'A1', `crash of ${node} after ${time} ms`);
          assert.deepEqual(broken(schedule, parameters), []);
        }
      }
    });

    it(`sets an unreadable order aside: ${broker}`, () => {
      const of = run([tell(100, PRODUCER, 'order A malformed'), tell(100, PRODUCER, 'order A')], parameters);
      assert.deepEqual(
        notes(of, 'failed').map(({ attempt }) => attempt),
        [1, 2, 3],
      );
      assert.deepEqual(
        notes(of, 'dead-lettered').map(({ order, attempts }) => [order, attempts]),
        [['A1', 3]],
      );
      assert.equal(handled(of, parameters), 'A2');
    });
  }

  it('withholds an order from its consumer if somebody else has received it since', () => {
    const of = run([
      tell(100, PRODUCER, 'order A'),
      ms(145, { kind: 'pause', node: C1 }),
      ms(145, { kind: 'pause', node: C2 }),
      ms(600, { kind: 'resume', node: C2 }),
      ms(1_000, { kind: 'resume', node: C1 }),
    ]);
    assert.equal(handled(of), 'A1');
    assert.equal(notes(of, 'redelivered').length, 1);
  });

  it('lets each group of consumers read the whole log', () => {
    const parameters = { ...LOG, groups: 2 };
    const of = run([tell(100, PRODUCER, 'order A'), tell(300, PRODUCER, 'order B')], parameters);
    assert.deepEqual(handled(of, parameters).split(' ').sort(), ['A1/1', 'A1/2', 'B1/1', 'B1/2']);
  });

  it('blocks only the partition that has an unreadable order', () => {
    const of = run(
      [tell(100, PRODUCER, 'order A malformed'), tell(100, PRODUCER, 'order A'), tell(100, PRODUCER, 'order B')],
      { ...LOG, maxDeliveries: 0 },
    );
    assert.equal(handled(of, LOG), 'B1');
  });

  it('publishes to a queue and a log side by side', () => {
    const parameters = { brokers: ['queue', 'log'] } as const;
    assert.equal(
      handled(run([tell(100, PRODUCER, 'order A')], parameters), parameters)
        .split(' ')
        .sort()
        .join(),
      'A1/1,A1/2',
    );
  });

  it('reports invalid parameters and commands', () => {
    assert.throws(
      () => messagingSystem(settings({ groups: 2, consumers: 1 })),
      /Each of the 2 consumer groups needs a consumer, and there is only 1/,
    );
    assert.throws(() => run([tell(100, PRODUCER, 'sell')]), /"order A malformed", not "sell"/);
  });
});

/** The effects of leaving out each rule. A crash at 110 ms is between the producer's two writes. */
describe('messaging without one of its rules', () => {
  const crashOfProducer = [
    tell(100, PRODUCER, 'order A'),
    ms(110, { kind: 'crash', node: PRODUCER }),
    ms(500, { kind: 'restart', node: PRODUCER }),
  ] as const;
  const crashBeforeSaving = [
    tell(100, PRODUCER, 'order A'),
    ms(125, { kind: 'crash', node: PRODUCER }),
    ms(500, { kind: 'restart', node: PRODUCER }),
  ] as const;
  /** The order is delivered at 140 ms, its result arrives at 170 ms, and the acknowledgement at 190 ms. */
  const crashOfConsumers = (time: number): Schedule => [
    tell(100, PRODUCER, 'order A'),
    ...[C1, C2].map((node) => ms(time, { kind: 'crash', node })),
    ...[C1, C2].map((node) => ms(time + 10, { kind: 'restart', node })),
  ];

  it('loses an order that is saved and published in two steps', () => {
    assert.deepEqual(broken(crashOfProducer, { publishing: 'save-first' }), ['no-lost-order']);
    assert.deepEqual(broken(crashOfProducer, {}), []);
  });

  it('handles an order that nobody has placed', () => {
    assert.deepEqual(broken(crashBeforeSaving, { publishing: 'publish-first' }), ['no-phantom-order']);
    assert.deepEqual(broken(crashBeforeSaving, {}), []);
  });

  it('loses an order that is acknowledged too early', () => {
    assert.deepEqual(broken(crashOfConsumers(155), { acknowledges: 'before' }), ['no-lost-order']);
    assert.deepEqual(broken(crashOfConsumers(155), {}), []);
  });

  it('handles an unrecognized order twice', () => {
    assert.deepEqual(broken(crashOfConsumers(175), { recognizedBy: 'nobody' }), ['handled-once']);
    assert.deepEqual(broken(crashOfConsumers(175), { recognizedBy: 'consumer' }), ['handled-once']);
    assert.deepEqual(broken(crashOfConsumers(175), {}), []);
  });

  it("handles a customer's orders out of order if nothing keeps them together", () => {
    const crash = [
      tell(100, PRODUCER, 'order A'),
      tell(100, PRODUCER, 'order A'),
      ms(150, { kind: 'crash', node: C1 }),
    ];
    for (const parameters of [QUEUE, LOG]) {
      assert.deepEqual(broken(crash, { ...parameters, isOrdered: false }), ['handled-in-order']);
      assert.deepEqual(broken(crash, parameters), []);
    }
  });
});

describe('messaging, under faults', () => {
  for (const mutant of messagingMutants) {
    it(`is caught when broken: ${mutant.name}`, () => assertCaught(mutant));
  }
});
