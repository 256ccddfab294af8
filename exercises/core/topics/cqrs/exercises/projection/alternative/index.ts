/** Keeps a table of revenue up to date with the log of a shop, with a row for each product. */
import { sleep, type Store } from 'dsim';

export interface Sale {
  /** Sales are written to several partitions at the same time. */
  readonly partition: number;
  /** Its place in its partition: 1, 2, 3 … */
  readonly offset: number;
  readonly product: string;
  readonly cents: number;
  /** By the clock of the till. */
  readonly time: number;
}

export interface Log {
  /** How many there are; they are called 0, 1, 2 … */
  readonly partitions: number;
  /**
   * The next sales of a partition, a few at a time; none if there is nothing new. It takes some milliseconds.
   * Pages are cut on the disk, so the first sales may have offsets that you have seen before.
   */
  read(partition: number, after: number): Promise<readonly Sale[]>;
}

/** By how many cents a sale counts. A new release may count it differently. */
export type Value = (sale: Sale) => number;

/** Names a sale that the reader knows of. */
export interface Token {
  readonly partition: number;
  readonly offset: number;
}

export interface Revenue {
  readonly cents: number;
  /** Whether the sale that the token names is in it; always true without a token. */
  readonly isFresh: boolean;
}

interface Count {
  cents: number;
  /** The offset of this product's last counted sale in each partition. */
  seen: Record<number, number>;
}

/** Each row knows which sales it has counted. The positions may be old, because sales that come again are skipped. */
class Table {
  readonly positions: Record<number, number>;
  private readonly counts = new Map<string, Count>();

  constructor(
    private readonly name: string,
    private readonly store: Store,
  ) {
    this.positions = store.get<Record<number, number>>(`${name} positions`) ?? {};
  }

  count(product: string): Count {
    const count = this.counts.get(product) ??
      this.store.get<Count>(`${this.name} of ${product}`) ?? { cents: 0, seen: {} };
    this.counts.set(product, count);
    return count;
  }

  position(partition: number): number {
    return this.positions[partition] ?? 0;
  }

  async add(sales: readonly Sale[], value: Value): Promise<void> {
    for (const sale of sales) {
      const count = this.count(sale.product);
      if (sale.offset > (count.seen[sale.partition] ?? 0)) {
        count.cents += value(sale);
        count.seen[sale.partition] = sale.offset;
        this.store.set(`${this.name} of ${sale.product}`, count);
      }
      this.positions[sale.partition] = Math.max(this.position(sale.partition), sale.offset);
    }
    await this.store.sync();
    // Saving the positions can wait for the next sync.
    this.store.set(`${this.name} positions`, this.positions);
  }
}

export class Projection {
  private number: number;
  private table: Table;

  constructor(
    private readonly log: Log,
    private readonly value: Value,
    private readonly store: Store,
  ) {
    this.number = store.get<number>('table') ?? 0;
    this.table = new Table(`table ${this.number}`, store);
  }

  start(): Promise<void> {
    const follow = async (partition: number): Promise<void> => {
      const { table } = this;
      const sales = await this.log.read(partition, table.position(partition));
      await table.add(sales, this.value);
      return follow(partition);
    };
    return Promise.all(Array.from({ length: this.log.partitions }, (_, partition) => follow(partition))).then(
      () => undefined,
    );
  }

  async revenue(product: string, token?: Token): Promise<Revenue> {
    for (let waited = 0; waited < 1_000 && !this.knows(token); waited += 10) await sleep(10);
    return { cents: this.table.count(product).cents, isFresh: this.knows(token) };
  }

  private knows(token: Token | undefined): boolean {
    return !token || this.table.position(token.partition) >= token.offset;
  }

  async rebuild(): Promise<void> {
    // The new table gets an unused number, so it can't pick up rows that a crashed rebuild has left.
    const number = Math.max(this.number, this.store.get<number>('last table') ?? 0) + 1;
    this.store.set('last table', number);
    await this.store.sync();
    const table = new Table(`table ${number}`, this.store);
    for (let partition = 0; partition < this.log.partitions;) {
      if (table.position(partition) < this.table.position(partition)) {
        await table.add(await this.log.read(partition, table.position(partition)), this.value);
        partition = 0;
      } else partition++;
    }
    [this.number, this.table] = [number, table];
    this.store.set('table', number);
    await this.store.sync();
  }
}
