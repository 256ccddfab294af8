/** Tests broken, repeated, throttled and slow orders in one batch. Queue and Shard check every invocation. */
import type { Grading } from 'dsim/grading';
import { BAD_BODIES, messageOf, Queue, Shard } from './lambda.ts';
import { orderOf, type Fate } from './table.ts';

const CUSTOMERS = ['ann', 'bob', 'cem'] as const;

/** Each day has its own odds for everything that can go wrong, since some mistakes need one thing to happen often. */
export function playBusyDay(t: Grading): void {
  const { random } = t;
  const odds = (most: number): number => random.pick([0, most / 3, most]);
  const [broken, repeated, throttled, slow] = [odds(0.2), odds(0.4), odds(0.4), odds(1)];
  const fateOf = (): Fate => {
    const isSlow = random.chance(slow);
    if (random.chance(throttled)) return isSlow ? 'slow to throttle' : 'throttled';
    return isSlow ? random.pick([80, random.between(10, 80)]) : 'counted';
  };
  const kind = t.seed % 3;
  const source = kind === 2 ? new Shard(t, fateOf) : new Queue(t, fateOf);
  source.toleratesErrors = true;
  const sent: (readonly [customer: string, serial: number])[] = [];
  for (let messageNumber = 1; messageNumber <= 16; messageNumber++) {
    const [customer, serial] = (random.chance(repeated) && sent.at(-1 - random.integer(3))) || [
      random.pick(CUSTOMERS),
      messageNumber,
    ];
    sent.push([customer, serial]);
    const message = messageOf(customer, serial, kind === 1);
    const body = random.chance(broken) ? random.pick(BAD_BODIES) : message.body;
    if (source instanceof Shard) source.put(orderOf(customer, serial), body);
    else source.send({ ...message, id: `message-${messageNumber}`, body });
  }
  for (let invocation = 0; invocation < 8 && !source.isEmpty; invocation++) {
    source.limit = random.pick([500, 500, random.between(90, 500)]);
    source.invoke();
  }
}
