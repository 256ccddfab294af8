/** The shop whose log the learner's projection reads. */
import type { Grading, LearnerObject } from 'dsim/grading';

export interface Sale {
  readonly partition: number;
  readonly offset: number;
  readonly product: string;
  readonly cents: number;
  readonly time: number;
}

export interface Revenue {
  readonly cents: number;
  readonly isFresh: boolean;
}

/** Release 1 counts sales without tax, release 2 with 20 %, and release 3 with 40 %. */
export type Release = 1 | 2 | 3;

export const PARTITIONS = 3;
/** Sales that are read at a time. */
const PAGE = 4;
const READ_TAKES = 3;
/** Long enough to count a few dozen sales. */
export const A_WHILE = 300;

export class Shop {
  /** How many sales were read. */
  read = 0;
  /** How much longer than usual the next read takes. */
  delayOfRead: (partition: number) => number = () => 0;
  /** The last revenue of each product that the running process has returned. */
  private readonly seen = new Map<string, number>();
  private readonly t: Grading;
  private readonly sales: readonly Sale[][];
  private readonly overlap: number;
  /** The clocks of the tills, in milliseconds by which they are ahead of the right time. */
  private readonly clocks: readonly number[];

  /** @param options `overlap`: how many sales that were read before a page may begin with */
  constructor(
    t: Grading,
    {
      overlap = 0,
      clocks = [0],
      partitions = PARTITIONS,
    }: { readonly overlap?: number; readonly clocks?: readonly number[]; readonly partitions?: number } = {},
  ) {
    this.t = t;
    this.sales = Array.from({ length: partitions }, () => []);
    this.overlap = overlap;
    this.clocks = clocks;
  }

  sell(partition: number, product: string, cents: number): Sale {
    const sales = this.sales[partition]!;
    // No two sales of a till have the same time.
    const time = 1_000_000 + this.t.now + this.clocks[sales.length % this.clocks.length]! + sales.length / 1_000;
    const sale: Sale = { partition, offset: sales.length + 1, product, cents, time };
    sales.push(sale);
    return sale;
  }

  /** The learner's projection in a new life. */
  open(release: Release = 1): LearnerObject {
    const { t } = this;
    this.seen.clear();
    const read = (partition: number, after: number) => {
      const sales = this.sales[partition];
      if (!sales || typeof after !== 'number')
        return t.expect.fail('The log is asked for a partition and an offset.', {
          expected: `read(0 to ${this.sales.length - 1}, offset)`,
          actual: [partition, after],
        });
      const page = after < sales.length ? sales.slice(Math.max(0, after - this.overlap), after + PAGE) : [];
      this.read += page.length;
      return t.after(READ_TAKES + this.delayOfRead(partition), page);
    };
    const value = (sale: Sale) => valueOf(sale, release);
    const log = { partitions: this.sales.length, read: t.callback(read) };
    const projection = t.learner.create('Projection', log, t.callback(value), t.learner.store);
    projection.start('start').whenReturned(() => {});
    return projection;
  }

  crash(release?: Release): LearnerObject {
    this.t.crash();
    return this.open(release);
  }

  revenue(projection: LearnerObject, product: string, token?: Pick<Sale, 'partition' | 'offset'>): Revenue {
    const values = token ? [{ partition: token.partition, offset: token.offset }] : [];
    const revenue = this.t.expect.shape<Revenue>(
      projection.call('revenue', product, ...values),
      { cents: 'number', isFresh: 'boolean' },
      'What revenue() returns',
    );
    const before = this.seen.get(product) ?? 0;
    this.t.expect.ok(
      revenue.cents >= before,
      'No customer sees a smaller number than before. A rebuild replaces the old numbers only at a moment when it has caught up with them in every partition.',
      {
        expected: `${product}: at least ${before} cents`,
        actual: `${product}: ${revenue.cents} cents`,
        at: 'Projection.rebuild',
      },
    );
    this.seen.set(product, revenue.cents);
    return revenue;
  }

  /** What the log says. @param through counts only this sale, and those before it in its partition */
  total(product: string, release: Release = 1, through?: Pick<Sale, 'partition' | 'offset'>): number {
    return (through ? this.sales[through.partition]!.slice(0, through.offset) : this.sales.flat())
      .filter((sale) => sale.product === product)
      .reduce((sum, sale) => sum + valueOf(sale, release), 0);
  }

  get products(): readonly string[] {
    return [...new Set(this.sales.flat().map(({ product }) => product))];
  }

  /** Each number is what the log adds up to. */
  expectRight(projection: LearnerObject, when: string, release: Release = 1, remedy = ''): void {
    for (const product of this.products) {
      const expected = this.total(product, release);
      const actual = this.t.untold(() => this.revenue(projection, product).cents);
      const isOld = ([1, 2] as const).some((older) => older < release && actual === this.total(product, older));
      const shortfall = isOld ? 'These are the numbers of an earlier release.' : 'Some are missing.';
      if (actual !== expected)
        this.t.expect.fail(
          `Every sale counts once ${when}. ${actual > expected ? 'Some were counted twice.' : shortfall} ${remedy}`.trim(),
          {
            expected: `${product}: ${expected} cents`,
            actual: `${product}: ${actual} cents`,
            at: 'Projection.start',
          },
        );
    }
  }
}

function valueOf({ cents }: Sale, release: Release): number {
  return (cents * (4 + release)) / 5;
}
