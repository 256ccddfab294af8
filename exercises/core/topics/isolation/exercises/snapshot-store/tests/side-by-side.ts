/** Runs random transactions concurrently. */
import type { Draw, Grading } from 'dsim/grading';
import type { Level, Transaction } from './history.ts';
import { Transactions } from './transactions.ts';

const KEYS = ['x', 'y', 'xy'] as const;
const A_DAY = 86_400_000;

export function runSideBySide(t: Grading, level: Level): void {
  t.histories({
    runs: 250,
    steps: 24,
    run(t, generated) {
      const clients = generated.random.pick([2, 1, 3, 5]);
      const keys = KEYS.slice(0, generated.random.pick([2, 1, 3, 3])) as [string, ...string[]];
      const store = new Clients(t, level);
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
          begin: (random) => void store.begin(client(random)),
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
class Clients {
  private readonly level: Level;
  private readonly store: Transactions;
  private readonly open = new Map<number, Transaction>();
  private writes = 0;

  constructor(t: Grading, level: Level) {
    this.level = level;
    this.store = new Transactions(t, level);
  }

  /** The client's open transaction, or a new one. */
  begin(client: number): Transaction {
    const open = this.open.get(client) ?? this.store.begin();
    this.open.set(client, open);
    return open;
  }

  read(client: number, key: string): void {
    this.store.read(this.begin(client), key);
  }

  write(client: number, key: string, value: number): void {
    // Equal values could make an order possible that the versions don't show.
    this.store.write(this.begin(client), { [key]: this.level === 'snapshot' ? value : this.writes++ });
  }

  /** Commits a transaction that is still open. If it hasn't written anything, it first reads every key. */
  end(client: number, keys: readonly string[]): void {
    if (this.open.get(client)?.writes.size === 0) for (const key of keys) this.read(client, key);
    this.commit(client);
  }

  commit(client: number): void {
    const open = this.open.get(client);
    this.open.delete(client);
    if (open) this.store.commit(open);
  }
}
