/** Calls to two servers, one after another. Each is checked against what its order has, as soon as it returns. */
import type { Grading, LearnerObject } from 'dsim/grading';
import {
  findCommonCause,
  explainDenial,
  explainMiscount,
  explainUnchanged,
  type Cause,
  type Request,
} from './diagnosis.ts';
import { Table } from './table.ts';

export type Method = 'sell' | 'cancel' | 'left';

interface Options {
  readonly server?: number;
  /** What this example is about, for a failure that the requests don't explain. */
  readonly hint?: string;
}

interface Result {
  readonly answer: unknown;
  readonly requests: readonly Request[];
  /** The seats that were left before the call, and what it has added to them. */
  readonly before: number;
  readonly change: number;
}

export function fail(t: Grading, method: Method, mistake: string, { observed, hint }: Cause): never {
  return t.expect.fail(`${mistake} ${observed}`, { hint, at: `BoxOffice.${method}` });
}

/** Checks that after overlapping calls, the count agrees with the answers that the customers got. */
export function expectBalance(t: Grading, { seats }: Table, expected: number): void {
  if (seats === expected) return;
  fail(
    t,
    'sell',
    `${seats} seats are left, but by the answers of the box office, it should be ${expected}.`,
    seats > expected
      ? {
          observed: 'An order got a yes without taking seats, or gave them back twice.',
          hint: 'Another order can change the count, too. After a timeout or a failed condition, does the code check for this very order?',
        }
      : {
          observed: 'Seats are taken that no order has.',
          hint: 'After a timeout or a failed condition, does the code find out from the item whether this very order is counted?',
        },
  );
}

export class Sales {
  readonly table: Table;
  readonly servers: readonly LearnerObject[];
  private readonly t: Grading;
  private readonly orders = new Map<string, 'sold' | 'refused' | 'canceled'>();

  constructor(t: Grading, seats: number) {
    this.t = t;
    this.table = new Table(t, seats);
    this.servers = [this.table.open(), this.table.open()];
  }

  sell(order: string, seats: number, { server = 0, hint }: Options = {}): void {
    const { t } = this;
    const state = this.orders.get(order);
    const { answer, requests, before, change } = this.call(server, 'sell', order, seats);
    const call = `sell('${order}', ${seats})`;
    t.expect.ok(typeof answer === 'boolean', `${call} doesn’t return a boolean.`, { actual: answer, hint: '' });
    if (state === 'sold' && change !== 0)
      fail(
        t,
        'sell',
        `${call} takes seats again for an order that already has them.`,
        explainMiscount(
          requests,
          hint ??
            'Does the update record the order in the item, and does its condition rule out an order that is recorded?',
        ),
      );
    if (change !== 0 && change !== -seats)
      fail(
        t,
        'sell',
        `${call} changes the seats from ${before} to ${before + change}.`,
        explainMiscount(requests, 'Does the update subtract exactly the order’s seats from the current count?'),
      );
    const hasSeats = state === 'sold' || change !== 0;
    if (hasSeats && !answer)
      fail(t, 'sell', `${call} says no, though the order has its seats.`, explainDenial(requests, seats));
    if (!hasSeats && answer) {
      const suspicion = state
        ? `This order was ${state} before. Is it still recorded in a way that sell() takes for sold?`
        : 'Does sell() say yes only if its update has succeeded, or the item lists this very order?';
      fail(
        t,
        'sell',
        `${call} says yes with ${before} seats left, but the order hasn’t got any.`,
        explainUnchanged(requests, hint ?? suspicion),
      );
    }
    // Whether an order that was refused or canceled may try again is up to the learner.
    if (!hasSeats && !state && before >= seats) {
      const suspicion =
        before === seats
          ? 'Exactly enough seats were left. Does the comparison allow for equality?'
          : 'Which check rejects a new order here? The item has only `event` and `seats` until you add to it.';
      fail(
        t,
        'sell',
        `${call} says no, though ${before} seats are left.`,
        explainUnchanged(requests, hint ?? suspicion),
      );
    }
    this.orders.set(order, hasSeats ? 'sold' : (state ?? 'refused'));
  }

  cancel(order: string, seats: number, { server = 0, hint }: Options = {}): void {
    const { t } = this;
    const state = this.orders.get(order);
    const { requests, before, change } = this.call(server, 'cancel', order, seats);
    const call = `cancel('${order}', ${seats})`;
    if (state !== 'sold' && change !== 0) {
      const suspicion =
        state === 'canceled'
          ? 'Does the update that gives the seats back also remove the order, and does its condition require the order?'
          : 'Does the condition require that this very order has its seats?';
      fail(
        t,
        'cancel',
        `${call} gives seats back for an order that was ${state ? `already ${state}` : 'never sold'}.`,
        explainMiscount(requests, suspicion),
      );
    }
    if (state === 'sold' && change === 0)
      fail(
        t,
        'cancel',
        `${call} gives nothing back, though the order has its seats.`,
        explainUnchanged(
          requests,
          hint ?? 'Does cancel() look for the order in the form in which sell() has recorded it?',
        ),
      );
    if (state === 'sold' && change !== seats)
      fail(
        t,
        'cancel',
        `${call} changes the seats from ${before} to ${before + change}.`,
        explainMiscount(requests, 'Does the update add exactly the order’s seats to the current count?'),
      );
    this.orders.set(order, 'canceled');
  }

  left({ server = 0, hint }: Options = {}): void {
    const { answer, requests, before } = this.call(server, 'left');
    if (answer === before) return;
    const cause = findCommonCause(requests) ?? {
      observed: 'Its read was up to date.',
      hint: 'Does left() return the item’s `seats`, even when that is 0?',
    };
    fail(this.t, 'left', `left() returns ${String(answer)}, but ${before} seats are left.`, {
      ...cause,
      hint: hint ?? cause.hint,
    });
  }

  private call(server: number, method: Method, ...values: unknown[]): Result {
    const { t, table } = this;
    const [before, from] = [table.seats, table.requests.length];
    table.soleCallSince = t.now;
    const call = this.servers[server]!.attempt(method, ...values);
    table.soleCallSince = Infinity;
    const requests = table.requests.slice(from);
    const last = requests.at(-1);
    if (call.error && last) {
      const mistake = `${method}() ends with an error: “${call.error.message}”`;
      if (last.fate !== 'answered' || last.outcome === 'invalid') fail(t, method, mistake, findCommonCause(requests)!);
      if (last.outcome === 'refused')
        fail(t, method, mistake, {
          observed: `Its condition “${last.condition}” had failed.`,
          hint: `A failed condition is a normal answer of the table. Does ${method}() handle that error?`,
        });
    }
    return { answer: call.value, requests, before, change: table.seats - before };
  }
}
