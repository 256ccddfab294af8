/** The database behind the learner's cache. It knows which reads were necessary, and which values are too old. */
import type { Evidence, Grading, LearnerObject, Ref } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { hintForNeedlessRead, type Fate, type Log, type Span } from './diagnosis.ts';
import { citeRead, citeWrite } from './evidence.ts';

export interface Treatment {
  readonly fate: Fate;
  /** How long the read or write takes. */
  readonly takes: number;
  /** Whether a write takes effect when it ends, and not when it begins. */
  readonly isLate: boolean;
}

interface Commit {
  readonly at: number;
  readonly value: string | null;
}

const ERROR = 'The database is overloaded';

export class Database {
  /** Decides the outcome and the duration of each read and write. */
  treat: () => Treatment = () => ({ fate: 'answered', takes: 10, isLate: true });
  private readonly t: Grading;
  private readonly logs = new Map<string, Log>();
  /** The commits of each key, in the order in which they take effect. */
  private readonly commits = new Map<string, readonly Commit[]>();

  constructor(t: Grading, rows: Readonly<Record<string, string>> = {}) {
    this.t = t;
    for (const [key, value] of Object.entries(rows)) this.commits.set(key, [{ at: -Infinity, value }]);
  }

  open(): LearnerObject {
    const { t } = this;
    const read = (key: string) => this.read(key);
    const write = (key: string, value: string) => this.write(key, value);
    const lane = { service: 'Database' };
    return t.learner.create('Cache', t.callback(read, lane), t.callback(write, lane));
  }

  /** Cites a key's last read and its last write. */
  citeKey(key: string): Evidence[] {
    const { reads, writes } = this.logOf(key);
    return [...citeRead(reads.at(-1)), ...citeWrite(writes.at(-1))];
  }

  logOf(key: string): Log {
    const log = this.logs.get(key) ?? { reads: [], writes: [] };
    this.logs.set(key, log);
    return log;
  }

  get hasFailed(): boolean {
    return this.spans.some(({ fate }) => fate !== 'answered');
  }

  /** When the next read or write ends; infinity if the database is idle. */
  get nextEnd(): number {
    return Math.min(...this.spans.map(({ to }) => to).filter((end) => end > this.t.now));
  }

  /** The key's current value in the database. */
  valueOf(key: string): string | null {
    return this.commitsOf(key).findLast(({ at }) => at <= this.t.now)!.value;
  }

  /** Whether this value replaced the other, or is the same. */
  isAsNew(key: string, value: unknown, other: string | null): boolean {
    const commits = this.commitsOf(key);
    const findCommitIndex = (sought: unknown) => commits.findIndex((commit) => commit.value === sought);
    return findCommitIndex(value) >= findCommitIndex(other);
  }

  /** Whether the database has reported a write of this value as done. */
  hasConfirmed(key: string, value: string): boolean {
    return this.logOf(key).writes.some(
      (write) => write.value === value && write.fate === 'answered' && write.to <= this.t.now,
    );
  }

  /** Whether a read of the key has failed since `moment`. */
  hasFailedSince(key: string, moment: number): boolean {
    return this.logOf(key).reads.some(({ to, fate }) => fate !== 'answered' && to >= moment);
  }

  private get spans(): readonly Span[] {
    return [...this.logs.values()].flatMap(({ reads, writes }) => [...reads, ...writes]);
  }

  private read(key: string): Ref {
    const { t } = this;
    const { fate, takes } = this.treat();
    const log = this.logOf(key);
    const last = log.reads.at(-1);
    const event = findLast(t, 'request');
    if (last && !this.isNecessary(key, last)) {
      const others = [...this.logs.values()].filter((other) => other !== log);
      const state = last.to > t.now ? 'is still in flight' : `returned ${t.now - last.to} ms ago`;
      const older = log.reads.slice(0, -1).findLast(({ to }) => to > last.from && to <= t.now);
      t.expect.fail(
        `The cache read "${key}" from the database again, although its last read ${state} and the key hasn’t been written since.`,
        {
          hint: hintForNeedlessRead(log, others, t.now),
          evidence: [
            ...citeRead(older),
            // This write made the older read stale.
            ...citeWrite(older && log.writes.findLast(({ to }) => to >= older.from && to <= last.from)),
            ...citeWrite(others.flatMap(({ writes }) => writes).findLast(({ to }) => to >= last.from && to <= t.now)),
            ...citeRead(last, 'end'),
            cite.failure(event, 'read the key again'),
          ],
        },
      );
    }
    log.reads.push({ event, from: t.now, to: t.now + takes, fate, value: this.valueOf(key) });
    return fate === 'answered' ? t.after(takes, this.valueOf(key)) : t.failAfter(takes, ERROR);
  }

  private isNecessary(key: string, last: Span): boolean {
    if (last.fate !== 'answered' && last.to <= this.t.now) return true;
    // A read in flight can serve every caller, unless a write has begun or ended since the read began.
    const isReading = last.to > this.t.now;
    return this.logOf(key).writes.some(
      ({ from, to }) => to >= last.from && (!isReading || from >= last.from || to <= this.t.now),
    );
  }

  private write(key: string, value: string): Ref {
    const { t } = this;
    const { fate, takes, isLate } = this.treat();
    this.logOf(key).writes.push({ event: findLast(t, 'request'), from: t.now, to: t.now + takes, fate, value });
    if (fate !== 'failed') {
      const at = isLate ? t.now + takes : t.now;
      const commits = this.commitsOf(key);
      const earlier = commits.filter((commit) => commit.at <= at);
      this.commits.set(key, [...earlier, { at, value }, ...commits.slice(earlier.length)]);
    }
    return fate === 'answered' ? t.after(takes) : t.failAfter(takes, ERROR);
  }

  private commitsOf(key: string): readonly Commit[] {
    return this.commits.get(key) ?? [{ at: -Infinity, value: null }];
  }
}
