/** Sales, readers with and without tokens, rebuilds and crashes, each while any of the others waits. */
import type { Call, Draw, Grading, History, LearnerObject } from 'dsim/grading';
import { Shop, type Revenue } from './shop.ts';
import type { Release, Sale, Token } from './trace.ts';

const at = 'Projection.revenue';
const PRODUCTS = ['tea', 'cup'] as const;
const PARTITIONS = 2;
const SLOW = 25;
/** Far more than it takes to count a sale and to wake its readers, and far less than their second. */
const PROMPT = 500;
/** More for each sale in the log, since the projection may be behind. */
const PER_SALE = 10;

interface Reader {
  readonly call: Call<Revenue>;
  readonly token: Token | undefined;
  readonly from: number;
}

export function sellAtRandom(t: Grading): void {
  t.histories({ runs: 70, steps: 14, run: (t, history) => new Week(t, history).run() });
}

class Week {
  private readonly t: Grading;
  private readonly history: History;
  private readonly shop: Shop;
  private readonly sales: { readonly sale: Sale; readonly at: number }[] = [];
  private projection: LearnerObject;
  private release: Release = 1;
  /** The release whose rebuild has returned last. No crash brings older numbers back. */
  private rebuilt: Release = 1;
  private rebuiltAt = -Infinity;
  private rebuilds: Call[] = [];
  private readers: Reader[] = [];
  /** The most that a customer has seen of each product since the process started. */
  private readonly seen = new Map<string, number>();

  constructor(t: Grading, history: History) {
    this.t = t;
    this.history = history;
    this.shop = new Shop(t, { partitions: PARTITIONS, overlap: history.random.integer(3), clocks: [0, 5_000, 100] });
    this.shop.delayOfRead = () => (history.pick('slow read') ? SLOW : 0);
    this.projection = this.shop.open();
  }

  run(): void {
    const { t, shop } = this;
    this.history.play({
      actions: {
        sell: (random) => this.sell(random.integer(PARTITIONS), random.pick(PRODUCTS), random.pick([1, 1, 6])),
        read: (random) => this.read(random),
        rebuild: () => this.rebuild(),
        crash: (random) => this.crash(random.chance(0.4)),
      },
      patience: 30,
      check: () => this.expectPrompt(),
    });
    // The sales that readers are still waiting for.
    for (const { token } of this.readers) while (token && !this.saleOf(token)) this.sell(token.partition, 'tea', 1);
    while (this.readers.some(({ call }) => call.state === 'pending')) {
      t.advance(10);
      this.expectPrompt();
    }
    for (const call of this.rebuilds) shop.finish(call);
    for (let partition = 0; partition < PARTITIONS; partition++) {
      const last = this.sales.findLast(({ sale }) => sale.partition === partition);
      if (last) t.untold(() => shop.revenue(this.projection, 'tea', last.sale));
    }
    // A read that was under way may still count a sale again.
    t.advance(2 * SLOW);
    shop.expectRight(this.projection);
  }

  private sell(partition: number, product: string, count: number): void {
    const { t } = this;
    const sales = Array.from({ length: count }, () => this.shop.sell(partition, product, 100));
    this.sales.push(...sales.map((sale) => ({ sale, at: t.now })));
    const offsets =
      count === 1 ? `offset ${sales[0]!.offset}` : `offsets ${sales[0]!.offset} to ${sales.at(-1)!.offset}`;
    t.note(`The log gets ${product} for 100 cents at ${offsets} of partition ${partition}.`);
  }

  /** A token names the latest sale of a partition, or one that hasn't reached the log yet. */
  private read(random: Draw): Call {
    const { t, shop } = this;
    const [product, partition] = [random.pick(PRODUCTS), random.integer(PARTITIONS)];
    const sold = this.sales.filter(({ sale }) => sale.partition === partition).length;
    const { token } = random.optional({ token: { partition, offset: Math.max(1, sold + random.integer(3)) } });
    const [from, seen, rebuilt] = [t.now, this.seen.get(product) ?? 0, this.rebuilt];
    const call = this.projection.start<Revenue>('revenue', product, ...(token ? [token] : []));
    this.readers.push({ call, token, from });
    call.whenReturned((value) => {
      const { cents, isFresh } = shop.expectRevenue(value);
      if (!isFresh && (!token || t.now - from < 900))
        t.expect.fail(
          `revenue() gave up after ${Math.round(t.now - from)} ms. isFresh is false only after a second of waiting for a token’s sale.`,
          { at, hint: 'A reader that is woken has to check its own token, and keep waiting until its own deadline.' },
        );
      shop.expectNoDrop(product, seen, cents);
      if (isFresh && token && (!this.saleOf(token) || cents < shop.total(product, rebuilt, token)))
        t.expect.fail(
          `revenue() said isFresh for offset ${token.offset} of partition ${token.partition}, but its ${cents} cents don’t cover the sales through that offset.`,
          {
            at,
            hint: 'Take the offset and the total from the same live table, after the wait. Can an offset move before its total does, for example in a rebuild?',
          },
        );
      if (cents > shop.total(product, this.release)) shop.failTotal(product, cents);
      this.seen.set(product, Math.max(cents, this.seen.get(product) ?? 0));
    });
    return call;
  }

  private rebuild(): Call {
    const running = this.rebuilds.find(({ state }) => state === 'pending');
    if (running) return running;
    const call = this.shop.rebuild(this.projection);
    call.whenReturned(() => {
      this.rebuilt = this.release;
      this.rebuiltAt = this.t.now;
    });
    this.rebuilds.push(call);
    return call;
  }

  private crash(isDeployment: boolean): Call | undefined {
    if (isDeployment && this.release < 3) this.t.note(`Release ${++this.release} is about to start.`);
    const isCutOff = this.rebuilds.some(({ state }) => state === 'pending');
    this.projection = this.shop.crash(this.release);
    [this.rebuilds, this.readers] = [[], []];
    this.seen.clear();
    return isCutOff || this.rebuilt < this.release ? this.rebuild() : undefined;
  }

  private expectPrompt(): void {
    const { t } = this;
    this.readers = this.readers.filter(({ call }) => call.state === 'pending');
    for (const { token, from } of this.readers) {
      const since = Math.max(from, token ? (this.saleOf(token)?.at ?? Infinity) : 0);
      if (t.now - since > PROMPT + PER_SALE * this.sales.length)
        t.expect.fail(
          `revenue() is still waiting, although ${token ? `its sale has been in the log for ${PROMPT} ms` : 'it has no token'}.`,
          {
            actual: token ?? 'no token',
            at,
            hint:
              this.rebuiltAt >= from
                ? 'A rebuild replaced the numbers meanwhile, and may have counted that sale itself. Does the switch wake the readers, and do they then check the new table?'
                : 'Is every waiting reader woken once its offset is reached or passed, even if several wait at once, or one arrives during a sync?',
          },
        );
      if (t.now - from > 1_100)
        t.expect.fail('revenue() has been waiting for more than a second.', {
          at,
          hint: 'Each call needs one deadline of its own.',
        });
    }
  }

  private saleOf({ partition, offset }: Token): { readonly at: number } | undefined {
    return this.sales.find(({ sale }) => sale.partition === partition && sale.offset === offset);
  }
}
