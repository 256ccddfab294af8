/** One partition around the learner's consumer. It plays the handler and the coordinator, and checks every call. */
import type { Call, Grading, LearnerObject, Ref } from 'dsim/grading';

interface LogRecord {
  readonly offset: number;
  readonly key: string;
}

/** What becomes of a call. A commit that is `unanswered` fails, although the offset is stored. */
export type Fate = 'succeeds' | 'slow' | 'fails' | 'unanswered';

interface Options {
  /** The offset of the first record, which the previous consumer has committed. */
  readonly first?: number;
  /** How long a slow call takes. */
  readonly slow?: number;
  readonly handle?: (record: LogRecord) => Fate | undefined;
  readonly commit?: (offset: number) => Fate | undefined;
}

interface Attempt {
  readonly offset: number;
  readonly endsAt: number;
  readonly takesEffect: boolean;
}

export const QUICK = 10;
const QUICK_COMMIT = 4;
const FAILS_AFTER = 30;
export const SLOW = 300;
/** Long enough for two retries and a commit, each after the second that the rules allow. */
export const PATIENCE = 5_000;

/** What the rules allow for a retry or a commit, and a little more for the steps of a loop. */
const A_SECOND = 1_050;
const RIGHT_AWAY = 100;
const RECEIVE = 'Consumer.receive';
const REVOKE = 'Consumer.revoke';

export class Partition {
  private readonly t: Grading;
  private readonly options: Options;
  private readonly consumer: LearnerObject;
  private readonly records: LogRecord[] = [];
  private readonly receivedAt = new Map<number, number>();
  /** The latest attempt for each offset. */
  private readonly attempts = new Map<number, Attempt>();
  private readonly commits: Attempt[] = [];
  private revocation: Call | undefined;
  private isHandedOver = false;

  constructor(t: Grading, options: Options = {}) {
    this.t = t;
    this.options = options;
    const handle = (record: LogRecord) => this.handle(record);
    const commit = (offset: number) => this.commit(offset);
    this.consumer = t.learner.create('Consumer', t.callback(handle), t.callback(commit));
  }

  /** The offsets for which `handle` has been called. */
  get started(): readonly number[] {
    return [...this.attempts.keys()].sort((one, other) => one - other);
  }

  /** Delivers one record for each letter or list item, which is its key. A hyphen leaves a gap. */
  deliver(keys: string | readonly string[]): void {
    if (this.revocation) return;
    const first = this.end;
    const batch = Array.from(keys).flatMap((key, place) => (key === '-' ? [] : [{ offset: first + place, key }]));
    if (batch.length === 0) return;
    this.records.push(...batch);
    for (const { offset } of batch) this.receivedAt.set(offset, this.t.now);
    this.consumer.start('receive', batch).whenReturned(() => {});
  }

  revoke(): void {
    if (this.revocation) return;
    // What the consumer has already decided to start isn't held against it.
    this.t.advance(0);
    this.revocation = this.consumer.start('revoke');
    this.revocation.whenReturned(() => this.handOver());
  }

  /** Every record is finished and committed, or the partition is handed over. */
  expectSettled(): void {
    const { t, revocation } = this;
    if (revocation)
      return t.expect.ok(this.isHandedOver, 'revoke() returns once the running calls have ended.', { at: REVOKE });
    const open = this.firstUnfinished();
    if (open) this.fail(`Every record is handled in the end. The one at offset ${open.offset} is still unfinished.`);
    this.expectCommitted('Progress is committed, even if no more records come.');
  }

  /** The committed offset is past the records that are finished without a hole. */
  expectCommitted(rule: string, at = RECEIVE): void {
    const open = this.firstUnfinished();
    const last = this.records.findLast(({ offset }) => !open || offset < open.offset);
    const committed = this.stored().findLast(({ endsAt }) => endsAt <= this.t.now)?.offset;
    if (last && (committed ?? 0) <= last.offset)
      this.t.expect.fail(`${rule} Everything up to offset ${last.offset} is finished.`, {
        expected: last.offset + 1,
        actual: committed ?? 'nothing is committed',
        at,
      });
  }

  private handle(value: LogRecord): Ref {
    const record = this.t.expect.shape<LogRecord>(value, { offset: 'number', key: 'string' }, 'A record');
    const { offset, key } = record;
    if (this.revocation) this.fail(`After revoke() is called, no work starts. Offset ${offset} does.`, REVOKE);
    const before = this.attempts.get(offset);
    if (before && (before.takesEffect || before.endsAt > this.t.now))
      this.fail(`A record is only handled again after a failure. Offset ${offset} hasn't failed.`);
    const earlier = this.records.find((each) => each.key === key && !this.isFinished(each));
    if (earlier && earlier.offset < offset)
      this.fail(
        `Records with one key wait for each other. Offset ${offset} starts before ${earlier.offset} is finished.`,
        RECEIVE,
        'Keep a line for each key. You may forget a line only when its last record is finished.',
      );
    this.expectPromptStart(record, before);
    const fate = this.options.handle?.(record) ?? 'succeeds';
    const attempt = this.attemptOf(offset, fate, QUICK);
    this.attempts.set(offset, attempt);
    return this.answer(attempt, fate, 'the work failed');
  }

  private commit(offset: number): Ref {
    if (!Number.isInteger(offset)) this.fail(`An offset is a whole number, and ${String(offset)} isn't.`);
    if (this.isHandedOver) this.fail('After revoke() has returned, the consumer commits nothing.', REVOKE);
    const open = this.firstUnfinished();
    if (open && offset > open.offset)
      this.fail(
        `Only finished work is committed. If the consumer crashes after committing ${offset}, offset ${open.offset} is lost.`,
        RECEIVE,
        'Keep track of the unfinished offsets, including those that wait or have failed. The lowest one is as far as you may commit.',
      );
    if (offset < this.first)
      this.fail(
        `The committed offset never goes back. It was ${this.first} when this consumer began, and ${offset} is less.`,
      );
    if (offset > this.end)
      this.fail(`Only finished work is committed. Offset ${offset - 1} hasn't even been received.`);
    this.expectPromptCommit();
    const fate = this.options.commit?.(offset) ?? 'succeeds';
    const attempt = this.attemptOf(offset, fate, QUICK_COMMIT);
    this.commits.push(attempt);
    const stored = this.stored().map((each) => each.offset);
    const back = stored.findIndex((each, place) => each < (stored[place - 1] ?? each));
    if (back > 0)
      this.fail(
        `The committed offset never goes back. The commit of ${stored[back]} arrives after that of ${stored[back - 1]}.`,
        RECEIVE,
        'Two commits on their way can arrive in either order. What if there is only ever one?',
      );
    return this.answer(attempt, fate, 'no answer');
  }

  /** @param before the attempt that has failed, if this is a retry */
  private expectPromptStart({ offset, key }: LogRecord, before: Attempt | undefined): void {
    const { now } = this.t;
    if (before) {
      if (now - before.endsAt > A_SECOND)
        this.fail(
          `A record is tried again within a second. Offset ${offset} has waited for ${Math.round(now - before.endsAt)} ms.`,
          RECEIVE,
          'How long is your longest pause before a retry?',
        );
      return;
    }
    const ahead = this.records.findLast((each) => each.key === key && each.offset < offset);
    const ready = Math.max(this.receivedAt.get(offset) ?? now, ahead ? this.attempts.get(ahead.offset)!.endsAt : 0);
    if (now - ready > RIGHT_AWAY)
      this.fail(
        `A record only waits for earlier ones with its key. Offset ${offset} could have started ${Math.round(now - ready)} ms ago.`,
        RECEIVE,
        'What was this record waiting for? Records with other keys must not hold it up, however many there are.',
      );
  }

  /** The second counts from when there was something to commit, and no earlier commit to wait for. */
  private expectPromptCommit(): void {
    const last = this.commits.at(-1);
    const committed = this.stored().at(-1)?.offset ?? this.first;
    const next = this.records.find(({ offset }) => offset >= committed);
    if (!next || !this.isFinished(next)) return;
    const waited = this.t.now - Math.max(this.attempts.get(next.offset)!.endsAt, last?.endsAt ?? 0);
    if (waited > A_SECOND)
      this.fail(
        `Progress is committed within a second, also after a failed commit. Offset ${next.offset} has waited for ${Math.round(waited)} ms.`,
        RECEIVE,
        'Commit whenever the lowest unfinished offset moves, and again soon after a commit has failed.',
      );
  }

  private get first(): number {
    return this.options.first ?? 40;
  }

  /** The offset after the last record. */
  private get end(): number {
    return (this.records.at(-1)?.offset ?? this.first - 1) + 1;
  }

  private handOver(): void {
    this.isHandedOver = true;
    const isRunning = ({ endsAt }: Attempt) => endsAt > this.t.now;
    const running = [...this.attempts.values()].find(isRunning);
    if (running) this.fail(`revoke() waits for running work. Offset ${running.offset} is still being handled.`, REVOKE);
    if (this.commits.some(isRunning)) this.fail('revoke() waits for its commits. One is still on its way.', REVOKE);
    this.expectCommitted('revoke() commits the progress before it returns.', REVOKE);
  }

  /** The commits in the order in which the coordinator stores them. */
  private stored(): readonly Attempt[] {
    return this.commits.filter(({ takesEffect }) => takesEffect).sort((one, other) => one.endsAt - other.endsAt);
  }

  private firstUnfinished(): LogRecord | undefined {
    return this.records.find((record) => !this.isFinished(record));
  }

  private isFinished({ offset }: LogRecord): boolean {
    const attempt = this.attempts.get(offset);
    return attempt !== undefined && attempt.takesEffect && attempt.endsAt <= this.t.now;
  }

  private attemptOf(offset: number, fate: Fate, usually: number): Attempt {
    const duration = {
      succeeds: usually,
      slow: this.options.slow ?? SLOW,
      fails: FAILS_AFTER,
      unanswered: FAILS_AFTER,
    }[fate];
    return { offset, endsAt: this.t.now + duration, takesEffect: fate !== 'fails' };
  }

  private answer({ endsAt }: Attempt, fate: Fate, error: string): Ref {
    const { t } = this;
    return fate === 'fails' || fate === 'unanswered' ? t.failAfter(endsAt - t.now, error) : t.after(endsAt - t.now);
  }

  private fail(rule: string, at = RECEIVE, hint?: string): never {
    return this.t.expect.fail(rule, { at, ...(hint !== undefined && { hint }) });
  }
}
