/** A store that keeps transactions apart. */

export type Level = 'snapshot' | 'serializable';

interface Version {
  readonly value: number;
  /** The number of the commit that wrote this version. */
  readonly commit: number;
}

interface Transaction {
  /** The number of the last commit that this transaction sees. */
  readonly snapshot: number;
  readonly reads: Set<string>;
  readonly writes: Map<string, number>;
}

export class Store {
  readonly level: Level;
  /** The versions of each key, oldest first. */
  readonly #versions = new Map<string, Version[]>();
  readonly #transactions = new Map<number, Transaction>();
  #commits = 0;
  #last = 0;

  constructor(level: Level) {
    this.level = level;
  }

  /** Begins a transaction, and returns its number. */
  begin(): number {
    this.#last += 1;
    this.#transactions.set(this.#last, { snapshot: this.#commits, reads: new Set(), writes: new Map() });
    return this.#last;
  }

  /** The value of a key as it was when the transaction began, unless the transaction has written it. */
  read(transaction: number, key: string): number | null {
    const { snapshot, reads, writes } = this.#transactions.get(transaction)!;
    reads.add(key);
    const version = this.#versions.get(key)?.findLast(({ commit }) => commit <= snapshot);
    return writes.get(key) ?? version?.value ?? null;
  }

  write(transaction: number, key: string, value: number): void {
    this.#transactions.get(transaction)!.writes.set(key, value);
  }

  /** Whether the transaction has committed. */
  commit(transaction: number): boolean {
    const { snapshot, reads, writes } = this.#transactions.get(transaction)!;
    this.#transactions.delete(transaction);
    // A read-only transaction could have run at the moment of its snapshot.
    if (writes.size === 0) return true;
    // A transaction that writes takes effect at its commit, so the keys that it relies on must be unchanged.
    const keys = [...writes.keys(), ...(this.level === 'serializable' ? reads : [])];
    if (keys.some((key) => this.#isChanged(key, snapshot))) return false;
    this.#commits += 1;
    for (const [key, value] of writes)
      this.#versions.set(key, [...(this.#versions.get(key) ?? []), { value, commit: this.#commits }]);
    return true;
  }

  #isChanged(key: string, snapshot: number): boolean {
    return (this.#versions.get(key)?.at(-1)?.commit ?? 0) > snapshot;
  }
}
