/** Callers who don't wait for each other, and the oldest value that each of them may get. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';
import { Database } from './database.ts';

interface Reading {
  readonly key: string;
  readonly call: Call;
  readonly from: number;
  /** The oldest value that it may give. */
  readonly oldest: string;
}

export class Callers {
  readonly database: Database;
  private readonly t: Grading;
  private readonly cache: LearnerObject;
  private readonly writes: { readonly key: string; readonly call: Call; readonly value: string }[] = [];
  private readonly readings: Reading[] = [];

  constructor(t: Grading) {
    this.t = t;
    this.database = new Database(t, { apple: 'apple 0', Apple: 'Apple 0', 'apple pie': 'apple pie 0' });
    this.cache = this.database.open();
  }

  put(key: string): Call {
    const value = `${key} ${this.writes.length + 1}`;
    const call = this.cache.start('put', key, value);
    this.writes.push({ key, value, call });
    return call;
  }

  get(key: string): Call {
    this.expectWritten();
    // A write that failed may have happened or not.
    const oldest = this.writes
      .filter((write) => write.key === key && write.call.state !== 'pending')
      .reduce((latest, { value }) => (this.database.isAsNew(key, value, latest) ? value : latest), `${key} 0`);
    const call = this.cache.start('get', key);
    this.readings.push({ key, oldest, from: this.t.now, call });
    return call;
  }

  /** Waits for all calls, and judges their results. */
  expectRight(): void {
    const { t, database } = this;
    for (const { key, call, from, oldest } of this.readings) {
      call.wait();
      if (call.state === 'threw')
        t.expect.ok(database.hasFailedSince(key, from), 'get() fails only if the database can’t be read.', {
          actual: call.error?.message,
          at: 'Cache.get',
        });
      else if (!database.isAsNew(key, call.value, oldest))
        t.expect.fail('A get() that begins after a write has ended never returns an older value.', {
          expected: `"${oldest}", or what has replaced it since`,
          actual: database.describe(key, call.value, oldest),
          at: 'Cache.get',
        });
    }
    for (const { call } of this.writes) call.wait();
    this.expectWritten();
  }

  private expectWritten(): void {
    for (const { key, value, call } of this.writes)
      if (call.state !== 'pending')
        this.t.expect.equal(
          call.state,
          this.database.hasConfirmed(key, value) ? 'returned' : 'threw',
          `put() returns once the database has confirmed "${value}", and fails only if that write does.`,
          { at: 'Cache.put' },
        );
  }
}
