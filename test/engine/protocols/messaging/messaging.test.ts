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
import { crash, ms, notesIn, runOf, tell } from '../runs.ts';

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

    it(`gives an order to somebody else if its consumer has crashed: ${broker}`, () => {
      for (let time = 101; time < 200; time += 3) {
        for (const node of [C1, C2]) {
          const schedule = [tell(100, PRODUCER, 'order A'), crash(time, node)];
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

  it('reports invalid parameters and commands', () => {
    assert.throws(
      () => messagingSystem(settings({ groups: 2, consumers: 1 })),
      /Each of the 2 consumer groups needs a consumer, and there is only 1/,
    );
    assert.throws(() => run([tell(100, PRODUCER, 'sell')]), /"order A malformed", not "sell"/);
  });
});
