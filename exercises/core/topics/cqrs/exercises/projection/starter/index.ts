/** Keeps a table of revenue up to date with the log of a shop. */
import type { Store } from 'dsim';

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
   * The next sales of a partition, a few at a time; none if there is nothing
   * new. It takes some milliseconds. Pages are cut on the disk, so the first
   * sales may have offsets that you have seen before.
   */
  read(partition: number, after: number): Promise<readonly Sale[]>;
}

/** How many cents a sale counts for. A new release may change that. */
export type Value = (sale: Sale) => number;

/** Names a sale that the reader knows of. */
export interface Token {
  readonly partition: number;
  readonly offset: number;
}

export interface Revenue {
  readonly cents: number;
  /** Whether it includes the token's sale; always true without a token. */
  readonly isFresh: boolean;
}

export class Projection {
  /**
   * Made when the process starts, and again when it restarts after a crash.
   * @param store survives crashes: `get`, `set`, and `await sync()`, without
   *   which a crash may undo what was set
   */
  constructor(log: Log, value: Value, store: Store) {
    void [log, value, store];
  }

  /**
   * Follows the log from where the process stopped before its last restart. It
   * may run for as long as the process lives.
   */
  async start(): Promise<void> {
    throw new Error(
      'start() is yours to write: begin with one partition, ' +
        'read its sales, and add them up.',
    );
  }

  /**
   * The revenue of a product. With a token it waits for that sale, for a second
   * at most.
   */
  async revenue(product: string, token?: Token): Promise<Revenue> {
    void [product, token];
    return { cents: 0, isFresh: true };
  }

  /**
   * Counts the whole log again.
   * @returns once the new numbers have replaced the old ones
   */
  async rebuild(): Promise<void> {
    // Yours to write, once start() and revenue() work.
  }
}
