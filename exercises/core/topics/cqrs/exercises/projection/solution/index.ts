/** Keeps a table of revenue up to date with the log of a shop. */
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

/** The totals and the offsets that they cover. They are saved together, so a crash can't split them. */
interface Table {
  readonly cents: Readonly<Record<string, number>>;
  /** The offset of the last counted sale in each partition. */
  readonly offsets: readonly number[];
}

const PATIENCE = 1_000;

export class Projection {
  readonly #log: Log;
  readonly #value: Value;
  readonly #store: Store;
  #live: Table;

  constructor(log: Log, value: Value, store: Store) {
    this.#log = log;
    this.#value = value;
    this.#store = store;
    this.#live = store.get<Table>('table') ?? this.#empty();
  }

  async start(): Promise<void> {
    await Promise.all(this.#partitions.map((partition) => this.#follow(partition)));
  }

  async #follow(partition: number): Promise<void> {
    for (;;) {
      const sales = await this.#log.read(partition, this.#live.offsets[partition]!);
      if (sales.length > 0) await this.#replace(this.#count(this.#live, sales));
    }
  }

  async revenue(product: string, token?: Token): Promise<Revenue> {
    const isFresh = () => token === undefined || this.#live.offsets[token.partition]! >= token.offset;
    const deadline = Date.now() + PATIENCE;
    while (!isFresh() && Date.now() < deadline) await sleep(5);
    return { cents: this.#live.cents[product] ?? 0, isFresh: isFresh() };
  }

  async rebuild(): Promise<void> {
    let next = this.#empty();
    const behind = () =>
      this.#partitions.filter((partition) => next.offsets[partition]! < this.#live.offsets[partition]!);
    while (behind().length > 0) {
      for (const partition of behind())
        next = this.#count(next, await this.#log.read(partition, next.offsets[partition]!));
    }
    // Nothing was awaited since the last check, so the old table hasn't advanced.
    await this.#replace(next);
  }

  /** Adds sales to a copy of the table, and skips those that are already counted. */
  #count(table: Table, sales: readonly Sale[]): Table {
    const [cents, offsets] = [{ ...table.cents }, [...table.offsets]];
    for (const sale of sales) {
      if (sale.offset <= offsets[sale.partition]!) continue;
      cents[sale.product] = (cents[sale.product] ?? 0) + this.#value(sale);
      offsets[sale.partition] = sale.offset;
    }
    return { cents, offsets };
  }

  async #replace(table: Table): Promise<void> {
    this.#live = table;
    this.#store.set('table', table);
    await this.#store.sync();
  }

  #empty(): Table {
    return { cents: {}, offsets: this.#partitions.map(() => 0) };
  }

  get #partitions(): readonly number[] {
    return Array.from({ length: this.#log.partitions }, (_, partition) => partition);
  }
}
