/** The learner's store beside a model of it. Every answer is checked at once. */
import type { Grading, LearnerObject } from 'dsim/grading';
import { explainConflict, explainCycle, explainRefusal } from './wrong-commit.ts';
import { explainRead } from './wrong-read.ts';
import { History, type Finding, type Level, type Transaction } from './history.ts';

export type Values = Readonly<Record<string, number>>;

export class Transactions {
  private readonly t: Grading;
  private readonly level: Level;
  private readonly store: LearnerObject;
  private readonly history = new History();
  private readonly ids = new Map<Transaction, unknown>();

  constructor(t: Grading, level: Level) {
    this.t = t;
    this.level = level;
    this.store = t.learner.create('Store', level);
  }

  begin(): Transaction {
    const id = this.store.call('begin');
    if ([...this.ids.values()].includes(id))
      this.fail({
        message: `begin() returned ${String(id)}, the number of a transaction that is still open.`,
        hint: 'Take transaction numbers from a counter that grows with every begin().',
      });
    const transaction = this.history.begin(`T${String(id)}`);
    this.ids.set(transaction, id);
    return transaction;
  }

  /** @param ifTooNew the hint for a value that was committed after the transaction began */
  read(transaction: Transaction, key: string, ifTooNew?: string): void {
    const actual = this.store.call('read', this.ids.get(transaction), key);
    const expected = this.history.read(transaction, key);
    if (actual !== expected)
      this.fail({ expected, actual, ...explainRead(this.history, transaction, key, actual, ifTooNew) });
  }

  write(transaction: Transaction, values: Values): void {
    for (const [key, value] of Object.entries(values)) {
      this.store.call('write', this.ids.get(transaction), key, value);
      transaction.writes.set(key, value);
    }
  }

  /** @param ifAccepted the hint for a commit that should have been refused */
  commit(transaction: Transaction, ifAccepted?: string): void {
    const { history, level } = this;
    const { reads, writes } = transaction;
    const actual = this.store.call('commit', this.ids.get(transaction));
    this.ids.delete(transaction);
    if (typeof actual !== 'boolean') this.fail({ message: 'commit() has to return a boolean.', hint: '', actual });
    const conflict = history.changeOf(transaction, writes.keys());
    if (!actual) {
      const isStale = level === 'serializable' && writes.size > 0 && history.changeOf(transaction, reads.keys());
      if (!conflict && !isStale) this.fail(explainRefusal(history, transaction, level));
      transaction.state = 'refused';
      return;
    }
    if (conflict) this.fail(explainConflict(transaction, conflict, level, ifAccepted));
    history.commit(transaction);
    const cycle = level === 'serializable' && history.cycleThrough(transaction);
    if (cycle) this.fail(explainCycle(history, cycle, ifAccepted));
  }

  /** Runs and commits a transaction that only writes. */
  update(values: Values): void {
    const transaction = this.begin();
    this.write(transaction, values);
    this.commit(transaction);
  }

  /** Begins a transaction that reads and then writes, and leaves it open. */
  prepare(reads: readonly string[], values: Values = {}): Transaction {
    const transaction = this.begin();
    for (const key of reads) this.read(transaction, key);
    this.write(transaction, values);
    return transaction;
  }

  private fail({ message, ...details }: Finding): never {
    return this.t.expect.fail(message, details);
  }
}
