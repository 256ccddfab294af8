/** Counts the clicks on ads, minute by minute, and puts them on the bill. */
import type { Store } from 'dsim';

export interface Click {
  readonly offset: number;
  readonly ad: string;
  readonly time: number;
}

export type Bill = (ad: string, minute: number, clicks: number) => Promise<void>;

/** The clicks on one ad in one minute. */
interface Row {
  readonly ad: string;
  readonly minute: number;
  clicks: number;
  /** The number of clicks that was last billed. */
  billed: number;
}

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** Keeps rows as the bill does, and compares the two after each click. Whatever differs is billed. */
export class ClickCounter {
  readonly #bill: Bill;
  readonly #store: Store;
  #next = 0;
  #latest = 0;
  #rows: Row[] = [];

  constructor(bill: Bill, store: Store) {
    this.#bill = bill;
    this.#store = store;
    const saved = store.get<[number, number, Row[]]>('checkpoint');
    if (saved) [this.#next, this.#latest, this.#rows] = saved;
  }

  position(): number {
    return this.#next;
  }

  async count(click: Click): Promise<void> {
    this.#latest = Math.max(this.#latest, click.time);
    if (this.#latest - click.time <= HOUR) this.#rowOf(click).clicks++;
    const due = this.#rows.filter((row) => row.minute + 1.5 * MINUTE <= this.#latest && row.billed !== row.clicks);
    await Promise.all(due.map((row) => this.#bill(row.ad, row.minute, (row.billed = row.clicks))));
    this.#rows = this.#rows.filter((row) => row.minute + MINUTE + HOUR > this.#latest);
    this.#next = click.offset + 1;
  }

  #rowOf({ ad, time }: Click): Row {
    const minute = Math.floor(time / MINUTE) * MINUTE;
    const known = this.#rows.find((row) => row.ad === ad && row.minute === minute);
    if (known) return known;
    const row: Row = { ad, minute, clicks: 0, billed: 0 };
    this.#rows.push(row);
    return row;
  }

  async checkpoint(): Promise<void> {
    this.#store.set('checkpoint', [this.#next, this.#latest, this.#rows]);
    await this.#store.sync();
  }
}
