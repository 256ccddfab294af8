/** What transactions have read and written, and whether they could have run one after the other. */
import type { Details, RecordedEvent } from 'dsim/grading';

export type Level = 'snapshot' | 'serializable';

export interface Finding extends Details {
  readonly message: string;
}

export interface Version {
  readonly key: string;
  readonly value: number;
  /** The number of the commit. */
  readonly commit: number;
  readonly writer: Transaction;
}

export interface Transaction {
  readonly name: string;
  readonly snapshot: number;
  /** The version that the transaction saw of each key that it read before writing it, or undefined for none. */
  readonly reads: Map<string, Version | undefined>;
  readonly writes: Map<string, number>;
  state: 'open' | 'committed' | 'refused';
  commit: number | undefined;
  /** The transaction's calls, in order. */
  readonly calls: RecordedEvent[];
}

export interface Arrow {
  readonly to: Transaction;
  readonly key: string;
  readonly why: string;
}

export class History {
  readonly transactions: Transaction[] = [];
  private readonly versions = new Map<string, Version[]>();
  private readonly committed: Transaction[] = [];
  private commits = 0;

  begin(name: string): Transaction {
    this.transactions.push({
      name,
      snapshot: this.commits,
      reads: new Map(),
      writes: new Map(),
      state: 'open',
      commit: undefined,
      calls: [],
    });
    return this.transactions.at(-1)!;
  }

  /** Records a read, and returns the value that the transaction should see. */
  read(transaction: Transaction, key: string): number | null {
    const own = transaction.writes.get(key);
    if (own !== undefined) return own;
    const seen = this.versions.get(key)?.findLast(({ commit }) => commit <= transaction.snapshot);
    transaction.reads.set(key, seen);
    return seen?.value ?? null;
  }

  /** The first version of any of these keys that was committed since the transaction began. */
  changeOf({ snapshot }: Transaction, keys: Iterable<string>): Version | undefined {
    const changes = [...keys].flatMap((key) => this.versions.get(key)?.find(({ commit }) => commit > snapshot) ?? []);
    return changes.sort((one, other) => one.commit - other.commit)[0];
  }

  commit(transaction: Transaction): void {
    this.commits += 1;
    transaction.commit = this.commits;
    transaction.state = 'committed';
    this.committed.push(transaction);
    for (const [key, value] of transaction.writes)
      this.versions.set(key, [
        ...(this.versions.get(key) ?? []),
        { key, value, commit: this.commits, writer: transaction },
      ]);
  }

  /** The shortest cycle of transactions in which each has to come before the next, from this one back to itself. */
  cycleThrough(start: Transaction): readonly Arrow[] | undefined {
    const paths = new Map<Transaction, readonly Arrow[]>([[start, []]]);
    for (const [transaction, path] of paths)
      for (const arrow of this.arrowsFrom(transaction)) {
        if (arrow.to === start) return [...path, arrow];
        if (!paths.has(arrow.to)) paths.set(arrow.to, [...path, arrow]);
      }
    return undefined;
  }

  private arrowsFrom(transaction: Transaction): readonly Arrow[] {
    const { name, reads, writes, commit } = transaction;
    const missed = [...reads].flatMap(([key, seen]) => {
      const next = this.versions.get(key)?.find((version) => version.commit > (seen?.commit ?? 0));
      return next && next.writer !== transaction
        ? [{ to: next.writer, key, why: `${name} read “${key}” without the write of ${next.writer.name}` }]
        : [];
    });
    const later = this.committed.filter((other) => other !== transaction && other.commit! > commit!);
    const followed = [...writes.keys()].flatMap((key) =>
      later.flatMap((to) =>
        to.writes.has(key)
          ? [{ to, key, why: `${to.name} wrote “${key}” after ${name}` }]
          : to.reads.get(key)?.writer === transaction
            ? [{ to, key, why: `${to.name} read what ${name} had written to “${key}”` }]
            : [],
      ),
    );
    return [...missed, ...followed];
  }
}
