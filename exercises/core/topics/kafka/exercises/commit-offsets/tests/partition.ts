/** One partition around the learner's consumer. It plays the handler and the coordinator, and checks every call. */
import type { Grading, LearnerObject, Ref } from 'dsim/grading';
import {
  explainDelay,
  explainEarlyCommit,
  explainMissingCommit,
  explainOvertaking,
  explainRegression,
  explainRepeat,
  explainStuckRevoke,
  explainWorkAfterRevoke,
  type Finding,
} from './diagnosis.ts';
import { endOf, Progress, type Attempt, type LogRecord, type Work } from './progress.ts';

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

export const QUICK = 10;
const QUICK_COMMIT = 4;
const FAILS_AFTER = 30;
export const SLOW = 300;
/** Enough time for two retries and a commit, each after the second that the rules allow. */
export const PATIENCE = 5_000;

/** The time that the rules allow for a retry or a commit, plus a little for the steps of a loop. */
const A_SECOND = 1_050;
const RIGHT_AWAY = 100;
const RECEIVE = 'Consumer.receive';
const REVOKE = 'Consumer.revoke';

export class Partition {
  private readonly t: Grading;
  private readonly options: Options;
  private readonly consumer: LearnerObject;
  private readonly progress: Progress;
  private isHandedOver = false;

  constructor(t: Grading, options: Options = {}) {
    this.t = t;
    this.options = options;
    this.progress = new Progress(t, options.first ?? 40);
    const handle = (record: LogRecord) => this.handle(record);
    const commit = (offset: number) => this.commit(offset);
    this.consumer = t.learner.create('Consumer', t.callback(handle), t.callback(commit));
  }

  /** Delivers one record for each letter or list item, which is its key. A hyphen leaves a gap. */
  deliver(keys: string | readonly string[]): void {
    if (this.isRevoked) return;
    const first = this.progress.end;
    const batch = Array.from(keys).flatMap((key, index) => (key === '-' ? [] : [{ offset: first + index, key }]));
    if (batch.length === 0) return;
    this.progress.records.push(...batch.map((record) => ({ ...record, receivedAt: this.t.now, attempts: [] })));
    this.consumer.start('receive', batch).whenReturned(() => {});
  }

  revoke(): void {
    if (this.isRevoked) return;
    // What the consumer has already decided to start isn't held against it.
    this.t.advance(0);
    this.progress.revokedAt = this.t.now;
    this.consumer.start('revoke').whenReturned(() => this.handOver());
  }

  /** Checks that the first record of each key has started. */
  expectStarted(): void {
    const { progress } = this;
    const late = progress.records.find((record) => record.attempts.length === 0 && !progress.ahead(record));
    if (late) this.fail(explainDelay(progress, late));
  }

  /** Checks that every record is finished and committed, or that the partition is handed over. */
  expectSettled(): void {
    const { progress } = this;
    if (this.isHandedOver) return;
    if (this.isRevoked) this.fail(explainStuckRevoke(progress), REVOKE);
    const open = progress.firstUnfinished;
    if (open) this.fail(explainDelay(progress, open));
    this.expectCommitted();
  }

  /** Checks that the committed offset covers all records before the first unfinished one. */
  expectCommitted(): void {
    const { progress } = this;
    const next = this.firstUncommitted(progress.stored.findLast(({ endsAt }) => endsAt <= this.t.now));
    if (!next) return;
    const { message, hint } = explainMissingCommit(progress, next);
    const when = this.isHandedOver ? 'when revoke() returned' : 'seconds later';
    this.fail(
      {
        message: `Everything through offset ${next.offset} was finished, but the committed offset wasn’t past it ${when}. ${message}`,
        hint,
      },
      this.isHandedOver ? REVOKE : RECEIVE,
    );
  }

  private get isRevoked(): boolean {
    return this.progress.revokedAt !== undefined;
  }

  private handle(value: LogRecord): Ref {
    const { progress } = this;
    const { offset } = this.t.expect.shape<LogRecord>(
      value,
      { offset: 'number', key: 'string' },
      'handle() got something that isn’t a record with an offset and a key.',
    );
    const record = progress.records.find((each) => each.offset === offset);
    if (!record) this.fail({ message: `handle() got offset ${offset}, which was never received.`, hint: '' });
    if (this.isRevoked) this.fail(explainWorkAfterRevoke(record), REVOKE);
    if (['running', 'finished'].includes(progress.stateOf(record))) this.fail(explainRepeat(progress, record));
    const earlier = progress.records.find((each) => each.key === record.key && !progress.isFinished(each))!;
    if (earlier !== record) this.fail(explainOvertaking(progress, record, earlier));
    if (this.t.now > this.deadlineOf(record)) this.fail(explainDelay(progress, record));
    const attempt = this.attemptOf(offset, this.options.handle?.(record) ?? 'succeeds', QUICK);
    record.attempts.push(attempt);
    return this.answer(attempt, 'the work failed');
  }

  private commit(offset: number): Ref {
    const { progress } = this;
    this.expectCommittable(offset);
    this.expectPromptCommit();
    const attempt = this.attemptOf(offset, this.options.commit?.(offset) ?? 'succeeds', QUICK_COMMIT);
    progress.commits.push(attempt);
    const { stored } = progress;
    const back = stored.findIndex((each, index) => each.offset < (stored[index - 1] ?? each).offset);
    if (back > 0) this.fail(explainRegression(progress, stored[back - 1]!, stored[back]!));
    return this.answer(attempt, 'no answer');
  }

  private expectCommittable(offset: number): void {
    const { first, end, records, firstUnfinished: open } = this.progress;
    const called = `commit(${String(offset)}) was called`;
    if (this.isHandedOver)
      this.fail(
        {
          message: `${called} after revoke() had returned. The partition belongs to another consumer by then.`,
          hint: 'Is a commit timer or a retry still pending when revoke() returns? Stop it, or wait for it.',
        },
        REVOKE,
      );
    if (records.length === 0 && offset !== first)
      this.fail(
        {
          message: `${called} before any record was received.`,
          hint: 'Without a record, there is no progress, so skip the commit.',
        },
        this.isRevoked ? REVOKE : RECEIVE,
      );
    if (!Number.isInteger(offset))
      this.fail({
        message: `${called}, but an offset is a whole number.`,
        hint: `Which offset do you commit when ${open ? 'no record is finished yet' : 'no unfinished record is left'}?`,
      });
    if (open && offset > open.offset) this.fail(explainEarlyCommit(this.progress, offset, open));
    if (offset < first)
      this.fail({
        message: `${called}, but the previous consumer had already committed ${first}. The committed offset never goes back.`,
        hint: 'Offsets don’t start at 0, and can exceed 32 bits. Take the position from the offsets that you receive, and commit nothing before there is progress.',
      });
    if (offset > end)
      this.fail({
        message: `${called}, but the last record has offset ${end - 1}.`,
        hint: 'Commit the last finished offset plus 1. Is the 1 added twice?',
      });
  }

  /** When the next attempt at a record is due. */
  private deadlineOf(record: Work): number {
    if (record.attempts.length > 0) return endOf(record) + A_SECOND;
    const ahead = this.progress.ahead(record);
    return Math.max(record.receivedAt, ahead ? endOf(ahead) : 0) + RIGHT_AWAY;
  }

  /** Checks that a commit begins within a second of having progress to commit and no earlier commit to wait for. */
  private expectPromptCommit(): void {
    const { progress } = this;
    const next = this.firstUncommitted(progress.stored.at(-1));
    if (!next) return;
    const last = progress.commits.at(-1);
    const waited = this.t.now - Math.max(endOf(next), last?.endsAt ?? 0);
    if (waited <= A_SECOND) return;
    const { message, hint } = explainMissingCommit(progress, next);
    const isTimer = !last?.fails && !this.isRevoked && progress.records.every((each) => endOf(each) !== this.t.now);
    this.fail({
      message: `Offset ${next.offset} was finished, and waited ${Math.round(waited)} ms for a commit, which is due within a second. ${message}`,
      hint: isTimer ? 'How long is the pause before a commit, and does new progress restart it?' : hint,
    });
  }

  /** The first record that a commit doesn't cover, if it is finished. */
  private firstUncommitted(commit: Attempt | undefined): Work | undefined {
    const next = this.progress.records.find(({ offset }) => offset >= (commit?.offset ?? 0));
    return next && this.progress.isFinished(next) ? next : undefined;
  }

  private handOver(): void {
    const { progress } = this;
    this.isHandedOver = true;
    const running = progress.records.find((record) => progress.stateOf(record) === 'running');
    if (running)
      this.fail(
        {
          message: `revoke() returned while offset ${running.offset} was still being handled.`,
          hint: 'Wait for every running call of handle(), retries included, however long it takes. Then commit.',
        },
        REVOKE,
      );
    const commit = progress.commits.find(({ endsAt }) => endsAt > this.t.now);
    if (commit)
      this.fail(
        {
          message: `revoke() returned while commit(${commit.offset}) was still in flight.`,
          hint: 'After the running work has ended, wait until the last commit has succeeded, even if revoke() didn’t start that commit itself.',
        },
        REVOKE,
      );
    this.expectCommitted();
  }

  private attemptOf(offset: number, fate: Fate, usually: number): Attempt {
    const duration = {
      succeeds: usually,
      slow: this.options.slow ?? SLOW,
      fails: FAILS_AFTER,
      unanswered: FAILS_AFTER,
    }[fate];
    const { now } = this.t;
    const fails = fate === 'fails' || fate === 'unanswered';
    return { offset, at: now, endsAt: now + duration, fails, takesEffect: fate !== 'fails' };
  }

  private answer({ at, endsAt, fails }: Attempt, error: string): Ref {
    return fails ? this.t.failAfter(endsAt - at, error) : this.t.after(endsAt - at);
  }

  private fail({ message, hint }: Finding, at = RECEIVE): never {
    return this.t.expect.fail(message, { at, hint });
  }
}
