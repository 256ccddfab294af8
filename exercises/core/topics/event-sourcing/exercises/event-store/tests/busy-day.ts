/** Random writers, readers, crashes and deployments that overlap. The final log has to explain every result. */
import type { Call, Draw, Evidence, Grading, History, LearnerObject } from 'dsim/grading';
import { cite, findEvents, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import {
  balancesOf,
  HINTS,
  redeem,
  redeemed,
  Shop,
  sold,
  type CardEvent,
  type Loaded,
  type Recorded,
} from './cards.ts';
import {
  citeAnswer,
  citeDecision,
  citeOverlap,
  explainCrash,
  explainDirtyRead,
  explainStored,
  findDecision,
  findRival,
} from './writes.ts';

const CARDS = ['card-1', 'card-2'] as const;
const SLOW = 10;

/** A write, which its unique amounts identify. */
interface Write {
  readonly method: 'handle' | 'append';
  readonly stream: string;
  readonly amounts: readonly number[];
  /** The version that the write expects, if it is an append(). */
  readonly expected?: number;
  /** How many events of the stream were confirmed when the write began. */
  readonly confirmed: number;
  readonly life: number;
  readonly call: Call;
}

export function writeAtRandom(t: Grading): void {
  t.histories({ runs: 120, steps: 16, run: (t, history) => new Day(t).run(history) });
}

class Day {
  private readonly t: Grading;
  private readonly shop: Shop;
  private readonly writes: Write[] = [];
  private readonly seen: Recorded[] = [];
  /** The answer in which each event of `seen` first appeared. */
  private readonly answers: Found[] = [];
  private readonly confirmed = new Map<string, number>();
  /** The loads since the last restart. An earlier load may have shown events that a crash took back. */
  private loads: { readonly stream: string; readonly call: Call<Loaded> }[] = [];
  private calls: Call[] = [];
  private store: LearnerObject;
  private release: 1 | 2 = 1;
  private life = 0;
  private amounts = 0;

  constructor(t: Grading) {
    this.t = t;
    this.shop = new Shop(t);
    this.store = this.shop.open();
  }

  run(history: History): void {
    const { t, shop } = this;
    // The first card may be about to get a snapshot.
    const length = history.random.pick([1, 9, 19]);
    for (const [index, card] of CARDS.entries()) {
      const events = [sold(2_000), ...Array.from({ length: index === 0 ? length - 1 : 0 }, () => redeemed(1))];
      t.untold(() => shop.append(this.store, card, 0, events));
      t.note(
        `${card} was sold for 2000 cents, and has ${events.length === 1 ? '1 event' : `${events.length} events`}.`,
      );
      this.confirmed.set(card, events.length);
    }
    shop.delayOfDecision = () => (history.pick('slow decision') ? SLOW : 0);
    const card = (random: Draw): string => random.pick([CARDS[0], ...CARDS]);
    history.play({
      actions: {
        append: (random) => this.append(card(random), random.pick([0, 0, 0, 1, 2]), random.pick([1, 2, 0])),
        handle: (random) => this.handle(card(random)),
        load: (random) => this.load(card(random)),
        readAll: (random) => this.readAll(Math.max(0, this.seen.length - random.integer(3))),
        crash: (random) => this.crash(random.chance(0.3)),
      },
    });
    for (const call of this.calls) call.wait();
    this.expectExplained(t.untold(() => shop.readAll(this.store)));
  }

  /** @param ahead how many more events the writer expects than are confirmed */
  private append(stream: string, ahead: number, count: number): Call {
    const amounts = Array.from({ length: count }, () => 10 + ++this.amounts);
    const expected = this.confirmed.get(stream)! + ahead;
    // Servers of the last release still write events of their format.
    const events = amounts.map((cents): CardEvent =>
      cents % 3 ? redeemed(cents) : { type: 'spent', format: 2, cents },
    );
    return this.write({ method: 'append', stream, amounts, expected }, expected, events);
  }

  /** Starts a command that redeems so much that a card can pay for only two or three of them. */
  private handle(stream: string): Call {
    const cents = 600 + ++this.amounts;
    return this.write({ method: 'handle', stream, amounts: [cents] }, redeem(cents));
  }

  private write(write: Omit<Write, 'call' | 'confirmed' | 'life'>, ...values: unknown[]): Call {
    const { method, stream, amounts } = write;
    const confirmed = this.confirmed.get(stream)!;
    const call = this.start(method, stream, ...values);
    this.writes.push({ ...write, confirmed, life: this.life, call });
    call.whenReturned((answer) => {
      if (!isRefusal(answer)) this.confirmed.set(stream, this.confirmed.get(stream)! + amounts.length);
    });
    return call;
  }

  private load(stream: string): Call {
    const { t } = this;
    const confirmed = this.confirmed.get(stream)!;
    const call = this.start<Loaded>('load', stream);
    this.loads.push({ stream, call });
    call.whenReturned((loaded) =>
      t.expect.ok(loaded?.version >= confirmed, 'load() missed an event that was confirmed before it began.', {
        hint:
          this.life > 0
            ? HINTS.durable
            : 'Can a call that has waited write an older version or state over a newer one?',
        expected: `version ${confirmed} or higher`,
        actual: loaded,
        evidence: () => this.citeMissed(call, stream),
      }),
    );
    return call;
  }

  private readAll(after: number): Call {
    const { t, shop, seen } = this;
    const confirmed = CARDS.reduce((sum, card) => sum + this.confirmed.get(card)!, 0);
    const call = this.start<readonly Recorded[]>('readAll', after);
    call.whenReturned((read) => {
      seen.push(...shop.check(read, after).slice(seen.length - after));
      while (this.answers.length < seen.length) this.answers.push(call.event?.end);
      t.expect.ok(after + read.length >= confirmed, 'readAll() missed an event that was confirmed before it began.', {
        hint:
          this.life > 0
            ? HINTS.durable
            : 'Does the last readable position move before append() returns, and never go back?',
        expected: `the events through position ${confirmed} at least`,
        actual: `through position ${after + read.length}`,
        evidence: () => this.citeMissed(call),
      });
    });
    return call;
  }

  /** Cites the last write that was confirmed before a reader began. */
  private citeMissed(reader: Call, stream?: string): Evidence[] {
    const { t } = this;
    const confirmed = findEvents(t, 'return', undefined, reader.event).findLast(
      ({ start, value }) =>
        !isRefusal(value) &&
        this.writes.some((each) => each.call.event === start && each.stream === (stream ?? each.stream)),
    );
    return [
      ...this.citeWrite(confirmed?.start),
      cite.context(confirmed, 'confirmed'),
      citeAnswer(t, 'lacks a confirmed event'),
    ];
  }

  /** Cites what has disturbed a write: a crash, or else another writer. */
  private citeWrite(call: Found): readonly Evidence[] {
    const { t } = this;
    const { message, evidence = [] } = explainCrash(t, call);
    const rival = call && findRival(t, call);
    return message || !rival ? evidence : citeOverlap(t, call, rival);
  }

  private start<Value>(method: string, ...values: unknown[]): Call<Value> {
    const call = this.store.start<Value>(method, ...values);
    this.calls.push(call);
    return call;
  }

  private crash(isDeployment: boolean): void {
    if (isDeployment) this.release = 2;
    this.store = this.shop.crash(this.release);
    [this.loads, this.calls] = [[], []];
    this.life++;
  }

  private expectExplained(log: readonly Recorded[]): void {
    const { t, shop } = this;
    for (const recorded of this.seen)
      t.expect.equal(
        log[recorded.position - 1],
        recorded,
        `readAll() had returned position ${recorded.position}, but that event is no longer there.`,
        {
          hint: this.life > 0 ? HINTS.visible : 'Can two overlapping appends take the same position?',
          evidence: () => explainDirtyRead(t, this.answers[recorded.position - 1], recorded.stream).evidence ?? [],
        },
      );
    const eventsOf = (stream: string): readonly Recorded[] => log.filter((each) => each.stream === stream);
    for (const write of this.writes) this.expectWrite(write, eventsOf(write.stream));
    for (const { stream, call } of this.loads) {
      const version = Math.min(call.value.version, eventsOf(stream).length);
      const state = { cents: this.balanceOf(eventsOf(stream), version) };
      t.expect.equal(
        call.value,
        { version, state },
        'load() returned a version and a state that don’t belong together.',
        {
          hint: 'An append can come whenever load() waits. Look at whether the replay, the snapshot and the result all use the same reading of the version.',
          evidence: () => [
            ...citeOverlap(t, call.event, findRival(t, call.event!, stream)),
            cite.failure(call.event?.end, `version ${version} has ${state.cents} cents`),
          ],
        },
      );
    }
    for (const card of CARDS) {
      const events = eventsOf(card);
      const versions = events.map(({ version }) => version);
      t.expect.equal(
        versions,
        versions.map((_, index) => index + 1),
        'The log has a gap or a repeat in the versions of a stream.',
        { hint: HINTS.race, evidence: () => explainStored(t, card).evidence ?? [] },
      );
      const cents = this.balanceOf(events, events.length);
      shop.expectBalance(this.store, card, events.length, cents);
    }
  }

  /** @param events the events of the write's stream */
  private expectWrite({ method, amounts, expected, confirmed, life, call }: Write, events: readonly Recorded[]): void {
    const { t } = this;
    const stored = events.filter(({ event }) => amounts.includes(event.cents!)).map(({ version }) => version);
    const isRefused = call.state !== 'pending' && isRefusal(call.value);
    const isStored = call.state === 'pending' ? stored.length > 0 : !isRefused;
    const before = expected ?? (stored[0] ?? 1) - 1;
    const versions = isStored ? amounts.map((_, index) => before + index + 1) : [];
    const expect = (isRight: boolean, did: string, hint: string): void =>
      t.expect.ok(isRight, `${method}() of ${amounts.join(' and ')} cents ${did}.`, {
        expected: { versions },
        actual: { versions: stored },
        evidence: () => [
          ...this.citeWrite(call.event),
          cite.failure(call.event?.end ?? call.event, `${stored.length} stored, ${versions.length} expected`),
        ],
        hint,
      });
    if (isRefused)
      expect(
        stored.length === 0,
        'was refused, but left events in the log',
        'Check the version before you write anything.',
      );
    else if (call.state === 'pending')
      expect(stored.length === versions.length, 'was cut off by a crash, and is partly stored', HINTS.atomic);
    else
      expect(
        stored.length >= versions.length,
        'was confirmed, but isn’t in the log',
        life < this.life ? HINTS.durable : HINTS.race,
      );
    expect(stored.join() === versions.join(), 'isn’t stored once, at the version that it expected', HINTS.race);
    if (method === 'handle' && isStored)
      t.expect.ok(
        this.balanceOf(events, before) >= amounts[0]!,
        'handle() stored a payment that the card no longer had the money for.',
        {
          hint: HINTS.decision,
          evidence: () => [
            ...citeDecision(t, findDecision(t, amounts[0]!)),
            cite.failure(call.event?.end ?? call.event, `only ${this.balanceOf(events, before)} cents were left`),
          ],
        },
      );
    // A crash may have taken back the reason for a refusal.
    if (!isRefused || life < this.life) return;
    const isJustified =
      method === 'handle'
        ? this.balanceOf(events, events.length) < amounts[0]!
        : expected !== confirmed || events.length !== confirmed;
    t.expect.ok(
      isJustified,
      `${method}() refused a valid write${amounts.length === 0 ? ' without events' : ''}. No other write to its stream stood in the way.`,
      {
        hint: 'Only a different version of the same stream is a conflict. An empty list, or another call that is still running, is not.',
        evidence: () => [...this.citeWrite(call.event), cite.failure(call.event?.end, 'should be accepted')],
      },
    );
  }

  private balanceOf(events: readonly Recorded[], version: number): number {
    return balancesOf(events, this.release)[version]!;
  }
}

const isRefusal = (answer: unknown): boolean => answer === false || (Array.isArray(answer) && answer.length === 0);
