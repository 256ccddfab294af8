/** Calls to two servers, one after another. Each is checked against what its order has, as soon as it returns. */
import type { Call, Evidence, Grading, LearnerObject } from 'dsim/grading';
import { addNote, cite } from '../../../../../shared-tests/patterns/evidence.ts';
import {
  ATOMIC_UPDATE,
  findCommonCause,
  explainDenial,
  explainMiscount,
  explainUnchanged,
  ONE_UPDATE,
  type Cause,
  type Request,
} from './diagnosis.ts';
import { citeRequests, citeResult } from './evidence.ts';
import { Table } from './table.ts';

type Method = 'sell' | 'cancel' | 'left';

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
  readonly call: Call;
}

export function fail(t: Grading, mistake: string, { observed, hint }: Cause, evidence: readonly Evidence[]): never {
  return t.expect.fail(`${mistake} ${observed}`.trim(), { hint, evidence });
}

/** Cites the seat count that overlapping calls have left behind, with the requests that led to it. */
export function citeCount(t: Grading, table: Table, from = 0): readonly Evidence[] {
  return [
    ...citeRequests(table.requests.slice(from), 4),
    cite.failure(addNote(t, `The item’s seat count is ${table.seats}.`), 'the count after all calls'),
  ];
}

/** Checks that after overlapping calls, the count agrees with the results that the customers got. */
export function expectBalance(t: Grading, table: Table, expected: number): void {
  if (table.seats === expected) return;
  const isSplit = table.requests.some(({ outcome, change }) => outcome === 'applied' && change === 0);
  fail(
    t,
    `The seat count is ${table.seats}, but the results of sell() and cancel() add up to ${expected}.`,
    isSplit
      ? { observed: 'One of the updates didn’t change `seats`.', hint: ONE_UPDATE }
      : { observed: '', hint: ATOMIC_UPDATE },
    citeCount(t, table),
  );
}

export class Sales {
  readonly table: Table;
  readonly servers: readonly LearnerObject[];
  private readonly t: Grading;
  private readonly orders = new Map<string, 'sold' | 'refused' | 'canceled'>();

  /** The update that last took or released each order's seats. */
  private readonly changes = new Map<string, Request>();

  constructor(t: Grading, seats: number, event?: string) {
    this.t = t;
    this.table = new Table(t, seats, event);
    this.servers = [this.table.open(0), this.table.open(1)];
  }

  sell(order: string, seats: number, { server = 0, hint }: Options = {}): void {
    const { t } = this;
    const state = this.orders.get(order);
    const result = this.call(server, 'sell', order, seats);
    const { answer, requests, before, change } = result;
    const reject = (mistake: string, cause: Cause): never => this.reject(order, result, mistake, cause);
    const call = `sell('${order}', ${seats})`;
    t.expect.ok(typeof answer === 'boolean', `${call} doesn’t return a boolean.`, {
      actual: answer,
      hint: '',
      evidence: () => citeResult(result.call, 'not a boolean'),
    });
    if (state === 'sold' && change !== 0)
      reject(
        `${call} takes seats again for an order that already has them.`,
        explainMiscount(
          requests,
          hint ??
            'Does the update record the order in the item, and does its condition rule out an order that is recorded?',
        ),
      );
    if (change !== 0 && change !== -seats)
      reject(
        `${call} changes the seats from ${before} to ${before + change}.`,
        explainMiscount(requests, 'Does the update subtract exactly the order’s seats from the current count?'),
      );
    const hasSeats = state === 'sold' || change !== 0;
    if (hasSeats && !answer)
      reject(`${call} refuses the sale, although the order has its seats.`, explainDenial(requests, seats));
    if (!hasSeats && answer) {
      const suspicion = state
        ? `This order was ${state} before. Is it still recorded in a way that sell() takes for sold?`
        : 'Does sell() confirm a sale only if its update has succeeded, or the item lists this very order?';
      reject(
        `${call} confirms the sale with ${before} seats left, but the order has no seats.`,
        explainUnchanged(requests, hint ?? suspicion),
      );
    }
    // Whether an order that was refused or canceled may try again is up to the learner.
    if (!hasSeats && !state && before >= seats) {
      const suspicion =
        before === seats
          ? 'Exactly enough seats were left. Does the comparison allow for equality?'
          : 'Which check rejects a new order here? The item has only `event` and `seats` until you add to it.';
      reject(
        `${call} refuses the sale, although ${before} seats are left.`,
        explainUnchanged(requests, hint ?? suspicion),
      );
    }
    this.remember(order, requests);
    this.orders.set(order, hasSeats ? 'sold' : (state ?? 'refused'));
  }

  cancel(order: string, seats: number, { server = 0, hint }: Options = {}): void {
    const state = this.orders.get(order);
    const result = this.call(server, 'cancel', order, seats);
    const { requests, before, change } = result;
    const reject = (mistake: string, cause: Cause): never => this.reject(order, result, mistake, cause);
    const call = `cancel('${order}', ${seats})`;
    if (state !== 'sold' && change !== 0) {
      const suspicion =
        state === 'canceled'
          ? 'Does the update that releases the seats also remove the order, and does its condition require the order?'
          : 'Does the condition require that this very order has its seats?';
      reject(
        `${call} releases seats for an order that was ${state ? `already ${state}` : 'never sold'}.`,
        explainMiscount(requests, suspicion),
      );
    }
    if (state === 'sold' && change === 0)
      reject(
        `${call} releases nothing, although the order has its seats.`,
        explainUnchanged(
          requests,
          hint ?? 'Does cancel() look for the order in the form in which sell() has recorded it?',
        ),
      );
    if (state === 'sold' && change !== seats)
      reject(
        `${call} changes the seats from ${before} to ${before + change}.`,
        explainMiscount(requests, 'Does the update add exactly the order’s seats to the current count?'),
      );
    this.remember(order, requests);
    this.orders.set(order, 'canceled');
  }

  left({ server = 0, hint }: Options = {}): void {
    const { answer, requests, before, call } = this.call(server, 'left');
    if (answer === before) return;
    const cause = findCommonCause(requests) ?? {
      observed: 'Its read was up to date.',
      hint: 'Does left() return the item’s `seats`, even when that is 0?',
    };
    const change = this.table.requests.findLast((request) => request.change !== 0);
    fail(
      this.t,
      `left() returns ${String(answer)}, but ${before} seats are left.`,
      hint && requests.length === 0 ? { ...cause, hint } : cause,
      [...citeRequests(change ? [change, ...requests] : requests), ...citeResult(call, `should be ${before}`)],
    );
  }

  private remember(order: string, requests: readonly Request[]): void {
    const change = requests.findLast((request) => request.change !== 0);
    if (change) this.changes.set(order, change);
  }

  private reject(order: string, { requests, call, before, change }: Result, mistake: string, cause: Cause): never {
    const earlier = this.changes.get(order);
    return fail(this.t, mistake, cause, [
      // A call without a request has missed whatever happened last.
      ...citeRequests(requests.length === 0 ? this.table.requests.filter((each) => each.change !== 0) : [], 1),
      ...(earlier
        ? [cite.context(earlier.event, `${earlier.change < 0 ? 'took' : 'released'} this order’s seats`)]
        : []),
      ...citeRequests(requests),
      ...citeResult(call, `the seat count is now ${before + change}`),
    ]);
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
      const evidence = [...citeRequests(requests), ...citeResult(call, 'passed the error on')];
      if (last.fate !== 'answered' || last.outcome === 'invalid')
        fail(t, mistake, findCommonCause(requests)!, evidence);
      if (last.outcome === 'refused') {
        const observed = `Its condition “${last.condition}” had failed.`;
        const hint = `A failed condition is a normal response of the table. Does ${method}() handle that error?`;
        fail(t, mistake, { observed, hint }, evidence);
      }
    }
    return { answer: call.value, requests, before, change: table.seats - before, call };
  }
}
