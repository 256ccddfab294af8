/** Two disturbances at once, at the places where handle() waits. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';
import { findLast, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import { A_WHILE, HINTS, redeem, redeemed, Shop, sold, type CardEvent, type Recorded } from './cards.ts';
import {
  citeAnswer,
  citeDecision,
  explainCrash,
  explainDirtyRead,
  explainStored,
  failWith,
  findDecision,
} from './writes.ts';

const CARD = 'card-1';
/** A history that is long enough for a snapshot. It leaves 977 cents on the card. */
const HISTORY = [sold(1_000), ...Array.from({ length: 23 }, () => redeemed(1))];
const BONUS = 100;

/** A write, which its unique events identify. */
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
  private readonly seen: { readonly recorded: Recorded; readonly answer: Found }[] = [];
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

  /** Starts a command that redeems more than half of the balance. */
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
      .whenReturned((read) =>
        this.seen.push(
          ...this.shop
            .check(read, HISTORY.length)
            .map((recorded) => ({ recorded, answer: findLast(this.t, 'return') })),
        ),
      );
  }

  restart(release: 1 | 2): void {
    if (release > this.release) this.release = release;
    this.store = this.shop.crash(this.release);
  }

  expectRight(): void {
    const { t, shop, store } = this;
    const log = shop.readAll(store, HISTORY.length);
    for (const { recorded, answer } of this.seen)
      t.expect.equal(
        log[recorded.position - HISTORY.length - 1],
        recorded,
        `readAll() had returned position ${recorded.position}, but that event is no longer there.`,
        {
          hint: HINTS.visible,
          evidence: () => explainDirtyRead(t, answer, recorded.stream).evidence ?? [],
        },
      );
    for (const write of this.writes) this.expectStored(write, log);
    const own = log.filter(({ stream }) => stream === CARD).map(({ event }) => event.cents!);
    t.expect.ok(
      own.every((cents, index) => cents < 700 || index === 0),
      'handle() stored a payment that the card no longer had the money for.',
      {
        evidence: () => [
          ...citeDecision(
            t,
            findDecision(
              t,
              own.findLast((cents) => cents >= 700)!,
            ),
          ),
          citeAnswer(t, 'has both payments'),
        ],
        hint: HINTS.decision,
      },
    );
    const left = own.reduce((balance, cents) => balance - cents, 977 + (this.release === 2 ? BONUS : 0));
    shop.expectBalance(store, CARD, HISTORY.length + own.length, left);
  }

  private expectStored({ method, events, call }: Write, log: readonly Recorded[]): void {
    const stored = log.filter(({ event }) => events.some(({ cents }) => cents === event.cents)).length;
    const isRefused = (): boolean => call.value === false || (Array.isArray(call.value) && call.value.length === 0);
    const possible = call.state === 'pending' ? [0, events.length] : [isRefused() ? 0 : events.length];
    if (possible.includes(stored)) return;
    const { t } = this;
    const fate = call.state === 'pending' ? 'cut off by a crash' : isRefused() ? 'refused' : 'confirmed';
    failWith(
      t,
      `${method}() was ${fate}, but the log has ${stored} of its events.`,
      findLast(t, 'crash') ? explainCrash(t, call.event) : explainStored(t),
      {
        evidence: [citeAnswer(t, `should have ${possible.join(' or ')} of them`)],
        hint: call.state === 'pending' ? HINTS.atomic : HINTS.durable,
      },
    );
  }
}
