/** Transactions at random, side by side. */
import type { Draw, Grading, LearnerObject } from 'dsim/grading';
import { History, type Transaction } from './history.ts';

type Level = 'snapshot' | 'serializable';

interface Open {
  readonly id: unknown;
  readonly transaction: Transaction;
}

const KEYS = ['x', 'y', 'xy'] as const;
const A_DAY = 86_400_000;

export function runSideBySide(t: Grading, level: Level): void {
  t.histories({
    runs: 250,
    steps: 24,
    run(t, generated) {
      const clients = generated.random.pick([2, 1, 3, 5]);
      const keys = KEYS.slice(0, generated.random.pick([2, 1, 3, 3])) as [string, ...string[]];
      const store = new Transactions(t, level);
      const client = (random: Draw): number => random.integer(clients);
      const value = (random: Draw): number => random.pick([1, 0, -1]);
      const readAndWrite = (who: number, random: Draw): void => {
        for (let reads = random.between(1, 3); reads > 0; reads--) store.read(who, random.pick(keys));
        store.write(who, random.pick(keys), value(random));
      };
      /** Short transactions of another client, which give the store a reason to clean up. */
      const update = (key: string, written: number, times: number): void => {
        for (let time = 0; time < times; time++) {
          store.write(clients, key, written);
          store.commit(clients);
        }
      };
      generated.play({
        actions: {
          begin: (random) => store.begin(client(random)),
          read: (random) => store.read(client(random), random.pick(keys)),
          write: (random) => store.write(client(random), random.pick(keys), value(random)),
          commit: (random) => store.commit(client(random)),
          'read and write': (random) => readAndWrite(client(random), random),
          'whole transaction'(random) {
            readAndWrite(clients, random);
            store.commit(clients);
          },
          update: (random) => update(random.pick(keys), value(random), random.chance(0.03) ? random.between(2, 40) : 1),
        },
        pauses: [A_DAY],
      });
      for (let who = 0; who < clients; who++) store.end(who, keys);
      for (const key of keys) store.read(0, key);
    },
  });
}

/** Clients of the learner's store, each with one transaction at a time. */
class Transactions {
  private readonly t: Grading;
  private readonly level: Level;
  private readonly store: LearnerObject;
  private readonly history = new History();
  private readonly open = new Map<number, Open>();
  private writes = 0;

  constructor(t: Grading, level: Level) {
    this.t = t;
    this.level = level;
    this.store = t.learner.create('Store', level);
  }

  /** The client's open transaction, or a new one. */
  begin(client: number): Open {
    const open = this.open.get(client) ?? { id: this.store.call('begin'), transaction: this.history.begin() };
    this.open.set(client, open);
    return open;
  }

  read(client: number, key: string): void {
    const { id, transaction } = this.begin(client);
    this.t.expect.equal(
      this.store.call('read', id, key),
      this.history.read(transaction, key),
      'A transaction reads the store as it was when it began, and its own writes.',
      { at: 'Store.read' },
    );
  }

  write(client: number, key: string, value: number): void {
    const { id, transaction } = this.begin(client);
    // Equal values could make an order possible that the versions don't show.
    const written = this.level === 'snapshot' ? value : this.writes++;
    this.store.call('write', id, key, written);
    transaction.writes.set(key, written);
  }

  /** Commits a transaction that is still open. If it hasn't written anything, it first reads every key. */
  end(client: number, keys: readonly string[]): void {
    if (this.open.get(client)?.transaction.writes.size === 0) for (const key of keys) this.read(client, key);
    this.commit(client);
  }

  commit(client: number): void {
    const open = this.open.get(client);
    this.open.delete(client);
    if (open) judge(this.t, this.store.call('commit', open.id), open.transaction, this.history, this.level);
  }
}

function judge(t: Grading, answer: unknown, transaction: Transaction, history: History, level: Level): void {
  const at = { at: 'Store.commit' };
  const { name, reads, writes } = transaction;
  const overwritten = history.changedOf(transaction, writes.keys());
  if (overwritten !== undefined) {
    t.expect.equal(
      answer,
      false,
      `commit() refuses ${name}: somebody has committed a write to “${overwritten}” since it began.`,
      at,
    );
    return;
  }
  if (answer !== true) {
    t.expect.ok(writes.size > 0, `commit() never refuses a transaction that has only read, such as ${name}.`, at);
    t.expect.ok(
      level === 'serializable' && history.changedOf(transaction, reads.keys()) !== undefined,
      level === 'snapshot'
        ? `At “snapshot”, commit() refuses only if a key was changed that the transaction has written. ${name} should commit.`
        : `commit() refuses only if a key was changed that the transaction has read or written. ${name} should commit.`,
      at,
    );
    return;
  }
  history.commit(transaction);
  // A transaction that has read nothing comes after all others, so it can't close a cycle.
  if (level === 'snapshot' || reads.size === 0) return;
  const circle = history.circle();
  if (circle)
    t.expect.fail('At “serializable”, the committed transactions could have run one after the other.', {
      ...at,
      expected: 'an order',
      actual: `a cycle: ${circle.join(', ')}`,
    });
}
