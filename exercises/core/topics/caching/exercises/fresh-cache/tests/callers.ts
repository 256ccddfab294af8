/** Callers who don't wait for each other, and the oldest value that each of them may get. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { Database } from './database.ts';
import { traceValue } from './diagnosis.ts';
import { citeCall, citeRead, citeWrite } from './evidence.ts';

const ROWS = { apple: 'apple 0', Apple: 'Apple 0', 'apple pie': 'apple pie 0' };
/** How long a call may wait while the database is idle, such as before a retry. */
const PATIENCE = 60_000;

interface Reading {
  readonly key: string;
  readonly call: Call;
  readonly from: number;
  /** The oldest value that the get() may return. */
  readonly oldest: string | null;
}

export class Callers {
  readonly database: Database;
  private readonly t: Grading;
  private readonly rows: ReadonlyMap<string, string>;
  readonly cache: LearnerObject;
  private readonly writes: { readonly key: string; readonly call: Call; readonly value: string }[] = [];
  private readonly readings: Reading[] = [];

  constructor(t: Grading, rows: Readonly<Record<string, string>> = ROWS) {
    this.t = t;
    this.rows = new Map(Object.entries(rows));
    this.database = new Database(t, rows);
    this.cache = this.database.open();
  }

  /** Starts a put(). Each write of a key needs a unique value, which traces a result back to its write. */
  put(key: string, value = `${key} ${this.writes.length + 1}`): Call {
    const call = this.cache.start('put', key, value);
    this.writes.push({ key, value, call });
    return call;
  }

  get(key: string): Call {
    this.expectWritten();
    // A write that failed may have happened or not.
    const oldest = this.writes
      .filter((write) => write.key === key && write.call.state !== 'pending')
      .reduce(
        (latest, { value }) => (this.database.isAsNew(key, value, latest) ? value : latest),
        this.rows.get(key) ?? null,
      );
    const call = this.cache.start('get', key);
    this.readings.push({ key, oldest, from: this.t.now, call });
    return call;
  }

  /** Waits for a call, and explains it if the call waits for nothing. */
  finish(call: Call): void {
    const { t, database } = this;
    let pause = 1;
    while (call.state === 'pending') {
      const { nextEnd } = database;
      if (nextEnd < Infinity) t.advance(nextEnd - t.now);
      else if (pause < PATIENCE) t.advance((pause *= 2));
      else this.failStalled(call);
    }
  }

  /** Waits for all calls, and judges their results. */
  expectRight(): void {
    for (const reading of this.readings.splice(0)) {
      this.finish(reading.call);
      this.expectFresh(reading);
    }
    for (const { call } of this.writes) this.finish(call);
    this.expectWritten();
  }

  private expectFresh({ key, call, from, oldest }: Reading): void {
    const { t, database } = this;
    const log = database.logOf(key);
    if (call.error) {
      t.expect.ok(
        database.hasFailedSince(key, from),
        `get("${key}") failed with "${call.error.message}", but no read of that key failed during the call.`,
        {
          evidence: () => [...database.citeKey(key), ...citeCall(call, 'failed with this error')],
          hint: log.reads.some(({ fate }) => fate !== 'answered')
            ? 'An earlier read failed, and is probably still cached. Do you remove a failed read? An error handler only runs if you wait for the read inside the block that it guards.'
            : 'A write, failed or not, must not make a get() fail. Does put() cancel or remove something that this caller still needs, or pass its own error on?',
        },
      );
    } else if (!database.isAsNew(key, call.value, oldest)) {
      const newer = log.writes.find(({ value }) => value === oldest);
      const { fact, hint } = traceValue(log, call.value, from, newer);
      const since = newer ? `, although it began after the write of "${oldest}" had ended` : '';
      const result = typeof call.value === 'string' ? `"${call.value}"` : 'no string';
      t.expect.fail(`get("${key}") returned ${result}${since}. ${fact}`, {
        expected: oldest,
        actual: call.value,
        hint,
        evidence: [
          ...citeRead(log.reads.findLast(({ value, fate }) => value === call.value && fate === 'answered')),
          ...[log.writes.find(({ value }) => value === call.value), newer].flatMap(citeWrite),
          ...citeCall(call, `returned ${result}`),
          cite.context(newer && call.event, 'began after that write'),
        ],
      });
    }
  }

  private expectWritten(): void {
    const { t, database } = this;
    for (const { key, value, call } of this.writes) {
      if (call.state === 'pending') continue;
      const write = database.logOf(key).writes.findLast((each) => each.value === value);
      const isConfirmed = database.hasConfirmed(key, value);
      const fail = (what: string, hint: string): never =>
        t.expect.fail(`put("${key}", "${value}") ${what}.`, {
          hint,
          evidence: [...citeWrite(write), ...citeCall(call, call.error ? 'failed' : 'reported success')],
        });
      if (call.error) {
        if (isConfirmed || !write)
          fail(
            `failed with "${call.error.message}", but its write didn’t fail`,
            'Does put() get the error of another call, or expect an entry that isn’t there?',
          );
      } else if (!write) fail('returned without writing to the database', 'Every put() makes its own write.');
      else if (write.to > t.now) fail('returned while its write was still in flight', 'Do you wait for the write?');
      else if (!isConfirmed)
        fail(
          'returned normally, although the database reported an error',
          'Do you swallow the error? Invalidate the key, and then pass the error on.',
        );
    }
  }

  private failStalled(call: Call): never {
    const isPut = this.writes.some((write) => write.call === call);
    const key = String(call.event?.values[0]);
    return this.t.expect.fail(
      `${isPut ? 'put' : 'get'}() is still waiting, although the database has no read or write in flight.`,
      {
        evidence: [...this.database.citeKey(key), ...citeCall(call, 'never returned')],
        hint: this.database.hasFailed
          ? 'A read or write failed before. Does your error path wake everyone who waits for it, and remove its entry or release its lock?'
          : 'Does a read wake everyone who waits for it, even if a write has invalidated it in the meantime?',
      },
    );
  }
}
