/** What the consumer has received, handled and committed so far. */
import type { Grading, RecordedEvent } from 'dsim/grading';

export interface LogRecord {
  readonly offset: number;
  readonly key: string;
}

/** One call of `handle` or `commit`. */
export interface Attempt {
  readonly event: RecordedEvent | undefined;
  readonly offset: number;
  readonly at: number;
  readonly endsAt: number;
  readonly fails: boolean;
  readonly takesEffect: boolean;
}

export interface Work extends LogRecord {
  readonly receivedAt: number;
  readonly attempts: Attempt[];
  /** The call of receive() that delivered the record. */
  delivery?: RecordedEvent | undefined;
}

export class Progress {
  /** The offset of the first record, which the previous consumer has committed. */
  readonly first: number;
  readonly records: Work[] = [];
  readonly commits: Attempt[] = [];
  revokedAt: number | undefined;
  private readonly t: Grading;

  constructor(t: Grading, first: number) {
    this.t = t;
    this.first = first;
  }

  get now(): number {
    return this.t.now;
  }

  /** The offset after the last record. */
  get end(): number {
    return (this.records.at(-1)?.offset ?? this.first - 1) + 1;
  }

  /** The commits in the order in which the coordinator stores them. */
  get stored(): readonly Attempt[] {
    return this.commits.filter(({ takesEffect }) => takesEffect).sort((one, other) => one.endsAt - other.endsAt);
  }

  get firstUnfinished(): Work | undefined {
    return this.records.find((record) => !this.isFinished(record));
  }

  /** The previous record with the same key. */
  ahead({ key, offset }: Work): Work | undefined {
    return this.records.findLast((each) => each.key === key && each.offset < offset);
  }

  isFinished(record: Work): boolean {
    return this.stateOf(record) === 'finished';
  }

  stateOf({ attempts }: Work): 'waiting' | 'running' | 'failed' | 'finished' {
    const last = attempts.at(-1);
    if (!last) return 'waiting';
    if (last.endsAt > this.now) return 'running';
    return last.fails ? 'failed' : 'finished';
  }
}

/** When the latest attempt at a record ends. */
export function endOf({ attempts }: Work): number {
  return attempts.at(-1)?.endsAt ?? Infinity;
}
