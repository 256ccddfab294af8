/** Short examples in which calls overlap, or a crash interrupts one. */
import type { Grading } from 'dsim/grading';
import {
  ATOMIC_UPDATE,
  conditionOf,
  CONTENTION,
  ONE_UPDATE,
  explainDenial,
  explainMiscount,
  explainUnchanged,
  type Request,
} from './diagnosis.ts';
import { citeRequests, citeResult } from './evidence.ts';
import { citeCount, fail, Sales } from './sales.ts';
import { Table } from './table.ts';

const LOST_UPDATE =
  'Does an update write a value that was computed from an earlier read? Change the value in place, or make the condition fail if the item has changed.';

/** A lost update takes a read, so without one, the hint is the general one. */
function hintForMiscount(requests: readonly Request[]): string {
  return requests.some(({ command }) => command === 'Get') ? LOST_UPDATE : ATOMIC_UPDATE;
}

/** Customers with different orders, for one seat each, come at the same moment. */
export function rush(t: Grading, customers: number, seats: number, servers: number): void {
  const table = new Table(t, seats);
  const offices = Array.from({ length: servers }, (_, server) => table.open(server));
  const calls = Array.from({ length: customers }, (_, index) =>
    offices[index % servers]!.start('sell', `customer-${101 + index}`, 1),
  );
  for (const call of calls) call.wait();
  const sold = calls.filter(({ value }) => value === true).length;
  const outcome = `${customers} customers ask for one of ${seats} seats at the same moment. ${sold} sales are confirmed, and ${table.seats} seats are left.`;
  if (sold + table.seats !== seats)
    fail(
      t,
      outcome,
      {
        observed: `The last update had ${conditionOf(table.requests.findLast(({ outcome }) => outcome === 'applied'))}.`,
        hint:
          table.requests.filter(({ outcome }) => outcome === 'applied').length >= sold
            ? hintForMiscount(table.requests)
            : 'Some sales were confirmed without a successful update. Does sell() take a failed condition, or another call’s result, for a sale?',
      },
      citeCount(t, table),
    );
  if (sold < Math.min(customers, seats)) {
    const refused = calls.findIndex(({ value }) => value !== true);
    const requests = table.requestsOf(refused % servers);
    fail(t, outcome, explainUnchanged(requests, CONTENTION), [
      ...citeRequests(requests),
      ...citeResult(calls[refused]!, 'refused the sale'),
    ]);
  }
}

/** The same call comes twice at the same moment, first to two servers, then to one. */
export function clickTwice(t: Grading, method: 'sell' | 'cancel'): void {
  for (const second of [1, 0]) {
    const { table, servers } = prepare(t, method);
    const [before, from] = [table.seats, table.requests.length];
    const clicks = [0, second].map((server) => ({ server, call: servers[server]!.start(method, 'ann', 2) }));
    for (const { call } of clicks) call.wait();
    const situation = `${method}('ann', 2) comes twice at the same moment, to ${second ? 'two servers' : 'one server'}`;
    if (table.seats !== before + changeOf(method))
      fail(
        t,
        `${situation}, and the seats go from ${before} to ${table.seats}.`,
        explainMiscount(
          table.requests.slice(from),
          'Both calls can pass a check that is made before the update. Does the condition of the update that changes the seats check the order?',
        ),
        citeCount(t, table, from),
      );
    const denied = clicks.find(({ call }) => method === 'sell' && call.value !== true);
    if (denied)
      fail(
        t,
        `${situation}. One call refuses the sale, although the order gets its seats.`,
        second
          ? explainDenial(table.requestsOf(denied.server, from), 2)
          : {
              observed: 'On two servers, both calls confirm it.',
              hint: 'What does a server do with an order that it is still working on?',
            },
        [...citeRequests(table.requests.slice(from)), ...citeResult(denied.call, 'refused the sale')],
      );
  }
}

/** While a call runs, another server sells to another order. Neither may undo the other. */
export function overlapWithSale(t: Grading, method: 'sell' | 'cancel'): void {
  for (const isFirst of [true, false]) {
    const { table, servers } = prepare(t, method);
    const expected = table.seats + changeOf(method) - 1;
    const starts = [() => servers[0]!.start(method, 'ann', 2), () => servers[1]!.start('sell', 'cem', 1)];
    const from = table.requests.length;
    for (const call of (isFirst ? starts : starts.toReversed()).map((start) => start())) call.wait();
    const own = table.requestsOf(0, from);
    const situation = `${method}('ann', 2) overlaps with sell('cem', 1) at another server`;
    if (table.seats !== expected)
      fail(
        t,
        `${situation}, which leaves ${table.seats} seats instead of ${expected}.`,
        own.some(({ change }) => change !== 0)
          ? explainMiscount(own, hintForMiscount(own))
          : explainUnchanged(own, CONTENTION),
        citeCount(t, table, from),
      );
    for (const start of starts) start().wait();
    if (table.seats !== expected)
      fail(
        t,
        `${situation}. When both are repeated, one counts again.`,
        {
          observed: `The seat count goes from ${expected} to ${table.seats}.`,
          hint: hintForMiscount(table.requests.slice(from)),
        },
        citeCount(t, table, from),
      );
  }
}

/** The server crashes after each of the first requests of a call, and the customer asks again. */
export function crashMidway(t: Grading, method: 'sell' | 'cancel'): void {
  for (const time of [2, 7, 12, 17]) {
    const { table, servers } = prepare(t, method);
    const [before, from] = [table.seats, table.requests.length];
    servers[0]!.start(method, 'ann', 2);
    t.advance(time);
    t.crash();
    const update = table.requests.slice(from).findLast(({ outcome }) => outcome === 'applied');
    table.open(0).call(method, 'ann', 2);
    const updates = table.requests.slice(from).filter(({ outcome }) => outcome === 'applied');
    if (table.seats !== before + changeOf(method))
      fail(
        t,
        `The server crashes during ${method}('ann', 2), and the call is repeated. That leaves ${table.seats} seats instead of ${before + changeOf(method)}.`,
        {
          observed: `The crash came ${update?.change ? 'after' : 'before'} the update that changes \`seats\`.`,
          hint: updates.some(({ change }) => change === 0) ? ONE_UPDATE : ATOMIC_UPDATE,
        },
        [...citeRequests(update ? [update] : []), ...citeCount(t, table, from)],
      );
  }
}

/** Between a read and a write, the number of seats can change twice and be the same again. */
export function restoreTheCount(t: Grading): void {
  for (let second = 1; second <= 4; second++)
    for (let canceling = 5; canceling <= 9; canceling++) {
      const sales = new Sales(t, 5);
      const { table, servers } = sales;
      sales.sell('bob', 1);
      const calls = [servers[0]!.start('sell', 'ann', 1)];
      t.advance(second);
      calls.push(servers[1]!.start('sell', 'ann', 1));
      t.advance(canceling - second);
      calls.push(servers[0]!.start('cancel', 'bob', 1));
      for (const call of calls) call.wait();
      if (table.seats !== 4)
        fail(
          t,
          `Ann’s order for 1 seat arrives twice, while Bob cancels his. That leaves ${table.seats} of 5 seats instead of 4.`,
          explainMiscount(
            table.requests,
            'After a sale and a cancellation, the count is the same again (the ABA problem). Does the condition check the order or a version, and not only the count?',
          ),
          citeCount(t, table),
        );
    }
}

/** Sets up the sales that precede a race. Bob's order keeps the count away from its bounds. */
function prepare(t: Grading, method: 'sell' | 'cancel'): Sales {
  const sales = new Sales(t, 20);
  sales.sell('bob', 5);
  if (method === 'cancel') sales.sell('ann', 2);
  return sales;
}

function changeOf(method: 'sell' | 'cancel'): number {
  return method === 'sell' ? -2 : 2;
}
