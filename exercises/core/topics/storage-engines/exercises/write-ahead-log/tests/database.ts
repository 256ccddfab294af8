/** The learner's store on a disk, and what it has to remember. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';
import { Disk, type Damage, type Outage } from './disk.ts';

export type Changes = Readonly<Record<string, string | null>>;
type Rows = ReadonlyMap<string, string | null>;

interface Write {
  readonly changes: Changes;
  readonly call: Call;
}

export class Database {
  readonly disk: Disk;
  private readonly t: Grading;
  private store!: LearnerObject;
  /** What was there after the last start. Deleted rows are null. */
  private rows: Rows = new Map();
  /** Since then, in the order of the calls. */
  private writes: readonly Write[] = [];

  constructor(t: Grading) {
    this.t = t;
    this.disk = new Disk(t);
    this.open();
  }

  /** Calls write(), and doesn't wait for it. */
  begin(changes: Changes): Call {
    const call = this.store.start('write', changes);
    this.writes = [...this.writes, { changes, call }];
    return call;
  }

  write(changes: Changes): void {
    this.disk.wait(this.begin(changes), 'write()');
  }

  get isWriting(): boolean {
    return this.pending > 0;
  }

  /** How many writes are going on. */
  get pending(): number {
    return this.writes.filter(({ call }) => call.state === 'pending').length;
  }

  /** That get() has every confirmed write, and of the others all changes or none. */
  expectCurrent(): void {
    const rule = 'While writes are going on, get() has every write that has returned, and no part of a write alone.';
    this.compare(this.possible(), rule, 'Store.get');
  }

  /** Until all writes have ended, or the power has failed. */
  waitForAll(): void {
    for (const { call } of this.writes) this.disk.wait(call, 'write()');
  }

  get(key: string): unknown {
    return this.store.call('get', key);
  }

  /** That the store has what was written, while nothing is going on. */
  check(rule: string): void {
    this.compare([applied(this.rows, this.writes)], rule, 'Store.get');
  }

  /**
   * The power fails, and the store opens again.
   * @param outages during the next starts, one after the other
   */
  restart(rule: string, damage?: Damage, outages: readonly Outage[] = []): void {
    const possible = this.possible();
    const shown = this.shown();
    this.disk.restart(damage);
    for (const outage of outages) {
      this.disk.failLater(outage);
      this.open();
      this.disk.restart();
    }
    this.open();
    this.writes = [];
    this.rows = this.compare(possible, rule, 'Store.open');
    for (const [key, values] of shown)
      this.t.expect.ok(
        values.includes(this.rows.get(key) ?? null),
        `get() has returned a new value of "${key}", so no crash takes it back.`,
        { expected: values[0], actual: this.rows.get(key) ?? null, at: 'Store.get' },
      );
  }

  /** The rows that get() already shows from unconfirmed writes, each with that value and the later ones. */
  private shown(): ReadonlyMap<string, readonly (string | null)[]> {
    const confirmed = applied(
      this.rows,
      this.writes.filter(({ call }) => call.state !== 'pending'),
    );
    const open = this.writes.filter(({ call }) => call.state === 'pending');
    const shown = new Map<string, readonly (string | null)[]>();
    for (const key of applied(new Map(), open).keys()) {
      const value = this.t.untold(() => this.get(key));
      const values = open.flatMap(({ changes }) => (Object.hasOwn(changes, key) ? [changes[key] ?? null] : []));
      const first = values.findIndex((each) => each === value);
      if (first >= 0 && value !== (confirmed.get(key) ?? null)) shown.set(key, values.slice(first));
    }
    return shown;
  }

  private open(): void {
    this.store = this.t.learner.create('Store', this.disk.file);
    this.disk.wait(this.store.start('open'), 'open()');
  }

  /** What may be there after a crash: confirmed writes, and any of those that were going on. */
  private possible(): readonly Rows[] {
    const open = this.writes.filter(({ call }) => call.state === 'pending');
    return Array.from({ length: 2 ** open.length }, (_, chosen) =>
      applied(
        this.rows,
        this.writes.filter((write) => !open.includes(write) || (chosen >> open.indexOf(write)) % 2 === 1),
      ),
    );
  }

  private compare(possible: readonly Rows[], rule: string, at: string): Rows {
    const keys = [...new Set(possible.flatMap((rows) => [...rows.keys()]))].sort();
    const actual = this.t.untold(() => new Map(keys.map((key) => [key, this.get(key)])));
    const right = possible.find((rows) => keys.every((key) => (rows.get(key) ?? null) === actual.get(key)));
    if (right) return right;
    const texts = [...new Set(possible.map((rows) => textOf(keys, rows)))];
    this.t.expect.fail(rule, { expected: texts.join(', or '), actual: textOf(keys, actual), at });
  }
}

function applied(rows: Rows, writes: readonly Write[]): Rows {
  return new Map([...rows, ...writes.flatMap(({ changes }) => Object.entries(changes))]);
}

const textOf = (keys: readonly string[], rows: ReadonlyMap<string, unknown>): string =>
  keys.map((key) => `${key} = ${JSON.stringify(rows.get(key) ?? null)}`).join(', ');
