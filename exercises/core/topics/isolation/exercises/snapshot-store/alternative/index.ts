/**
 * Refuses fewer transactions, as PostgreSQL does. A cycle needs a transaction that has missed another's write, and
 * whose own write is missed, too. So the store tracks reads, and lets everything else commit.
 */

export type Level = 'snapshot' | 'serializable';

class Transaction {
  readonly reads = new Set<string>();
  readonly writes = new Map<string, number>();
  readonly start: number;
  /** When the transaction ended, or infinity while it is open. */
  end = Infinity;
  hasMissed = false;

  constructor(start: number) {
    this.start = start;
  }

  /** Whether this transaction has read a key that the other one writes. */
  hasRead(other: Transaction): boolean {
    return [...other.writes.keys()].some((key) => this.reads.has(key));
  }
}

export class Store {
  level: Level;
  private now = 0;
  /** The transactions that are open or have committed. */
  private transactions = new Map<number, Transaction>();
  private begun = 0;

  constructor(level: Level) {
    this.level = level;
  }

  begin(): number {
    this.begun += 1;
    this.transactions.set(this.begun, new Transaction(this.now));
    return this.begun;
  }

  read(number: number, key: string): number | null {
    const transaction = this.transactions.get(number)!;
    if (transaction.writes.has(key)) return transaction.writes.get(key)!;
    transaction.reads.add(key);
    let latest: Transaction | undefined;
    for (const other of this.transactions.values())
      if (other.end <= transaction.start && other.writes.has(key) && other.end > (latest?.end ?? 0)) latest = other;
    return latest ? latest.writes.get(key)! : null;
  }

  write(number: number, key: string, value: number): void {
    this.transactions.get(number)!.writes.set(key, value);
  }

  commit(number: number): boolean {
    const transaction = this.transactions.get(number)!;
    const others = [...this.transactions.values()].filter(
      (other) => other !== transaction && other.end > transaction.start,
    );
    const committed = others.filter(({ end }) => end < Infinity);
    const missed = committed.filter((other) => transaction.hasRead(other));
    const isOverwriting = committed.some(({ writes }) => [...writes.keys()].some((key) => transaction.writes.has(key)));
    const closesCircle =
      transaction.writes.size > 0 &&
      (missed.some(({ hasMissed }) => hasMissed) ||
        (missed.length > 0 && others.some((other) => other.hasRead(transaction))));
    if (isOverwriting || (this.level === 'serializable' && closesCircle)) {
      this.transactions.delete(number);
      return false;
    }
    this.now += 1;
    transaction.end = this.now;
    transaction.hasMissed = missed.length > 0;
    return true;
  }
}
