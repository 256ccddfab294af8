/** The card network that the learner's service talks to, and whom it has charged. */
import type { Call, Details, Evidence, Grading, LearnerObject, Ref } from 'dsim/grading';
import { addNote, cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { citeAttempt, citeKey, citeResponse } from './evidence.ts';
import { HOUR, isSame, Ledger, type Answer, type Finding, type Payment, type Request } from './ledger.ts';
import { explainAnswer } from './wrong-answers.ts';
import { explainExtraCharge, explainSharedKey, explainSilence } from './wrong-charges.ts';

/**
 * What becomes of a call: with `no-answer` the card is charged, and the caller doesn't learn of it; with `lost` it
 * isn't, and while the network is `down`, the caller also takes longer to give up.
 */
export type Fate = 'charged' | 'declined' | 'no-answer' | 'lost' | 'down';

const ANSWER_AFTER = 5;
const TIMEOUT = 30;
/** The timeout during an outage. It is long, so a service that asks every second doesn't fill a day with calls. */
const LONG_TIMEOUT = 30_000;

/** The statuses that a client may get while its payment is undecided. The client then retries. */
const UNDECIDED: readonly number[] = [409, 503];

export const payment = (card: string): Payment => ({ amount: 2_000, card });

export class CardNetwork {
  /**
   * Decides what becomes of calls from now on.
   * @param attempt the call's number among those for the same card
   */
  fateOf: (attempt: number, card: string) => Fate = () => 'charged';
  /** How long a caller waits while the network is down. */
  timeout = LONG_TIMEOUT;
  private readonly t: Grading;
  private readonly charges: { readonly id: string; readonly card: string }[] = [];
  /** The charge that the card network remembers for each key, with its time and its request. */
  private readonly remembered = new Map<
    string,
    { readonly id: string; readonly at: number; readonly request: Request }
  >();
  private readonly attempts = new Map<string, number>();
  private readonly ledger: Ledger;
  private readonly requests = new Map<Call<Answer>, Request>();
  private service: LearnerObject;

  constructor(t: Grading) {
    this.t = t;
    this.ledger = new Ledger(t);
    this.service = this.open();
  }

  /** Crashes the service, and restarts it after this many milliseconds. */
  crash(downtime = 0): void {
    this.ledger.crashes.push(this.t.now);
    this.t.crash();
    if (downtime > 0) this.t.advance(downtime);
    this.service = this.open();
  }

  /** Takes the card network down for this long. */
  outage(milliseconds: number): void {
    this.t.note(`The card network is down for ${milliseconds / HOUR} hours.`);
    this.fateOf = () => 'down';
    this.t.advance(milliseconds - LONG_TIMEOUT);
    // The outage ends with short timeouts, so no call is still waiting for a long one afterward.
    this.fateOf = () => 'lost';
    this.t.advance(LONG_TIMEOUT);
  }

  /** Starts a request, and doesn't wait for it. */
  click(key: string, payment: Payment): Call<Answer> {
    const { t } = this;
    const request = this.ledger.addRequest(key, payment, t.now);
    const call = this.service.start<Answer>('pay', key, payment);
    request.event = call.event;
    this.requests.set(call, request);
    call.whenReturned((answer) => {
      t.expect.ok(typeof answer?.status === 'number', 'pay() didn’t return a response with a status.', {
        actual: answer,
        hint: '',
        evidence: () => [cite.failure(call.event?.end, 'has no status')],
      });
      request.answer = answer;
      request.endsAt = t.now;
    });
    return call;
  }

  ask(key: string, payment: Payment, expected?: Answer | number): Answer {
    const call = this.click(key, payment);
    call.wait();
    if (expected) this.expectAnswer(call, expected);
    return call.value;
  }

  /** Tries until the payment is decided, as a patient client does. */
  insist(key: string, payment: Payment, expected?: Answer | number): Answer {
    for (let attempt = 1; ; attempt++) {
      const call = this.click(key, payment);
      call.wait();
      if (!UNDECIDED.includes(call.value.status)) {
        if (expected) this.expectAnswer(call, expected);
        return call.value;
      }
      if (attempt === 20) this.expectAnswer(call, expected ?? 200);
      this.t.advance(50);
    }
  }

  /** @param expected the whole answer, or only its status */
  expectAnswer(call: Call<Answer>, expected: Answer | number): void {
    const answer = typeof expected === 'number' ? { ...call.value, status: expected } : expected;
    if (call.value.status === answer.status && call.value.charge === answer.charge) return;
    const finding = explainAnswer(this.ledger, this.requests.get(call)!, answer);
    this.fail(finding, { expected, actual: call.value, evidence: this.citeCall(call) });
  }

  /** Cites a call's response, with what has happened to its key. */
  citeCall(call: Call<Answer>): readonly Evidence[] {
    const request = this.requests.get(call)!;
    return [...citeKey(this.t, this.ledger, request), ...citeResponse(request)];
  }

  /** Cites the last request with a card, and what has happened to its key. */
  citeCard(card: string): readonly Evidence[] {
    const request = this.ledger.requests.findLast((each) => each.card === card)!;
    return [...citeKey(this.t, this.ledger, request), ...citeResponse(request)];
  }

  /** The ids of a card's charges. */
  chargesOf(card: string): readonly string[] {
    return this.charges.filter((charge) => charge.card === card).map(({ id }) => id);
  }

  expectCharges(card: string, times: number): void {
    const { ledger } = this;
    const actual = this.chargesOf(card).length;
    if (actual === times) return;
    const details = { expected: sayTimes(times), actual: sayTimes(actual), evidence: this.citeCard(card) };
    const charge = ledger.attempts.findLast((each) => each.card === card && each.isCharge);
    if (charge && actual > times) {
      const finding = explainExtraCharge(ledger, this.requestFor(charge)!);
      this.fail(finding, { ...details, evidence: [...details.evidence, ...(finding.attempts ?? []).map(citeAttempt)] });
    }
    this.fail(
      {
        message: `A payment with ${card} was answered without a charge of its own.`,
        hint: 'Return 200 only with the id that the card network has returned for this payment.',
      },
      details,
    );
  }

  /** Fails the test because the service should have asked about this card's open payment by now. */
  failForSilence(card: string): never {
    const last = this.ledger.attempts.findLast((each) => each.card === card);
    if (!last)
      this.fail(
        {
          message: `The card network was never asked about ${card}.`,
          hint: 'Payments with different keys don’t wait for each other.',
        },
        { evidence: this.citeCard(card) },
      );
    this.fail(explainSilence(this.ledger, this.requestFor(last)!, last, this.t.now), {
      evidence: [
        citeAttempt(last),
        ...this.ledger.attempts
          .slice(this.ledger.attempts.indexOf(last) + 1)
          .slice(-1)
          .map(citeAttempt),
        cite.failure(addNote(this.t, `The payment with ${card} is still unresolved.`), 'not reconciled in time'),
      ],
    });
  }

  private fail({ message, hint }: Finding, details: Details): never {
    return this.t.expect.fail(message, { hint, ...details });
  }

  private requestFor(payment: Payment): Request | undefined {
    return this.ledger.requests.findLast((each) => isSame(each, payment));
  }

  private open(): LearnerObject {
    return this.t.learner.create('Payments', this.charge(), this.t.learner.store);
  }

  private charge(): Ref {
    const { t } = this;
    const charge = (key: string, amount: number, card: string): Ref => {
      const evidence = () => [cite.failure(findLast(t, 'request'), 'sent these arguments')];
      t.expect.ok(
        typeof key === 'string' && typeof amount === 'number' && typeof card === 'string',
        'charge() didn’t get a key, an amount and a card.',
        { expected: "charge('key', 2000, 'card')", actual: [key, amount, card], hint: '', evidence },
      );
      const request = this.requestFor({ amount, card });
      if (!request)
        this.fail(
          {
            message: `charge() got the amount ${amount} and the card "${card}", which no client has sent.`,
            hint: '',
          },
          { evidence },
        );
      return this.receive(key, request);
    };
    return t.callback(charge, { service: 'Card network' });
  }

  private receive(key: string, request: Request): Ref {
    const { t, ledger } = this;
    const { amount, card } = request;
    const event = findLast(t, 'request');
    const earlier = this.remembered.get(key);
    const known = earlier && t.now - earlier.at < HOUR ? earlier : undefined;
    // Two payments within the 24 hours of one client key are a missed 422, which the answer shows.
    if (known && !isSame(known.request, request) && !ledger.before(request).includes(known.request))
      this.fail(explainSharedKey(key, known.request, request), {
        evidence: [
          cite.plain(known.request.event),
          citeAttempt(ledger.attempts.findLast((each) => each.key === key && each.isCharge)!),
          cite.plain(request.event),
          cite.failure(event, 'sent the same key for another payment'),
        ],
      });
    const attempt = (this.attempts.get(card) ?? 0) + 1;
    this.attempts.set(card, attempt);
    const drawn = this.fateOf(attempt, card);
    const fate = drawn === 'declined' && known ? 'charged' : drawn;
    const answer = fate === 'charged' || fate === 'declined' ? fate : undefined;
    const timeout = fate === 'down' ? this.timeout : TIMEOUT;
    const isCharge = !known && (fate === 'charged' || fate === 'no-answer');
    const endsAt = t.now + (answer ? ANSWER_AFTER : timeout);
    ledger.attempts.push({ event, key, amount, card, life: ledger.life, at: t.now, endsAt, answer, isCharge });
    const id = known?.id ?? `charge-${this.charges.length + 1}`;
    if (isCharge) {
      this.charges.push({ id, card });
      this.remembered.set(key, { id, at: t.now, request });
      t.note(`The card network charges ${card}: ${id}.`);
    }
    return answer
      ? t.after(ANSWER_AFTER, answer === 'charged' ? id : null)
      : t.failAfter(timeout, 'The call timed out.');
  }
}

function sayTimes(times: number): string {
  return ['never charged', 'charged once', 'charged twice'][times] ?? `charged ${times} times`;
}
