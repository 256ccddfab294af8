/** The services that the learner's orchestrator talks to, and what they did for each order. */
import type { Call, Grading, LearnerObject, Ref } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { explainEffect, explainOutcome, explainSharedKey, explainStall, hintAtUnknownAction } from './diagnosis.ts';
import { Order, type Action, type Attempt, type Caller, type Instant, type Outcome } from './order.ts';
import { explainEarlyRecovery, explainHalfOrder } from './recovery.ts';
import type { Finding, Scene } from './scene.ts';

/**
 * What becomes of a call: with `no-answer` it is carried out, and the caller doesn't learn of it; with `lost` it isn't,
 * and while a service is `down`, the caller also takes longer to give up.
 */
export type Fate = 'done' | 'refused' | 'no-answer' | 'lost' | 'down';

const SERVICES: Readonly<Record<Action, string>> = {
  charge: 'Payment',
  refund: 'Payment',
  reserve: 'Stock',
  release: 'Stock',
  ship: 'Shipping',
  deduct: 'Stock',
};
const ACTIONS = Object.keys(SERVICES);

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
  /** How many calls the process has made since it started. */
  readonly calls: number;
  /** Whether the last of those calls gets lost in the crash. */
  readonly isLost: boolean;
  /** The milliseconds since that call, which is then in flight or having its answer saved. */
  readonly after: number;
}

const CALLS = [0, 1, 2, 3, 4, 5];

/** The moments to crash at: during each call and each sync of an order. */
export const MOMENTS: readonly Moment[] = [
  ...[1, ANSWER_AFTER, ANSWER_AFTER + 1, ANSWER_AFTER + 2].flatMap((after) =>
    CALLS.map((calls) => ({ calls, isLost: false, after })),
  ),
  ...CALLS.map((calls) => ({ calls, isLost: true, after: 1 })),
  // An orchestrator that fails only here has made a call before the write that has to come first was on the disk.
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
  private readonly keys = new Map<string, Attempt>();
  private readonly attempts = new Map<string, number>();

  constructor(t: Grading, fateOf: (action: Action, order: string, attempt: number) => Fate = () => 'done') {
    this.t = t;
    this.fateOf = fateOf;
  }

  /** Starts a new instance of the learner's orchestrator. */
  open(): LearnerObject {
    this.lives += 1;
    this.calls = 0;
    this.lostCall = undefined;
    return this.t.learner.create('Orchestrator', this.call(), this.t.learner.store);
  }

  /**
   * Crashes the machine.
   * @returns the new orchestrator, whose `recover()` hasn't been called yet
   */
  crash(): LearnerObject {
    this.t.crash();
    for (const order of this.orders.values()) {
      for (const attempt of order.attempts) if (attempt.endsAt > this.t.now) attempt.answer = 'cut off';
    }
    return this.open();
  }

  /** The machine crashes, and the orchestrator finishes every order. */
  recover(): LearnerObject {
    const orchestrator = this.crash();
    const call = this.start(orchestrator, 'recover', this.orders.values());
    call.wait();
    // An exception of the recovery fails the case.
    call.whenReturned(() => {});
    for (const order of this.orders.values()) {
      if (order.isWhole) continue;
      // The case has failed. Waiting shows whether the order was forgotten, or just not waited for.
      this.t.advance(100);
      this.expectOrderWhole(order);
      this.fail(explainEarlyRecovery(this.sceneOf(order)));
    }
    return orchestrator;
  }

  /** When `recover` returns, every order from before the crash has ended. */
  startToRecover(orchestrator: LearnerObject): Call {
    const begun = [...this.orders.values()].filter(({ effects }) => effects.length > 0);
    const call = this.start(orchestrator, 'recover', this.orders.values());
    call.whenReturned(() => {
      const open = begun.find(({ isWhole }) => !isWhole);
      if (!open) return;
      const isResumed = [...open.attempts, ...open.callers.filter(({ method }) => method === 'place')].some(
        ({ life }) => life === this.lives,
      );
      if (isResumed) this.fail(explainEarlyRecovery(this.sceneOf(open)));
      this.expectOrderWhole(open);
    });
    return call;
  }

  /** Lets time pass until this moment, or until the orchestrator makes no more calls. */
  runTo({ calls, isLost, after }: Moment): void {
    if (isLost) this.lostCall = calls;
    for (let waited = 0; waited < 100 && this.calls < calls; waited++) this.t.advance(1);
    this.t.advance(after);
  }

  /** Places an order. Whenever `place` returns, the order has ended as it says, and as it has said before. */
  place(orchestrator: LearnerObject, name: string): Call<Outcome> {
    const order = this.order(name);
    const call = this.start<Outcome>(orchestrator, 'place', [order], name);
    call.whenReturned((outcome) => {
      const hasEnded = order.isWhole && outcome === (order.isCompleted ? 'completed' : 'cancelled');
      if (!hasEnded || outcome !== (order.told?.outcome ?? outcome))
        this.fail(explainOutcome(this.sceneOf(order), outcome, call.event));
      order.told ??= { ...this.now, outcome, event: call.event?.end };
    });
    return call;
  }

  /** Returns an order's effects in words, such as `charge, refund`. */
  effectsOf(name: string): string {
    return this.order(name).summary;
  }

  /** Places an order and waits for its end. */
  finish(orchestrator: LearnerObject, name: string, expected?: Outcome): void {
    const order = this.order(name);
    const call = this.place(orchestrator, name);
    for (let waited = 0; call.state === 'pending' && waited < 10_000; waited++)
      this.t.advance(waited < 5_000 ? 1 : 1_000);
    if (call.state === 'pending') this.fail(explainStall(this.sceneOf(order), call.event));
    const outcome = call.value;
    if (expected && outcome !== expected) this.fail(explainOutcome(this.sceneOf(order), outcome, call.event));
  }

  /** Checks that every step is done, or every step that was done is undone. */
  expectWhole(name: string): void {
    this.expectOrderWhole(this.order(name));
  }

  private expectOrderWhole(order: Order): void {
    if (!order.isWhole) this.fail(explainHalfOrder(this.sceneOf(order)));
  }

  /** Calls the orchestrator. The orders learn of it first, since it may send commands before its first wait. */
  private start<Value>(
    orchestrator: LearnerObject,
    method: Caller['method'],
    orders: Iterable<Order>,
    ...values: string[]
  ): Call<Value> {
    const caller: Caller = { ...this.now, method };
    for (const order of orders) order.callers.push(caller);
    const call = orchestrator.start<Value>(method, ...values);
    caller.event = call.event;
    return call;
  }

  private fail({ message, values, ...details }: Finding): never {
    return this.t.expect.fail(message, { ...values, ...details });
  }

  private sceneOf(order: Order): Scene {
    const orders = [...this.orders.values()];
    const hasOthers = orders.some((other) => other !== order && other.isPlaced);
    return { ...this.now, t: this.t, order, hasOthers, stray: orders.find(({ isPlaced }) => !isPlaced)?.attempts[0] };
  }

  private get now(): Instant {
    return { life: this.lives, at: this.t.now };
  }

  private order(name: string): Order {
    const order = this.orders.get(name) ?? new Order(name);
    this.orders.set(name, order);
    return order;
  }

  private call(): Ref {
    const { t } = this;
    const call = (action: Action, name: string, key: string): Ref => {
      const event = t.events.at(-1)!;
      t.expect.ok(
        ACTIONS.includes(action) && typeof name === 'string' && typeof key === 'string',
        'Your code sent a command that no service understands. A command has a known action, an order and a key.',
        {
          expected: "call('charge', order, key)",
          actual: [action, name, key],
          evidence: () => [cite.plain(this.orders.get(name)?.refusal?.event), cite.failure(event, 'invalid command')],
          hint: ACTIONS.includes(action) ? '' : hintAtUnknownAction(this.orders.get(name)),
        },
      );
      const order = this.order(name);
      const fate = this.draw(action, name, key);
      const answer = fate === 'done' || fate === 'refused' ? fate : 'timeout';
      const attempt: Attempt = {
        ...this.now,
        action,
        order: name,
        key,
        event,
        answer,
        endsAt: t.now + DURATIONS[fate],
      };
      order.attempts.push(attempt);
      if (fate === 'done' || fate === 'no-answer') this.carryOut(order, attempt);
      return answer === 'timeout' ? t.failAfter(DURATIONS[fate], 'no answer') : t.after(DURATIONS[fate], answer);
    };
    return t.callback(call, {
      isAsync: true,
      service: (action: Action) => SERVICES[action],
      label: (action: Action, name: string) => `${action} ${name}`,
    });
  }

  private draw(action: Action, name: string, key: string): Fate {
    const command = `${action} ${name}`;
    const attempt = (this.attempts.get(command) ?? 0) + 1;
    this.attempts.set(command, attempt);
    const fate = ++this.calls === this.lostCall ? 'lost' : this.fateOf(action, name, attempt);
    // A service can't refuse what it has already carried out.
    return fate === 'refused' && this.keys.has(key) ? 'done' : fate;
  }

  private carryOut(order: Order, attempt: Attempt): void {
    const { action, key } = attempt;
    const known = this.keys.get(key);
    if (known?.action === action && known.order === order.name) return;
    if (known) this.fail(explainSharedKey(known, attempt));
    if (!order.allows(action)) this.fail(explainEffect(this.sceneOf(order)));
    order.effects.push(action);
    this.keys.set(key, attempt);
  }
}
