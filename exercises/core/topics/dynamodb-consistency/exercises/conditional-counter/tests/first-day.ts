/** Sales, duplicate requests, cancellations and counts overlap on two servers, while the table fails now and then. */
import type { Call, Draw, Grading, History, LearnerObject } from 'dsim/grading';
import { findCommonCause, CONTENTION, explainDenial } from './diagnosis.ts';
import { citeRequests, citeResult } from './evidence.ts';
import { expectBalance, fail } from './sales.ts';
import { Table } from './table.ts';

const SEATS = 7;
/** The seats of each order. Together they want more than there are. */
const ORDERS = [2, 2, 1, 3, 4];
const SLOW = 150;

type Kind = 'sell' | 'cancel';

interface Order {
  readonly name: string;
  readonly seats: number;
  /** Whether the box office has confirmed the order, and the order hasn't been canceled since. */
  isSold: boolean;
  /** Whether the order was refused or canceled. It's up to the learner whether such an order may try again. */
  isOver: boolean;
}

/** A call that has no answer yet. */
interface Pending {
  readonly kind: Kind;
  readonly order: Order;
  readonly server: number;
  readonly call: Call;
}

export function sellAtRandom(t: Grading): void {
  t.histories({ runs: 100, steps: 14, run: (t, history) => new Day(t).run(history) });
}

class Day {
  private readonly t: Grading;
  private readonly table: Table;
  private readonly orders = ORDERS.map((seats, index): Order => ({
    name: `order-${index + 1}`,
    seats,
    isSold: false,
    isOver: false,
  }));
  private servers: readonly LearnerObject[];
  private pending: Pending[] = [];

  constructor(t: Grading) {
    this.t = t;
    this.table = new Table(t, SEATS);
    this.servers = this.open();
  }

  run(history: History): void {
    const { t, table } = this;
    table.fateOf = (command) => {
      const fate = history.pick('throttled', 'lost', 'unanswered', 'slow');
      if (command === 'Get') table.readTakes = fate === 'slow' ? SLOW : 5;
      return fate === 'slow' ? 'answered' : (fate ?? 'answered');
    };
    history.play({
      actions: {
        sell: (random) => this.ask('sell', random),
        cancel: (random) => this.ask('cancel', random),
        'sell elsewhere, too': (random) => {
          const order = this.orders[random.integer(ORDERS.length)]!;
          return [0, 1].map((server) => this.call('sell', order, server));
        },
        left: (random) => this.count(random.integer(2)),
        crash: () => this.crash(),
      },
    });
    for (const { call } of this.pending) call.wait();
    const sold = this.orders.reduce((sum, { seats, isSold }) => sum + (isSold ? seats : 0), 0);

    expectBalance(t, table, SEATS - sold);
    for (const server of [0, 1]) this.count(server).wait();
  }

  private ask(kind: Kind, random: Draw): Call {
    return this.call(kind, this.orders[random.integer(ORDERS.length)]!, random.integer(2));
  }

  private call(kind: Kind, order: Order, server: number): Call {
    const { t, table } = this;
    // The rules don't say who wins when a sale and its own cancellation overlap.
    const opposite = this.pending.find((each) => each.order === order && each.kind !== kind);
    if (opposite) return opposite.call;
    const [from, wasSold] = [t.now, order.isSold];
    const firstRequestIndex = table.requests.length;
    const call = this.servers[server]!.start<unknown>(kind, order.name, order.seats);
    const pending: Pending = { kind, order, server, call };
    this.pending.push(pending);
    call.whenReturned((answer) => {
      this.pending = this.pending.filter((each) => each !== pending);
      const fewest = Math.min(...table.seatsSince(from));
      if (kind === 'sell' && answer !== true && (wasSold || (!order.isOver && fewest >= order.seats))) {
        const requests = table.requestsOf(server, firstRequestIndex);
        const refusal = `sell('${order.name}', ${order.seats}) refuses the sale`;
        const evidence = [...citeRequests(requests), ...citeResult(call, 'refused the sale')];
        if (wasSold)
          fail(t, `${refusal}, although the order has its seats.`, explainDenial(requests, order.seats), evidence);
        fail(
          t,
          `${refusal}, although ${fewest} seats were left.`,
          findCommonCause(requests) ?? { observed: 'The table had responded.', hint: CONTENTION },
          evidence,
        );
      }
      order.isSold = kind === 'sell' && (order.isSold || answer === true);
      order.isOver ||= !order.isSold;
    });
    return call;
  }

  private count(server: number): Call {
    const { t, table } = this;
    const from = t.now;
    const call = this.servers[server]!.start<number>('left');
    call.whenReturned((left) => {
      const possible = table.seatsSince(from);
      t.expect.ok(possible.includes(left), 'left() returns a seat count that the item never had during the call.', {
        expected: [...new Set(possible)].join(' or '),
        actual: left,
        hint: 'Does each call of left() make a strongly consistent read of its own?',
        evidence: () => [...citeRequests(table.requests), ...citeResult(call, 'returned this count')],
      });
    });
    return call;
  }

  /** Customers who got no answer ask again once the servers are back. */
  private crash(): readonly Call[] {
    const { pending } = this;
    this.pending = [];

    this.t.crash();
    this.servers = this.open();
    return pending.map(({ kind, order, server }) => this.call(kind, order, server));
  }

  private open(): readonly LearnerObject[] {
    return [this.table.open(0), this.table.open(1)];
  }
}
