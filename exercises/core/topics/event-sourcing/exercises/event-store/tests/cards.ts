/** Gift cards: the model that the learner's event store is given, and the shop that uses it. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';

export interface CardEvent {
  readonly type: string;
  readonly format: number;
  readonly cents?: number;
  readonly euros?: number;
  readonly town?: string;
}

export interface Recorded {
  readonly position: number;
  readonly stream: string;
  readonly version: number;
  readonly event: CardEvent;
}

export interface Loaded {
  readonly version: number;
  readonly state: { readonly cents: number };
}

interface Command {
  /** `exchange` redeems an amount and sells it again, in two events. */
  readonly kind: 'exchange' | 'redeem';
  readonly cents: number;
}

export const sold = (cents: number): CardEvent => ({ type: 'sold', format: 3, cents });
export const redeemed = (cents: number): CardEvent => ({ type: 'redeemed', format: 3, cents });
export const redeem = (cents: number): Command => ({ kind: 'redeem', cents });

/** How long decide() takes; a sync of the disk takes a millisecond. */
const DECISION = 3;
export const A_WHILE = 200;

/** Release 1 leaves out the town, for which it has no use. */
function upcast({ type, format, cents, euros, town }: CardEvent, release: number): CardEvent {
  const where = release > 1 && town !== undefined ? { town } : {};
  return format === 1
    ? { type, format: 2, cents: 100 * (euros ?? 0), ...where }
    : { type: type === 'spent' ? 'redeemed' : type, format: 3, cents: cents ?? 0, ...where };
}

export class Shop {
  /** How many events were applied to a state. */
  applied = 0;
  /** The balance to which the first of them was applied. */
  private startingBalance = 0;
  /** How much longer than usual the next decision takes. */
  delayOfDecision = (): number => 0;
  private readonly t: Grading;

  constructor(t: Grading) {
    this.t = t;
  }

  /** The learner's event store in a new life. @param release 2 gives a bonus of one euro with each card that is sold */
  open(release: 1 | 2 = 1): LearnerObject {
    const { t } = this;
    const bonus = release === 2 ? 100 : 0;
    const model = {
      evolve: (state: Loaded['state'] | undefined, event: CardEvent) => {
        if (typeof state?.cents !== 'number')
          return t.expect.fail('evolve() is given a state: the initial one, or what it has returned before.', {
            expected: { cents: 0 },
            actual: state,
          });
        if (this.applied++ === 0) this.startingBalance = state.cents;
        if (event.format !== 3)
          return t.expect.fail('evolve() only gets events in today’s format.', { expected: 'format 3', actual: event });
        return { cents: state.cents + (event.type === 'sold' ? event.cents! + bonus : -event.cents!) };
      },
      decide: ({ cents: balance }: Loaded['state'], { kind, cents }: Command) =>
        t.after(
          DECISION + this.delayOfDecision(),
          kind === 'exchange' ? [redeemed(cents), sold(cents)] : cents <= balance ? [redeemed(cents)] : [],
        ),
      upcast: (event: CardEvent) =>
        event.format < 3
          ? upcast(event, release)
          : t.expect.fail('An event in today’s format needs no upcast().', { actual: event }),
    };
    return t.learner.create('EventStore', t.learner.store, {
      release,
      format: 3,
      initial: { cents: 0 },
      evolve: t.callback(model.evolve),
      decide: t.callback(model.decide),
      upcast: t.callback(model.upcast),
    });
  }

  crash(release: 1 | 2 = 1): LearnerObject {
    this.t.crash();
    return this.open(release);
  }

  append(store: LearnerObject, stream: string, expected: number, events: readonly CardEvent[]): void {
    this.t.expect.equal(
      store.call('append', stream, expected, events),
      true,
      `append() returns true when the events are stored: ${stream} has ${expected} so far.`,
    );
  }

  load(store: LearnerObject, stream: string): Loaded {
    return this.t.expect.shape<Loaded>(
      store.call('load', stream),
      { version: 'number', state: 'object' },
      'What load() returns',
    );
  }

  expectBalance(store: LearnerObject, stream: string, version: number, cents: number, why: string): void {
    this.t.expect.equal(this.load(store, stream), { version, state: { cents } }, why, { at: 'EventStore.load' });
  }

  /**
   * Checks a balance, and tells where the replay began if it is wrong.
   * @param balances the stream's balance at each version, all different
   */
  expectReplay(store: LearnerObject, stream: string, balances: readonly number[]): void {
    const version = balances.length - 1;
    this.applied = 0;
    const loaded = this.load(store, stream);
    const snapshot = this.applied > 0 ? balances.indexOf(this.startingBalance) : -1;
    const needed = version - snapshot;
    const rule =
      snapshot > 0 && this.applied !== needed
        ? `load() starts from the snapshot of version ${snapshot} and ${this.applied > needed ? 'repeats' : 'skips'} events: it applies ${this.applied} instead of ${needed}. Save a snapshot with the stream’s version, and replay only the events after it.`
        : `load() returns the same as if it had applied all ${version} events, with or without a snapshot.`;
    this.t.expect.equal(loaded, { version, state: { cents: balances[version]! } }, rule, { at: 'EventStore.load' });
  }

  /** The stream was loaded just now: a snapshot spares most of its events. */
  expectQuick(store: LearnerObject, stream: string, version: number, cents: number): void {
    this.applied = 0;
    this.expectBalance(store, stream, version, cents, `load() returns what all ${version} events add up to.`);
    this.t.expect.ok(
      this.applied <= 20,
      'A stream that hasn’t changed since it was last loaded is loaded again with 20 events at most.',
      {
        expected: 'at most 20 calls of evolve()',
        actual: `${this.applied} calls for a stream of ${version} events`,
        at: 'EventStore.load',
      },
    );
  }

  readAll(store: LearnerObject, after = 0): readonly Recorded[] {
    return this.check(store.call('readAll', after), after);
  }

  /** Positions go on from where the reader was, and have no gaps. */
  check(read: readonly Recorded[], after: number): readonly Recorded[] {
    const positions = Array.isArray(read) ? read.map(({ position }) => position) : read;
    this.t.expect.equal(
      positions,
      Array.isArray(read) ? read.map((_, place) => after + place + 1) : [],
      `readAll(${after}) returns the events behind position ${after}, without a gap.`,
      { at: 'EventStore.readAll' },
    );
    return read;
  }
}

export function returned<Value>(calls: readonly Call<Value>[]): readonly Value[] {
  return calls.map(({ value }) => value);
}
