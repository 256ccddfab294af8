/** Tests two disturbances at once, at the points where the service waits. */
import type { Grading } from 'dsim/grading';
import { Broker, PATIENCE, type Fate } from './broker.ts';

const LONGEST_BACKOFF = 60_000;

export function disturbInPairs(t: Grading): void {
  t.pairs({
    runs: 1_000,
    run(t, disturb) {
      /** What became of the last attempt for each order. */
      const fates = new Map<string, Fate>();
      const draw = (id: string): Fate | undefined =>
        broker.arrived.includes(id) ? disturb.pick('lost') : disturb.pick('lost', 'no-answer', 'refused');
      const broker: Broker = new Broker(t, ({ id }) => {
        if (fates.get(id) !== 'refused') fates.set(id, draw(id) ?? 'confirmed');
        return fates.get(id)!;
      });
      let service = broker.open();
      broker.place(service, 'ann');
      t.advance(0.25);
      broker.place(service, 'ann');
      disturb.advance(100, {
        crash: () => (service = broker.crash()),
        'same customer': () => broker.place(service, 'ann'),
        'other customer': () => broker.place(service, 'bob'),
      });
      const isRetrying = (): boolean => [...fates.values()].some((fate) => fate === 'lost' || fate === 'no-answer');
      do t.advance(PATIENCE);
      while (isRetrying() && t.now < LONGEST_BACKOFF);
      t.advance(PATIENCE);
      broker.expectWhole(service);
    },
  });
  crashDuringARush(t);
}

/** The disk is always busy. The process crashes as soon as it publishes an order whose place() hasn't returned. */
function crashDuringARush(t: Grading): void {
  t.steps({
    runs: 8,
    steps: 50,
    step: (random) => ({ customer: random.between(1, 16), ticks: random.between(1, 7) }),
    run(t, orders) {
      const broker = new Broker(t);
      const service = broker.open();
      for (const { customer, ticks } of orders) {
        broker.place(service, `customer ${customer}`);
        for (let passed = 0; passed < ticks && !broker.hasUnconfirmed; passed++) t.advance(1 / 8);
        if (broker.hasUnconfirmed) break;
      }
      const restarted = broker.crash();
      t.advance(PATIENCE);
      broker.expectWhole(restarted);
    },
  });
}
