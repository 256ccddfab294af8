/** The services that the learner's orchestrator talks to, and what they did for each order. */
import type { Call, Grading, LearnerObject, Ref } from 'dsim/grading';
import {
  explainEarlyRecovery,
  explainEffect,
  explainHalfOrder,
  explainOutcome,
  explainStall,
  type Finding,
} from './diagnosis.ts';
import { Order, STEPS, UNDOES, type Action, type Instant, type Outcome } from './order.ts';

/**
 * What becomes of a call: with `no-answer` it is carried out, and the caller doesn't learn of it; with `lost` it isn't,
 * and while a service is `down`, the caller also takes longer to give up.
 */
export type Fate = 'done' | 'refused' | 'no-answer' | 'lost' | 'down';

const ACTIONS: readonly string[] = [...STEPS, ...Object.keys(UNDOES)];

const ANSWER_AFTER = 5;
const TIMEOUT = 30;
const LONG_TIMEOUT = 5_000;
const DURATIONS = {
  done: ANSWER_AFTER,
  refused: ANSWER_AFTER,
  'no-answer': TIMEOUT,
  lost: TIMEOUT,
  down: LONG_TIMEOUT,
};

/** A moment at which the process can crash. */
interface Moment {
  /** So many calls it has made since it started. */
  readonly calls: number;
  /** Whether the last of them gets lost with it. */
  readonly isLost: boolean;
  /** Milliseconds since then: on the way, or while the answer is being written down. */
  readonly after: number;
}

const CALLS = [0, 1, 2, 3, 4, 5];

/** During each call and each sync of an order. */
export const MOMENTS: readonly Moment[] = [
  ...[1, ANSWER_AFTER, ANSWER_AFTER + 1, ANSWER_AFTER + 2].flatMap((after) =>
    CALLS.map((calls) => ({ calls, isLost: false, after })),
  ),
  ...CALLS.map((calls) => ({ calls, isLost: true, after: 1 })),
  // Whoever fails only here has made a call before the write that has to come first was on the disk.
  ...CALLS.map((calls) => ({ calls, isLost: false, after: 0 })),
];

export class Shop {
  /** How often the process has started. */
  lives = 0;
  /** How many calls the services have got in this life. */
  private calls = 0;
  /** The number of the call that gets lost in the next crash. */
  private lostCall: number | undefined;
  private readonly t: Grading;
  private readonly fateOf: (action: Action, order: string, attempt: number) => Fate;
  private readonly orders = new Map<string, Order>();
  /** The command that was carried out under each key. */
  private readonly keys = new Map<string, { readonly action: Action; readonly name: string }>();
  private readonly attempts = new Map<string, number>();
  private lastEvent = 0;

  constructor(t: Grading, fateOf: (action: Action, order: string, attempt: number) => Fate = () => 'done') {
    this.t = t;
    this.fateOf = fateOf;
  }

  /** The learner's orchestrator in a new life. */
  open(): LearnerObject {
    this.lives += 1;
    this.calls = 0;
    this.lostCall = undefined;
    return this.t.learner.create('Orchestrator', this.call(), this.t.learner.store);
  }

  /** The machine crashes. @returns the next life, in which nobody has called `recover()` yet */
  crash(): LearnerObject {
    this.t.crash();
    for (const order of this.orders.values()) {
      order.tell(`the process crashes ${this.t.now - this.lastEvent} ms later`);
      for (const attempt of order.attempts) if (attempt.endsAt > this.t.now) attempt.answer = 'cut off';
    }
    return this.open();
  }

  /** The machine crashes, and the orchestrator finishes every order. */
  recover(): LearnerObject {
    const orchestrator = this.crash();
    for (const order of this.orders.values()) order.callers.push({ ...this.now, method: 'recover' });
    orchestrator.call('recover');
    for (const order of this.orders.values()) {
      order.tell('recover() returns');
      if (order.isWhole) continue;
      // The case has failed. Waiting shows whether the order was forgotten, or just not waited for.
      this.t.advance(100);
      this.expectOrderWhole(order);
      this.fail(order, explainEarlyRecovery(order, this.now));
    }
    return orchestrator;
  }

  /** When `recover` returns, every order from before the crash has ended. */
  startToRecover(orchestrator: LearnerObject): Call {
    const begun = [...this.orders.values()].filter(({ effects }) => effects.length > 0);
    for (const order of this.orders.values()) order.callers.push({ ...this.now, method: 'recover' });
    const call = orchestrator.start('recover');
    call.whenReturned(() => {
      const open = begun.find(({ isWhole }) => !isWhole);
      if (!open) return;
      this.tell(open, 'recover() returns');
      const isResumed = [...open.attempts, ...open.callers.filter(({ method }) => method === 'place')].some(
        ({ life }) => life === this.lives,
      );
      if (isResumed) this.fail(open, explainEarlyRecovery(open, this.now));
      this.expectOrderWhole(open);
    });
    return call;
  }

  /** Lets time pass until then, or until nothing comes anymore. */
  runTo({ calls, isLost, after }: Moment): void {
    if (isLost) this.lostCall = calls;
    for (let waited = 0; waited < 100 && this.calls < calls; waited++) this.t.advance(1);
    this.t.advance(after);
  }

  /** Places an order. Whenever `place` returns, the order has ended as it says, and as it has said before. */
  place(orchestrator: LearnerObject, name: string): Call<Outcome> {
    const order = this.order(name);
    this.tell(order, 'place() is called');
    order.callers.push({ ...this.now, method: 'place' });
    const call = orchestrator.start<Outcome>('place', name);
    call.whenReturned((outcome) => {
      this.tell(order, `place() returns ${JSON.stringify(outcome)}`);
      const hasEnded = order.isWhole && outcome === (order.isCompleted ? 'completed' : 'cancelled');
      if (!hasEnded || outcome !== (order.told?.outcome ?? outcome))
        this.fail(order, explainOutcome(order, outcome, this.now));
      order.told ??= { ...this.now, outcome };
    });
    return call;
  }

  /** `charge, refund` */
  effectsOf(name: string): string {
    return this.order(name).effects.join(', ') || 'nothing';
  }

  /** Places an order and waits for its end. */
  finish(orchestrator: LearnerObject, name: string, expected?: Outcome): void {
    const order = this.order(name);
    const call = this.place(orchestrator, name);
    for (let waited = 0; call.state === 'pending' && waited < 10_000; waited++)
      this.t.advance(waited < 5_000 ? 1 : 1_000);
    if (call.state === 'pending') this.fail(order, explainStall(order, this.now));
    const outcome = call.value;
    if (expected && outcome !== expected) this.fail(order, explainOutcome(order, outcome, this.now));
  }

  /** Every step is done, or every step that was done is undone. */
  expectWhole(name: string): void {
    this.expectOrderWhole(this.order(name));
  }

  private expectOrderWhole(order: Order): void {
    if (!order.isWhole) this.fail(order, explainHalfOrder(order, this.now, this.orders.size > 1));
  }

  /** Fails, with what happened to the order. */
  private fail(order: Order, { message, hint, method = 'place' }: Finding): never {
    return this.t.expect.fail(message, {
      expected: `${STEPS.join(', ')}; or what was done, undone in reverse order`,
      actual: order.story,
      at: `Orchestrator.${method}`,
      hint,
    });
  }

  private get now(): Instant {
    return { life: this.lives, at: this.t.now };
  }

  private order(name: string): Order {
    const order = this.orders.get(name) ?? new Order();
    this.orders.set(name, order);
    return order;
  }

  private tell(order: Order, line: string): void {
    this.lastEvent = this.t.now;
    order.tell(line);
  }

  private call(): Ref {
    const { t } = this;
    const call = (action: Action, name: string, key: string): Ref => {
      t.expect.ok(
        ACTIONS.includes(action) && typeof name === 'string' && typeof key === 'string',
        'A call names an action, an order and a key.',
        {
          expected: "call('charge', order, key)",
          actual: [action, name, key],
          hint: ACTIONS.includes(action)
            ? ''
            : 'Only "charge" and "reserve" have a compensation, and a refused step needs none.',
        },
      );
      const order = this.order(name);
      const fate = this.draw(action, name, key);
      const answer = fate === 'done' || fate === 'refused' ? fate : 'timeout';
      order.attempts.push({ ...this.now, action, key, answer, endsAt: t.now + DURATIONS[fate] });
      this.tell(order, `${action}: ${answer === 'timeout' ? 'no answer' : answer}`);
      if (fate === 'done' || fate === 'no-answer') this.carryOut(action, name, key);
      return answer === 'timeout' ? t.failAfter(DURATIONS[fate], 'no answer') : t.after(DURATIONS[fate], answer);
    };
    return t.callback(call);
  }

  private draw(action: Action, name: string, key: string): Fate {
    const command = `${action} ${name}`;
    const attempt = (this.attempts.get(command) ?? 0) + 1;
    this.attempts.set(command, attempt);
    const fate = ++this.calls === this.lostCall ? 'lost' : this.fateOf(action, name, attempt);
    // A service can't refuse what it has already carried out.
    return fate === 'refused' && this.keys.has(key) ? 'done' : fate;
  }

  private carryOut(action: Action, name: string, key: string): void {
    const order = this.order(name);
    const known = this.keys.get(key);
    if (known?.action === action && known.name === name) return;
    if (known)
      this.fail(order, {
        message: `"${action}" for ${name} has the key "${key}", which "${known.action}" for ${known.name} has already used. So the service does nothing.`,
        hint: `Each command needs a key of its own. Does yours include the ${known.name === name ? 'action that is sent' : 'order'}?`,
      });
    if (!order.allows(action)) this.fail(order, explainEffect(order, this.now));
    order.effects.push(action);
    this.keys.set(key, { action, name });
  }
}
