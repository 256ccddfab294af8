/** The learner's store beside a model of it. Every answer is checked at once. */
import type { Grading, LearnerObject } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { citeBegin } from './evidence.ts';
import { explainConflict, explainCycle, explainRefusal } from './wrong-commit.ts';
import { citeRead, explainRead } from './wrong-read.ts';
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
    const { value: id, event } = this.store.attempt('begin');
    const holder = [...this.ids.keys()].find((each) => this.ids.get(each) === id);
    if (holder)
      this.fail({
        message: `begin() returned ${String(id)}, the ID of a transaction that is still open.`,
        hint: 'Take transaction IDs from a counter that grows with every begin().',
        evidence: [citeBegin(holder), cite.failure(event, 'returns the same ID')],
      });
    const transaction = this.history.begin(`T${String(id)}`);
    transaction.calls.push(event!);
    this.ids.set(transaction, id);
    return transaction;
  }

  /** @param ifTooNew the hint for a value that was committed after the transaction began */
  read(transaction: Transaction, key: string, ifTooNew?: string): void {
    const actual = this.call(transaction, 'read', key);
    const expected = this.history.read(transaction, key);
    if (actual !== expected)
      this.fail({
        expected,
        actual,
        evidence: citeRead(this.history, transaction, key, actual),
        ...explainRead(this.history, transaction, key, actual, ifTooNew),
      });
  }

  write(transaction: Transaction, values: Values): void {
    for (const [key, value] of Object.entries(values)) {
      this.call(transaction, 'write', key, value);
      transaction.writes.set(key, value);
    }
  }

  /** @param ifAccepted the hint for a commit that should have been refused */
  commit(transaction: Transaction, ifAccepted?: string): void {
    const { history, level } = this;
    const { reads, writes } = transaction;
    const actual = this.call(transaction, 'commit');
    this.ids.delete(transaction);
    if (typeof actual !== 'boolean')
      this.fail({
        message: 'commit() didn’t return a boolean.',
        hint: '',
        actual,
        evidence: [cite.failure(findLast(this.t, 'call'), 'not a boolean')],
      });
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

  private call(transaction: Transaction, method: string, ...values: readonly unknown[]): unknown {
    const { value, event } = this.store.attempt(method, this.ids.get(transaction), ...values);
    transaction.calls.push(event!);
    return value;
  }

  private fail({ message, ...details }: Finding): never {
    return this.t.expect.fail(message, details);
  }
}
