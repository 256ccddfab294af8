/** Lambda: it calls the learner's handlers with batches from a queue or from a shard, and reads what they report. */
import type { Grading } from 'dsim/grading';
import { orderOf, Table, type Fate, type Order } from './table.ts';

/** How long a function may run. */
const LIMIT = 500;
const BATCH = 10;
/** Enough for everything that is sent in a test. */
const INVOCATIONS = 60;

abstract class EventSource {
  /** How long the next invocations may run. */
  limit = LIMIT;
  protected readonly t: Grading;
  private readonly table: Table;
  /** When Lambda ends the function that runs now. */
  private deadline = 0;

  constructor(t: Grading, fateOf: (order: Order) => Fate = () => 'counted') {
    this.t = t;
    this.table = new Table(t, fateOf);
  }

  get counted(): readonly string[] {
    return this.table.counted;
  }

  /** Milliseconds that the function has left. */
  get timeLeft(): number {
    return Math.max(0, this.deadline - this.t.now);
  }

  abstract get isEmpty(): boolean;
  /** Calls the handler with the next batch. */
  abstract invoke(): unknown;

  /** Until nothing is left. */
  drain(): void {
    for (let invocation = 0; invocation < INVOCATIONS && !this.isEmpty; invocation++) this.invoke();
  }

  /** @returns the identifiers that were reported; undefined where the whole batch has failed */
  protected call(
    handler: string,
    Records: readonly unknown[],
    identifiers: readonly string[],
  ): readonly string[] | undefined {
    const { t } = this;
    this.deadline = t.now + this.limit;
    const getRemainingTimeInMillis = () => this.timeLeft;
    const call = t.learner.start(
      handler,
      { Records },
      { getRemainingTimeInMillis: t.callback(getRemainingTimeInMillis) },
    );
    while (call.state === 'pending' && this.timeLeft > 0) t.advance(1);
    if (call.state === 'pending') {
      const { last } = this.table;
      t.expect.fail(`The function stops before Lambda ends it. A call of the table can take 80 ms.`, {
        expected: `it returns within ${this.limit} ms`,
        actual: last
          ? `it began with ${last.order} when ${this.deadline - last.at} ms were left, and Lambda ended it`
          : 'Lambda ended it',
        at: handler,
      });
    }
    if (call.state !== 'returned') return undefined;
    const response = call.value as
      | { readonly batchItemFailures?: readonly { readonly itemIdentifier?: string }[] | null }
      | null
      | undefined;
    const reported = (response?.batchItemFailures ?? []).map((failure) => failure.itemIdentifier ?? '');
    const unknown = reported.find((identifier) => !identifiers.includes(identifier));
    if (unknown === undefined) return reported;
    return t.expect.fail(
      'An itemIdentifier is a messageId or a sequenceNumber of this batch. Anything else makes the whole batch return.',
      {
        expected: `an identifier such as ${identifiers[0]}`,
        actual: unknown,
        at: handler,
      },
    );
  }
}

export interface Message {
  readonly id: string;
  readonly body: string;
  /** Of a FIFO queue. */
  readonly group?: string;
  /** How often it has been delivered before. */
  readonly receives?: number;
}

/** After so many deliveries a message is a dead letter. */
const RECEIVES = 8;

export class Queue extends EventSource {
  readonly deadLetters: string[] = [];
  private waiting: readonly (Message & { readonly receives: number })[] = [];

  send(...messages: readonly Message[]): void {
    this.waiting = [...this.waiting, ...messages.map((message) => ({ receives: 0, ...message }))];
  }

  get isEmpty(): boolean {
    return this.waiting.length === 0;
  }

  /** @returns the ids of the messages that return to the queue */
  invoke(size = BATCH): readonly string[] {
    const batch = this.waiting.slice(0, size).map((message) => ({ ...message, receives: message.receives + 1 }));
    const ids = batch.map(({ id }) => id);
    const records = batch.map(({ id, body, group, receives }) => ({
      messageId: id,
      receiptHandle: `receipt-${id}-${receives}`,
      body,
      attributes: { ApproximateReceiveCount: String(receives), ...(group !== undefined && { MessageGroupId: group }) },
    }));
    if (ids.length <= BATCH) this.t.note(`The batch has ${ids.join(', ')}.`);
    const reported = this.call('handler', records, ids) ?? ids;
    const returning = batch.filter(({ id }) => reported.includes(id));
    this.deadLetters.push(...returning.filter(({ receives }) => receives >= RECEIVES).map(({ id }) => id));
    this.waiting = [...returning.filter(({ receives }) => receives < RECEIVES), ...this.waiting.slice(batch.length)];
    return returning.map(({ id }) => id);
  }
}

export function messageOf(customer: string, serial: number, isFifo = false): Message {
  return {
    id: `message-${customer}-${serial}`,
    body: JSON.stringify(orderOf(customer, serial)),
    ...(isFifo && { group: customer }),
  };
}

export function brokenOf(customer: string, serial: number): Message {
  return { ...messageOf(customer, serial), body: '{"order": ' };
}

/** Sequence numbers have 56 digits, more than fit into a number. */
const SEQUENCE = '4959033827149025660855969253836157109592157598913658';

/** Of a Kinesis stream. Lambda reads on from the lowest sequence number that was reported. */
export class Shard extends EventSource {
  /** Records that Lambda has left out after many attempts. */
  readonly leftOut: number[] = [];
  /** Where Lambda goes on. */
  position = 0;
  private readonly records: { readonly key: string; readonly data: string }[] = [];
  private attempts = 0;

  put(order: Order, data = JSON.stringify(order)): void {
    this.records.push({ key: order.customer, data });
  }

  get isEmpty(): boolean {
    return this.position === this.records.length;
  }

  invoke(size = BATCH): void {
    const batch = this.records.slice(this.position, this.position + size);
    const numbers = batch.map((_, place) => `${SEQUENCE}${1_000 + this.position + place}`);
    const records = batch.map(({ key, data }, place) => ({
      eventID: `shard-0:${numbers[place]}`,
      kinesis: { sequenceNumber: numbers[place], partitionKey: key, data },
    }));
    const reported = this.call('streamHandler', records, numbers);
    const failed = reported ? numbers.findIndex((number) => reported.includes(number)) : 0;
    this.attempts = failed === 0 ? this.attempts + 1 : 0;
    this.position += failed === -1 ? batch.length : failed;
    if (this.attempts < RECEIVES) return;
    this.attempts = 0;
    this.leftOut.push(this.position++);
  }
}
