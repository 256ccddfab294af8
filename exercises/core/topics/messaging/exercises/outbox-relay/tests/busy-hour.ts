/**
 * Tests orders, lookups and crashes, each while the service waits for its disk or for a broker that loses and refuses.
 */
import type { Call, Grading, History } from 'dsim/grading';
import { Broker, PATIENCE, type Fate } from './broker.ts';

const LONGEST_BACKOFF = 120_000;
const CUSTOMERS = ['ann', 'bob', 'cem'] as const;

export function placeAtRandom(t: Grading): void {
  t.histories({ runs: 120, steps: 14, run });
}

function run(t: Grading, history: History): void {
  let stuck = history.random.chance(0.25) ? 'cem' : undefined;
  if (stuck) t.note(`For now, the broker can’t take the messages of ${stuck}.`);
  /** What became of the last attempt for each order. */
  const fates = new Map<string, Fate>();
  let lastAttempt = 0;
  const draw = (id: string): Fate | undefined =>
    broker.arrived.includes(id) ? history.pick('lost', 'no-answer') : history.pick('lost', 'no-answer', 'refused');
  const broker: Broker = new Broker(t, ({ id, customer }) => {
    if (fates.get(id) !== 'refused') fates.set(id, customer === stuck ? 'lost' : (draw(id) ?? 'confirmed'));
    if (customer !== stuck) lastAttempt = t.now;
    return fates.get(id)!;
  });
  broker.hasFewOrders = true;
  let service = broker.open();
  const place = (customer: string): Call => broker.place(service, customer);
  history.play({
    actions: {
      place: (random) => place(random.pick(CUSTOMERS)),
      'two orders': (random) => [place(random.pick(CUSTOMERS)), place(random.pick(CUSTOMERS))],
      find: (random) => broker.find(service, random.integer(3)),
      deadLetters: () => broker.askForDeadLetters(service),
      crash: () => (service = broker.crash()),
    },
    pauses: [6, 40],
    patience: 100,
  });
  const drain = (): void => {
    const isRetrying = (): boolean =>
      [...fates].some(([id, fate]) => (fate === 'lost' || fate === 'no-answer') && !(stuck && id.startsWith(stuck)));
    const end = t.now + LONGEST_BACKOFF;
    do t.advance(PATIENCE);
    while ((isRetrying() || t.now - lastAttempt < PATIENCE) && t.now < end);
    t.advance(PATIENCE);
  };
  drain();
  if (stuck) {
    broker.expectPublishedWithout(stuck);
    stuck = undefined;
    drain();
  }
  broker.expectWhole(service);
  // All is done and saved, so nothing is published again.
  service = broker.crash();
  t.advance(PATIENCE);
  broker.expectWhole(service);
}
