/** The DynamoDB table with the customers' points. */
import type { Grading, RecordedEvent, Ref } from 'dsim/grading';
import { findLast } from '../../../../../shared-tests/patterns/evidence.ts';

export interface Order {
  readonly order: string;
  readonly customer: string;
  readonly points: number;
}

/** What the table does with an order; `slow` counts it as well, and so does a number of milliseconds. */
export type Fate = 'counted' | 'throttled' | 'slow to throttle' | 'slow' | number;

const QUICK = 5;
/** The longest that a call to the table can take, in milliseconds. */
const SLOW = 80;
const DURATIONS = { counted: QUICK, throttled: QUICK, slow: SLOW, 'slow to throttle': SLOW };
const ERRORS = {
  throttled: 'ProvisionedThroughputExceededException: the table is throttled',
  repeated: 'ConditionalCheckFailedException: the order was counted before',
};

/** A call of addPoints. */
export interface Attempt {
  readonly event: RecordedEvent | undefined;
  readonly order: string;
  readonly at: number;
  readonly until: number;
  readonly outcome: 'counted' | 'repeated' | 'throttled';
}

export class Table {
  /** Orders whose points were added, in order. */
  readonly counted: string[] = [];
  /** The calls of the current invocation: those with an order, and those without one. */
  attempts: Attempt[] = [];
  invalid: (RecordedEvent | undefined)[] = [];
  private readonly t: Grading;
  private readonly fateOf: (order: Order) => Fate;

  constructor(t: Grading, fateOf: (order: Order) => Fate) {
    this.t = t;
    this.fateOf = fateOf;
    this.connect();
  }

  /** Passes the table to the learner's code, which needs it again after each start. */
  connect(): void {
    const { t } = this;
    const addPoints = (order: Order): Ref => {
      if (!isOrder(order)) {
        this.invalid.push(findLast(t, 'request'));
        return t.failAfter(1, 'ValidationException: this isn’t an order');
      }
      const fate = this.fateOf(order);
      const time = typeof fate === 'number' ? fate : DURATIONS[fate];
      const outcome = this.count(order, fate);
      this.attempts.push({
        event: findLast(t, 'request'),
        order: order.order,
        at: t.now,
        until: t.now + time,
        outcome,
      });
      return outcome === 'counted' ? t.after(time) : t.failAfter(time, ERRORS[outcome]);
    };
    t.learner.call('connect', t.callback(addPoints, { service: 'Table' }));
  }

  private count({ order }: Order, fate: Fate): Attempt['outcome'] {
    if (fate === 'throttled' || fate === 'slow to throttle') return 'throttled';
    if (this.counted.includes(order)) return 'repeated';
    this.counted.push(order);
    return 'counted';
  }
}

function isOrder(value: Partial<Order> | null): value is Order {
  return typeof value?.order === 'string' && typeof value.customer === 'string' && typeof value.points === 'number';
}

/** The name of the order in a body, if it holds one. */
export function parseOrderName(body: string): string | undefined {
  try {
    const value = JSON.parse(body) as Partial<Order> | null;
    return isOrder(value) ? value.order : undefined;
  } catch {
    return undefined;
  }
}

/** Creates an order of 5 points, with a name such as `ann-1`. */
export function orderOf(customer: string, serial: number): Order {
  return { order: `${customer}-${serial}`, customer, points: 5 };
}
