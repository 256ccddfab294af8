/** The broker that the learner's service publishes to, and the customers who place orders. */
import type { Call, Grading, LearnerObject, Ref } from 'dsim/grading';

export interface Order {
  readonly id: string;
  readonly customer: string;
  readonly item: string;
}

interface Message {
  readonly id: string;
  readonly order: Order;
}

/**
 * What becomes of a message: with `no-answer` the broker has it, and the service doesn't learn of it; with `lost` it
 * hasn't, and while the broker is `down`, the service also takes longer to give up.
 */
export type Fate = 'confirmed' | 'refused' | 'no-answer' | 'lost' | 'down';

const ANSWER_AFTER = 5;
const TIMEOUT = 30;
export const LONG_TIMEOUT = 5_000;
/** So long after an answer, the service has written it down. */
const WRITTEN_AFTER = 20;
/** A second, and a little more for a sync. */
const FIRST_RETRY = 1_050;

export class Broker {
  /** The ids of the orders that have arrived, each once. */
  readonly arrived: string[] = [];
  private readonly t: Grading;
  private readonly fateOf: (order: Order) => Fate;
  /** In the order in which they were placed. */
  private readonly placed: { readonly order: Order; readonly call: Call }[] = [];
  /** The id of each order's message, and when the service has learned what became of it. */
  private readonly messages = new Map<
    string,
    { readonly id: string; answer?: { fate: Fate; at: number } | undefined }
  >();
  private readonly refused = new Set<string>();
  /** When the first attempt of this life failed for each order; null once it has been tried again. */
  private readonly failures = new Map<string, number | null>();
  /** What happened to the orders of each customer, in words. */
  private readonly stories = new Map<string, string[]>();
  /** How many orders were placed before the last crash. */
  private beforeCrash = 0;
  private lastEvent = 0;

  constructor(t: Grading, fateOf: (order: Order) => Fate = () => 'confirmed') {
    this.t = t;
    this.fateOf = fateOf;
  }

  /** Whether the broker has an order whose place() hasn't returned. */
  get hasUnconfirmed(): boolean {
    return this.placed.some(({ order, call }) => call.state === 'pending' && this.arrived.includes(order.id));
  }

  /** The learner's service in a new life. */
  open(): LearnerObject {
    const service = this.t.learner.create('OrderService', this.publish(), this.t.learner.store);
    service.start('start').whenReturned(() => {});
    return service;
  }

  crash(): LearnerObject {
    const later = this.t.now - this.lastEvent;
    for (const story of this.stories.values()) story.push(`the process crashes ${later} ms later`);
    // Of an answer that has just come, nothing may be on the disk yet.
    for (const message of this.messages.values())
      if (message.answer && message.answer.at > this.t.now - WRITTEN_AFTER) message.answer = undefined;
    this.failures.clear();
    this.beforeCrash = this.placed.length;
    this.t.crash();
    return this.open();
  }

  /** A customer places their next order and doesn't wait. @returns the call */
  place(service: LearnerObject, customer: string): Call {
    const serial = this.placed.filter(({ order }) => order.customer === customer).length + 1;
    const order: Order = { id: `${customer}-${serial}`, customer, item: 'book' };
    this.tell(customer, `place() is called for ${order.id}`);
    const call = service.start('place', order);
    this.placed.push({ order, call });
    call.whenReturned(() => this.tell(customer, `place() returns for ${order.id}`));
    return call;
  }

  /** A customer looks for a recent order. @param back 0 for the latest one */
  find(service: LearnerObject, back: number): Call | undefined {
    const placed = this.placed.at(-1 - back);
    if (placed?.call.state !== 'returned') return undefined;
    const call = service.start('find', placed.order.id);
    call.whenReturned((found) =>
      this.t.expect.equal(found, placed.order, 'find() returns a saved order, whatever has become of its message.', {
        at: 'OrderService.find',
      }),
    );
    return call;
  }

  askForDeadLetters(service: LearnerObject): Call {
    const call = service.start<readonly string[]>('deadLetters');
    call.whenReturned((dead) =>
      this.t.expect.equal(
        dead.filter((id, place) => !this.refused.has(id) || dead.indexOf(id) < place),
        [],
        'At any time, deadLetters() names only orders that the broker has refused, and each of them once.',
        { expected: [...this.refused], actual: dead, at: 'OrderService.deadLetters' },
      ),
    );
    return call;
  }

  /** The orders of all other customers have reached the broker. */
  expectPublishedWithout(customer: string): void {
    for (const { order, call } of this.placed) {
      const isKnown = this.arrived.includes(order.id) || this.refused.has(order.id);
      if (order.customer !== customer && call.state === 'returned' && !isKnown)
        this.fail(order, `Customers don’t wait for each other, but ${order.id} is waiting for ${customer}.`, START);
    }
  }

  /** What is saved is published, and nothing else; an order that `place` has returned for is saved. */
  expectWhole(service: LearnerObject): void {
    const dead = service.call<readonly string[]>('deadLetters');
    this.t.expect.ok(new Set(dead).size === dead.length, 'deadLetters() names each order once.', { actual: dead });
    for (const { order, call } of this.placed) {
      const { id } = order;
      if (dead.includes(id) && !this.refused.has(id))
        this.fail(order, `deadLetters() names ${id}, which the broker has never refused.`, START);
      if (this.refused.has(id) && !dead.includes(id))
        this.fail(order, `The broker has refused ${id}, and deadLetters() doesn't name it.`, START);
      // Some say null for what isn't there.
      const found = this.t.untold(() => service.call('find', id)) ?? undefined;
      const isKnown = this.arrived.includes(id) || dead.includes(id);
      if (found === undefined && call.state === 'returned')
        this.fail(order, `Once place() has returned, ${id} stays saved.`, 'OrderService.place');
      if (found === undefined && isKnown)
        this.fail(
          order,
          `An order that isn't saved is never published. The broker has ${id}, which went out before its sync had finished.`,
          'OrderService.place',
        );
      if (found !== undefined && !isKnown)
        this.fail(
          order,
          `A saved order is published. The broker has never got ${id}. ${this.whyUnpublished(order)}`,
          'OrderService.start',
        );
      if (found !== undefined) this.t.expect.equal(found, order, 'find() returns the order as it was placed.');
    }
  }

  /** Fails, with what happened to the customer's orders. */
  fail({ customer }: Order, rule: string, at: string): never {
    return this.t.expect.fail(rule, { actual: this.stories.get(customer)?.slice(-15).join('\n'), at });
  }

  private whyUnpublished(order: Order): string {
    if (this.failures.has(order.id)) return 'An attempt got no answer, and the relay has stopped trying.';
    if (this.placed.findIndex((each) => each.order === order) >= this.beforeCrash)
      return 'The relay has never picked its message up.';
    return 'The order has survived a crash, but its message wasn’t sent afterward. Save both with one sync, keep the message until the broker answers, and resume in start().';
  }

  private tell(customer: string, line: string): void {
    const story = this.stories.get(customer) ?? [];
    this.stories.set(customer, story);
    this.lastEvent = this.t.now;
    const [last, times] = story.at(-1)?.split(' × ') ?? [];
    if (last === line) story[story.length - 1] = `${line} × ${Number(times ?? 1) + 1}`;
    else story.push(line);
  }

  private publish(): Ref {
    const { t } = this;
    const publish = (message: Message): Ref => {
      const { id, order } = t.expect.shape<Message>(message, { id: 'string', order: 'object' }, 'A message');
      const fate = this.fateOf(order);
      const isLost = fate === 'lost' || fate === 'down';
      this.tell(order.customer, `${order.id} is published: ${isLost ? 'no answer' : fate.replace('-', ' ')}`);
      this.check(id, order);
      this.expectPromptRetry(order, fate === 'down' ? LONG_TIMEOUT : TIMEOUT);
      if (isLost) return t.failAfter(fate === 'down' ? LONG_TIMEOUT : TIMEOUT, 'no answer');
      if (fate !== 'refused') this.take(order);
      if (fate === 'no-answer') return t.failAfter(TIMEOUT, 'no answer');
      if (fate === 'refused') this.refused.add(order.id);
      this.messages.set(order.id, { id, answer: { fate, at: t.now + ANSWER_AFTER } });
      return t.after(ANSWER_AFTER, fate);
    };
    return t.callback(publish);
  }

  private check(id: string, order: Order): void {
    const known = this.messages.get(order.id);
    if (known && known.id !== id)
      this.fail(order, `A message keeps its id. ${order.id} had "${known.id}", and now it has "${id}".`, START);
    if (known?.answer && known.answer.at < this.t.now)
      this.fail(
        order,
        `Done is done: ${order.id} was ${known.answer.fate} ${this.t.now - known.answer.at} ms ago, and is published again.`,
        START,
      );
    if (!known) {
      const placed = this.placed.find((each) => each.order.id === order.id)?.order;
      this.t.expect.ok(
        placed !== undefined || order.id === undefined,
        `Done is done: ${order.id} was settled before a restart, and is published again.`,
        { at: START },
      );
      this.t.expect.equal(order, placed, 'A message has the order as it was placed.', { at: START });
      for (const [other, message] of this.messages)
        if (message.id === id)
          this.fail(order, `Each message has an id of its own. "${id}" was the one of ${other}, too.`, START);
      this.messages.set(order.id, { id });
    }
  }

  /** @param timeout after which this attempt fails, if it does */
  private expectPromptRetry(order: Order, timeout: number): void {
    const { now } = this.t;
    const failed = this.failures.get(order.id);
    this.failures.set(order.id, failed === undefined ? now + timeout : null);
    if (failed && now - failed > FIRST_RETRY)
      this.fail(
        order,
        `The first retry of a message comes within a second, whatever became of others. ${order.id} has waited for ${Math.round(now - failed)} ms.`,
        START,
      );
  }

  private take(order: Order): void {
    if (this.arrived.includes(order.id)) return;
    const places = this.placed.map((each) => each.order.id);
    const overtaking = this.arrived.find(
      (id) => id.startsWith(`${order.customer}-`) && places.indexOf(id) > places.indexOf(order.id),
    );
    const isRecovered = places.indexOf(order.id) < this.beforeCrash;
    const remedy = isRecovered ? ' After a restart, the outbox has to resume in its original order.' : '';
    if (overtaking !== undefined)
      this.fail(
        order,
        `A customer's orders are published in the order in which they were placed. ${overtaking} has overtaken ${order.id}.${remedy}`,
        START,
      );
    this.arrived.push(order.id);
  }
}

const START = 'OrderService.start';
