/** Clicks, second clicks and crashes overlap with the service's own retries, while the card network loses calls. */
import type { Call, Grading, History } from 'dsim/grading';
import { HOUR, isFinal, isSame, MINUTE, type Answer, type Payment } from './ledger.ts';
import { CardNetwork, type Fate } from './network.ts';

/** Twenty minutes, and time for the calls about other payments. */
const LONGEST_SILENCE = 22 * MINUTE;

interface Click {
  readonly key: string;
  readonly payment: Payment;
  readonly call: Call<Answer>;
}

export function expectOneCharge(t: Grading): void {
  // All clicks of a history fall into the 24 hours of their keys.
  t.histories({ runs: 180, steps: 12, run: (t, history) => new Day(t, history).run() });
}

class Day {
  private readonly t: Grading;
  private readonly history: History;
  private readonly network: CardNetwork;
  private readonly clicks: Click[] = [];
  /** The first click of each key that got a 200 or a 402. */
  private readonly decided = new Map<string, Click>();
  /** Since when the service owes the card network a call about each card, or null once the network has answered. */
  private readonly open = new Map<string, number | null>();
  private readonly chargedAt = new Map<string, number>();
  /** A card whose bank is down. */
  private unreachable: string | undefined;

  constructor(t: Grading, history: History) {
    this.t = t;
    this.history = history;
    this.network = new CardNetwork(t);
    this.network.fateOf = (_, card) => this.receive(card);
  }

  run(): void {
    const { t, history } = this;
    const isBankDown = history.random.chance(0.3);
    if (isBankDown) {
      this.unreachable = 'visa-1';
      t.note('The bank of visa-1 is down, so no call about that card is answered.');
    }
    history.play({
      actions: {
        pay: (random) => this.pay(random.between(1, 3), 2_000, 'visa'),
        'other payment': (random) =>
          random.chance(0.5)
            ? this.pay(random.between(1, 3), 3_000, 'visa')
            : this.pay(random.between(1, 3), 2_000, 'amex'),
        crash: () => this.crash(),
      },
      pauses: [100, 25 * MINUTE, 100, 20 * MINUTE, HOUR + MINUTE],
      check: () => this.expectAsking(),
    });
    t.advance(isBankDown ? 25 * MINUTE : 0);
    this.expectAsking();
    this.unreachable = undefined;
    t.advance(MINUTE);
    for (const key of new Set(this.clicks.map(({ key }) => key))) this.expectEnd(key);
  }

  private pay(number: number, amount: number, brand: string): Call {
    const { t } = this;
    const [key, payment] = [`k${number}`, { amount, card: `${brand}-${number}` }];
    const earlier = this.decided.get(key);
    const click: Click = { key, payment, call: this.network.click(key, payment) };
    this.clicks.push(click);
    click.call.whenReturned((answer) => {
      const others = this.clicks.filter((other) => other.key === key && other !== click);
      if (answer?.status === 422 && others.every((other) => isSame(other.payment, payment)))
        t.expect.fail(`${key} got a 422, although it was never used for another payment.`, {
          hint: 'A 422 is only for a request whose amount or card differs from those that are stored for its own key.',
          evidence: this.network.citeCall(click.call),
        });
      if (answer?.status === 409 && others.length === 0)
        t.expect.fail(`The first request with ${key} got a 409.`, {
          hint: 'A 409 is only for a request whose own key has an earlier request in progress.',
          evidence: this.network.citeCall(click.call),
        });
      if (earlier && isSame(earlier.payment, payment)) this.network.expectAnswer(click.call, earlier.call.value);
      if (isFinal(answer) && !this.decided.has(key)) this.decided.set(key, click);
    });
    return click.call;
  }

  private crash(): void {
    for (const [card, since] of this.open) if (since !== null) this.open.set(card, this.t.now);
    this.network.crash();
  }

  private receive(card: string): Fate {
    const { now } = this.t;
    this.expectAsking();
    const fate = this.draw(card);
    if (fate === 'charged' || fate === 'no-answer') this.chargedAt.set(card, this.chargedAt.get(card) ?? now);
    const isAnswered = fate === 'charged' || fate === 'declined' || this.open.get(card) === null;
    this.open.set(card, isAnswered ? null : now);
    return fate;
  }

  private draw(card: string): Fate {
    if (card === this.unreachable) return 'down';
    // Each other card's first call is lost, so that its payment is open, too.
    if (this.unreachable && !this.open.has(card)) return 'lost';
    // The card network is never down for long after a charge.
    if (this.t.now - (this.chargedAt.get(card) ?? Infinity) > 15 * MINUTE) return 'charged';
    return this.history.pick('declined', 'no-answer', 'lost') ?? 'charged';
  }

  private expectAsking(): void {
    for (const [card, since] of this.open)
      if (since !== null && this.t.now - since > LONGEST_SILENCE) this.network.failForSilence(card);
  }

  /** Every client of the key comes back. If a crash came before anything was saved, the key may belong to any of them. */
  private expectEnd(key: string): void {
    const { t, network } = this;
    const clicks = this.clicks.filter((click) => click.key === key);
    const payments = clicks
      .map(({ payment }) => payment)
      .filter((payment, index, all) => all.findIndex((other) => isSame(other, payment)) === index);
    const told = this.decided.get(key);
    const answers = payments.map((payment) =>
      network.insist(key, payment, told && isSame(told.payment, payment) ? told.call.value : undefined),
    );
    const final = answers.filter(isFinal);
    const evidence = () => payments.flatMap(({ card }) => network.citeCard(card));
    t.expect.ok(
      final.length === 1,
      `${final.length} payments with the key ${key} got a final response. A key belongs to one payment, and every other one gets a 422.`,
      {
        expected: 'one 200 or 402',
        actual: answers,
        hint: 'Can a request with another payment replace the record of a key, for example while that has no response yet?',
        evidence,
      },
    );
    for (const { payment, call } of clicks)
      if (call.state === 'returned' && isFinal(call.value))
        network.expectAnswer(call, answers[payments.findIndex((other) => isSame(other, payment))]!);
    const paid = payments[answers.findIndex(({ status }) => status === 200)];
    for (const { card } of payments) network.expectCharges(card, card === paid?.card ? 1 : 0);
    t.expect.equal(
      [...new Set(payments.map(({ card }) => card))].flatMap((card) => network.chargesOf(card)),
      final.flatMap(({ status, charge }) => (status === 200 ? [charge] : [])),
      `The charges for ${key} aren’t those that its clients were told.`,
      { evidence },
    );
  }
}
