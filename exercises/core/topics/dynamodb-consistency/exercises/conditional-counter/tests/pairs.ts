/** Two disturbances at once, while one order is sold and another one is cancelled. */
import type { Call, Disturb, Grading } from 'dsim/grading';
import { citeRequests, citeResult } from './evidence.ts';
import { expectBalance } from './sales.ts';
import { Table } from './table.ts';

/** The seats of each order. All orders are the same size, so a sale and a cancellation leave the count unchanged. */
const SEATS = 2;

interface Request {
  readonly method: 'sell' | 'cancel';
  readonly order: string;
  readonly server: number;
  call: Call;
}

export function disturbInPairs(t: Grading): void {
  t.pairs({ runs: 550, run: (t, disturb) => sell(t, disturb, 'plenty') });
  t.pairs({ runs: 300, run: (t, disturb) => sell(t, disturb, 'the last') });
}

/** @param seats whether Ann and Cem compete for the last seats, or Bob cancels meanwhile */
function sell(t: Grading, disturb: Disturb, seats: 'plenty' | 'the last'): void {
  const capacity = (seats === 'plenty' ? 5 : 2) * SEATS;
  const table = new Table(t, capacity);
  let servers = [table.open(0), table.open(1)];
  servers[0]!.call('sell', 'bob', SEATS);
  table.fateOf = () => disturb.pick('throttled', 'lost', 'unanswered') ?? 'answered';
  const requests: Request[] = [];
  const send = ({ method, order, server }: Omit<Request, 'call'>): Call => servers[server]!.start(method, order, SEATS);
  const ask = (method: Request['method'], order: string, server: number): void => {
    requests.push({ method, order, server, call: send({ method, order, server }) });
  };
  const crash = (): void => {
    t.crash();
    servers = [table.open(0), table.open(1)];
    for (const request of requests) if (request.call.state === 'pending') request.call = send(request);
  };
  ask('sell', 'ann', 0);
  if (seats === 'plenty') ask('cancel', 'bob', 1);
  disturb.advance(600, {
    crash,
    'second click': () => ask('sell', 'ann', 0),
    'other server': () => ask('sell', 'ann', 1),
    'other customer': () => ask('sell', 'cem', 1),
    ...(seats === 'plenty' && { 'cancelled again': () => ask('cancel', 'bob', 0) }),
  });
  for (const { call } of requests) call.wait();
  const sales = requests.filter(({ method }) => method === 'sell');
  const sold = new Set(sales.filter(({ call }) => call.value === true).map(({ order }) => order));
  for (const { order, server, call } of sales)
    if (seats === 'plenty' || sold.size === 0 || sold.has(order))
      t.expect.equal(call.value, true, `sell() refuses the order '${order}', although no other order has its seats.`, {
        hint: 'A condition fails both if too few seats are left and if the order already has its seats. Only the first is a reason to refuse.',
        evidence: () => [
          ...citeRequests(table.requestsOf(server).filter(({ event }) => event!.index < call.event!.end!.index)),
          ...citeResult(call, 'refused the sale'),
        ],
      });
  const left = capacity - SEATS * (sold.size + (seats === 'plenty' ? 0 : 1));
  expectBalance(t, table, left);
}
