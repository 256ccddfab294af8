/** Two disturbances at once, at the places where handle() waits. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';
import { A_WHILE, HINTS, redeem, redeemed, Shop, sold, type CardEvent, type Recorded } from './cards.ts';

const CARD = 'card-1';
/** Long enough for a snapshot. The card has 977 cents left. */
const HISTORY = [sold(1_000), ...Array.from({ length: 23 }, () => redeemed(1))];
const BONUS = 100;

/** A write, whose events no other one has. */
interface Write {
  readonly method: 'handle' | 'append';
  readonly events: readonly CardEvent[];
  readonly call: Call;
}

export function disturbInPairs(t: Grading): void {
  t.pairs({
    run(t, disturb) {
      const day = new Day(t);
      day.shop.delayOfDecision = () => (disturb.pick('slow decision') ? 10 : 0);
      day.handle();
      disturb.advance(30, {
        crash: () => day.restart(1),
        deployment: () => day.restart(2),
        handle: () => day.handle(),
        append: () => day.append(CARD),
        'other stream': () => day.append('card-2'),
        read: () => day.read(),
      });
      t.advance(A_WHILE);
      day.expectRight();
    },
  });
}

class Day {
  readonly shop: Shop;
  private readonly t: Grading;
  private readonly writes: Write[] = [];
  private readonly seen: Recorded[] = [];
  private store: LearnerObject;
  private release: 1 | 2 = 1;

  constructor(t: Grading) {
    this.t = t;
    this.shop = new Shop(t);
    this.store = this.shop.open();
    t.untold(() => {
      this.shop.append(this.store, CARD, 0, HISTORY);
      this.shop.load(this.store, CARD);
    });
    t.note(`${CARD} has ${HISTORY.length} events and 977 cents, and was loaded once.`);
  }

  /** Asks for more than half of the money. */
  handle(): void {
    const cents = 700 + this.writes.length;
    const call = this.store.start('handle', CARD, redeem(cents));
    this.writes.push({ method: 'handle', events: [redeemed(cents)], call });
  }

  append(stream: string): void {
    const events = [redeemed(500 + this.writes.length), redeemed(10 + this.writes.length)];
    const call = this.store.start('append', stream, stream === CARD ? HISTORY.length : 0, events);
    this.writes.push({ method: 'append', events, call });
  }

  read(): void {
    this.store.start('load', CARD);
    this.store
      .start<readonly Recorded[]>('readAll', HISTORY.length)
      .whenReturned((read) => this.seen.push(...this.shop.check(read, HISTORY.length)));
  }

  restart(release: 1 | 2): void {
    if (release > this.release) this.release = release;
    this.store = this.shop.crash(this.release);
  }

  expectRight(): void {
    const { t, shop, store } = this;
    const log = shop.readAll(store, HISTORY.length);
    for (const recorded of this.seen)
      t.expect.equal(
        log[recorded.position - HISTORY.length - 1],
        recorded,
        'An event that was read stays where it is.',
        {
          at: 'EventStore.readAll',
          hint: HINTS.visible,
        },
      );
    for (const write of this.writes) this.expectStored(write, log);
    const own = log.filter(({ stream }) => stream === CARD).map(({ event }) => event.cents!);
    t.expect.ok(
      own.every((cents, place) => cents < 700 || place === 0),
      'handle() decides again if anybody has written in the meantime. Then there is too little money.',
      {
        expected: 'no payment of 700 cents after another one',
        actual: own,
        hint: HINTS.decision,
        at: 'EventStore.handle',
      },
    );
    const left = own.reduce((balance, cents) => balance - cents, 977 + (this.release === 2 ? BONUS : 0));
    shop.expectBalance(store, CARD, HISTORY.length + own.length, left);
  }

  private expectStored({ method, events, call }: Write, log: readonly Recorded[]): void {
    const stored = log.filter(({ event }) => events.some(({ cents }) => cents === event.cents)).length;
    const isRefused = (): boolean => call.value === false || (Array.isArray(call.value) && call.value.length === 0);
    const possible = call.state === 'pending' ? [0, events.length] : [isRefused() ? 0 : events.length];
    this.t.expect.ok(
      possible.includes(stored),
      'A confirmed write is stored once, a refused one not at all, and one that a crash cuts off whole or not at all.',
      {
        expected: `${possible.join(' or ')} events of the write of ${events[0]?.cents} cents`,
        actual: stored,
        hint: call.state === 'pending' ? HINTS.atomic : HINTS.durable,
        at: `EventStore.${method}`,
      },
    );
  }
}
