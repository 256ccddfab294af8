/** The card network that the learner's service talks to, and whom it has charged. */
import type { Call, Grading, LearnerObject, Ref } from 'dsim/grading';

export interface Payment {
  readonly amount: number;
  readonly card: string;
}

export interface Answer {
  readonly status: number;
  readonly charge?: string;
}

/**
 * What becomes of a call: with `no-answer` the card is charged, and the caller doesn't learn of it; with `lost` it
 * isn't, and while the network is `down`, the caller also takes longer to give up.
 */
export type Fate = 'charged' | 'declined' | 'no-answer' | 'lost' | 'down';

const ANSWER_AFTER = 5;
const TIMEOUT = 30;
/** So a service that asks every second doesn't fill an outage of a day with calls. */
const LONG_TIMEOUT = 30_000;
export const MINUTE = 60 * 1000;
export const HOUR = 60 * MINUTE;

/** What a client may be told while the payment is not decided: it tries again. */
const UNDECIDED: readonly number[] = [409, 503];

export class CardNetwork {
  /** What becomes of calls from now on. @param attempt counts those for the same card */
  fateOf: (attempt: number, card: string) => Fate = () => 'charged';
  /** How long a caller waits while the network is down. */
  timeout = LONG_TIMEOUT;
  private readonly t: Grading;
  private readonly charges: { readonly id: string; readonly card: string }[] = [];
  /** By key, what it was answered and when. */
  private readonly remembered = new Map<string, { readonly id: string; readonly at: number }>();
  private readonly attempts = new Map<string, number>();
  /** What clients have asked for, as amount and card. */
  private readonly wanted = new Set<string>();
  /** Cards that were charged twice under one key. */
  private readonly forgotten = new Set<string>();
  private service: LearnerObject;

  constructor(t: Grading) {
    this.t = t;
    this.service = this.open();
  }

  /** The service crashes and starts again. */
  crash(): void {
    this.t.crash();
    this.service = this.open();
  }

  /** No call gets through for a long time. */
  outage(milliseconds: number): void {
    this.t.note(`The card network is down for ${milliseconds / HOUR} hours.`);
    this.fateOf = () => 'down';
    this.t.advance(milliseconds - LONG_TIMEOUT);
    // Nobody is still waiting for a long timeout when it's back.
    this.fateOf = () => 'lost';
    this.t.advance(LONG_TIMEOUT);
  }

  /** A request that is not waited for. */
  click(key: string, payment: Payment): Call<Answer> {
    this.wanted.add(`${payment.amount} ${payment.card}`);
    return this.service.start<Answer>('pay', key, payment);
  }

  ask(key: string, payment: Payment): Answer {
    const call = this.click(key, payment);
    call.wait();
    return this.t.expect.shape<Answer>(call.value, { status: 'number' } as never, 'What pay() returns');
  }

  /** Tries until the payment is decided, as a patient client does. */
  insist(key: string, payment: Payment): Answer {
    for (let attempt = 1; attempt <= 20; attempt++) {
      const answer = this.ask(key, payment);
      if (!UNDECIDED.includes(answer.status)) return answer;
      this.t.advance(50);
    }
    return this.t.expect.fail(
      'A client that keeps trying gets a final answer, 200 or 402. Neither a 503 nor a key’s being busy may outlast its attempt.',
      {
        expected: '200 or 402 after a few attempts',
        actual: 'still 409 or 503 after 20 attempts',
        at: 'Payments.pay',
      },
    );
  }

  /** The ids of what a card was charged. */
  chargesOf(card: string): readonly string[] {
    return this.charges.filter((charge) => charge.card === card).map(({ id }) => id);
  }

  expectCharges(card: string, times: number, when: string): void {
    const actual = this.chargesOf(card).length;
    const why = this.forgotten.has(card)
      ? 'the same key, but after the card network had forgotten it'
      : 'a different key';
    const cause = times > 0 && actual > times ? ` It was charged again with ${why}.` : '';
    if (actual !== times)
      this.t.expect.fail(`The card is ${sayTimes(times)} ${when}.${cause}`, {
        expected: sayTimes(times),
        actual: sayTimes(actual),
        at: 'Payments.pay',
      });
  }

  private open(): LearnerObject {
    return this.t.learner.create('Payments', this.charge(), this.t.learner.store);
  }

  private charge(): Ref {
    const { t } = this;
    const charge = (key: string, amount: number, card: string): Ref => {
      t.expect.ok(
        typeof key === 'string' && typeof amount === 'number' && typeof card === 'string',
        'The card network is told a key, an amount and a card.',
        { expected: "charge('key', 2000, 'card')", actual: [key, amount, card] },
      );
      t.expect.ok(
        this.wanted.has(`${amount} ${card}`),
        'The card network gets the amount and the card of a payment, as the client has sent them.',
        { actual: [amount, card], at: 'Payments.pay' },
      );
      const earlier = this.remembered.get(key);
      const isKnown = earlier !== undefined && t.now - earlier.at < HOUR;
      const attempt = (this.attempts.get(card) ?? 0) + 1;
      this.attempts.set(card, attempt);
      const fate = this.fateOf(attempt, card);
      if (fate === 'lost' || fate === 'down') return t.failAfter(fate === 'down' ? this.timeout : TIMEOUT, 'no answer');
      if (fate === 'declined' && !isKnown) return t.after(ANSWER_AFTER, null);
      const id = isKnown ? earlier.id : `charge-${this.charges.length + 1}`;
      if (!isKnown) {
        if (earlier) this.forgotten.add(card);
        this.charges.push({ id, card });
        this.remembered.set(key, { id, at: t.now });
        t.note(`The card network charges ${card}: ${id}.`);
      }
      return fate === 'no-answer' ? t.failAfter(TIMEOUT, 'no answer') : t.after(ANSWER_AFTER, id);
    };
    return t.callback(charge);
  }
}

function sayTimes(times: number): string {
  return ['never charged', 'charged once', 'charged twice'][times] ?? `charged ${times} times`;
}
