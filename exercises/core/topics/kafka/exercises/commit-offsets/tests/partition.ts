/** One partition around the learner's consumer. It plays the handler and the coordinator, and checks every call. */
import type { Call, Evidence, Grading, LearnerObject, Ref } from 'dsim/grading';
import { addNote, cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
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
import { citeCommit, citeRecord } from './evidence.ts';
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

export class Partition {
  private readonly t: Grading;
  private readonly options: Options;
  private readonly consumer: LearnerObject;
  private readonly progress: Progress;
  private revocation: Call | undefined;
  private isHandedOver = false;

  constructor(t: Grading, options: Options = {}) {
    this.t = t;
    this.options = options;
    this.progress = new Progress(t, options.first ?? 40);
    const handle = (record: LogRecord) => this.handle(record);
    const commit = (offset: number) => this.commit(offset);
    this.consumer = t.learner.create(
      'Consumer',
      t.callback(handle, { service: 'Handler', label: ({ offset }: LogRecord) => `handle(offset ${offset})` }),
      t.callback(commit, { service: 'Coordinator' }),
    );
  }

  /** Delivers one record for each letter or list item, which is its key. A hyphen leaves a gap. */
  deliver(keys: string | readonly string[]): void {
    if (this.isRevoked) return;
    const first = this.progress.end;
    const batch = Array.from(keys).flatMap((key, index) => (key === '-' ? [] : [{ offset: first + index, key }]));
    if (batch.length === 0) return;
    const records = batch.map((record): Work => ({ ...record, receivedAt: this.t.now, attempts: [] }));
    this.progress.records.push(...records);
    const call = this.consumer.start('receive', batch);
    for (const record of records) record.delivery = call.event;
    call.whenReturned(() => {});
  }

  revoke(): void {
    if (this.isRevoked) return;
    // What the consumer has already decided to start isn't held against it.
    this.t.advance(0);
    this.progress.revokedAt = this.t.now;
    this.revocation = this.consumer.start('revoke');
    this.revocation.whenReturned(() => this.handOver());
  }

  /** Checks that the first record of each key has started. */
  expectStarted(): void {
    const { progress } = this;
    const late = progress.records.find((record) => record.attempts.length === 0 && !progress.ahead(record));
    if (late) this.failDelayed(late);
  }

  /** Checks that every record is finished and committed, or that the partition is handed over. */
  expectSettled(): void {
    const { progress } = this;
    if (this.isHandedOver) return;
    const open = progress.firstUnfinished;
    if (this.isRevoked)
      this.fail(explainStuckRevoke(progress), [
        ...citeRecord(open),
        ...citeCommit(progress.commits.at(-1)),
        this.citeSilence('revoke() is still waiting.'),
      ]);
    if (open) this.failDelayed(open);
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
      [
        ...citeRecord(next),
        ...progress.commits.slice(-2).flatMap(citeCommit),
        ...(this.isHandedOver ? [] : [this.citeSilence('No further commit has begun.')]),
      ],
    );
  }

  private get isRevoked(): boolean {
    return this.progress.revokedAt !== undefined;
  }

  private handle(value: LogRecord): Ref {
    const { progress } = this;
    const offset = value?.offset;
    if (typeof offset !== 'number' || typeof value.key !== 'string')
      this.fail({ message: 'handle() got something that isn’t a record with an offset and a key.', hint: '' }, [
        this.citeRequest('passed this value'),
      ]);
    const failStart = (finding: Finding, earlier?: Work): never =>
      this.fail(finding, [...citeRecord(earlier), this.citeRequest(`started offset ${offset}`)]);
    const record = progress.records.find((each) => each.offset === offset);
    if (!record) return failStart({ message: `handle() got offset ${offset}, which was never received.`, hint: '' });
    if (this.isRevoked) failStart(explainWorkAfterRevoke(record), record);
    if (['running', 'finished'].includes(progress.stateOf(record))) failStart(explainRepeat(progress, record), record);
    const earlier = progress.records.find((each) => each.key === record.key && !progress.isFinished(each))!;
    if (earlier !== record) failStart(explainOvertaking(progress, record, earlier), earlier);
    if (this.t.now > this.deadlineOf(record)) this.failDelayed(record, true);
    const attempt = this.attemptOf(offset, this.options.handle?.(record) ?? 'succeeds', QUICK);
    record.attempts.push(attempt);
    return this.answer(attempt, 'the work failed');
  }

  private commit(offset: number): Ref {
    const { progress } = this;
    this.expectCommittable(offset);
    this.expectPromptCommit(offset);
    const attempt = this.attemptOf(offset, this.options.commit?.(offset) ?? 'succeeds', QUICK_COMMIT);
    progress.commits.push(attempt);
    const { stored } = progress;
    const back = stored.findIndex((each, index) => each.offset < (stored[index - 1] ?? each).offset);
    if (back > 0)
      this.fail(
        explainRegression(progress, stored[back - 1]!, stored[back]!),
        stored.slice(back - 1, back + 1).flatMap(citeCommit),
      );
    return this.answer(attempt, 'no answer');
  }

  private expectCommittable(offset: number): void {
    const { first, end, records, firstUnfinished: open } = this.progress;
    const called = `commit(${String(offset)}) was called`;
    const fail = (message: string, hint: string, record?: Work): never =>
      this.fail({ message, hint }, [...citeRecord(record), this.citeRequest(`sent offset ${String(offset)}`)]);
    if (this.isHandedOver)
      fail(
        `${called} after revoke() had returned. The partition belongs to another consumer by then.`,
        'Is a commit timer or a retry still pending when revoke() returns? Stop it, or wait for it.',
      );
    if (records.length === 0 && offset !== first)
      fail(`${called} before any record was received.`, 'Without a record, there is no progress, so skip the commit.');
    if (!Number.isInteger(offset))
      fail(
        `${called}, but an offset is a whole number.`,
        `Which offset do you commit when ${open ? 'no record is finished yet' : 'no unfinished record is left'}?`,
      );
    if (open && offset > open.offset) {
      const { message, hint } = explainEarlyCommit(this.progress, offset, open);
      fail(message, hint, open);
    }
    if (offset < first)
      fail(
        `${called}, but the previous consumer had already committed ${first}. The committed offset must never decrease.`,
        'Offsets don’t start at 0, and can exceed 32 bits. Take the position from the offsets that you receive, and commit nothing before there is progress.',
        records[0],
      );
    if (offset > end)
      fail(
        `${called}, but the last record has offset ${end - 1}.`,
        `Commit the last finished offset plus 1.${offset === end + 1 ? ' Is the 1 added twice?' : ''}`,
        records.at(-1),
      );
  }

  /** When the next attempt at a record is due. */
  private deadlineOf(record: Work): number {
    if (record.attempts.length > 0) return endOf(record) + A_SECOND;
    const ahead = this.progress.ahead(record);
    return Math.max(record.receivedAt, ahead ? endOf(ahead) : 0) + RIGHT_AWAY;
  }

  /** Checks that a commit begins within a second of having progress to commit and no earlier commit to wait for. */
  private expectPromptCommit(offset: number): void {
    const { progress } = this;
    const next = this.firstUncommitted(progress.stored.at(-1));
    if (!next) return;
    const last = progress.commits.at(-1);
    const waited = this.t.now - Math.max(endOf(next), last?.endsAt ?? 0);
    if (waited <= A_SECOND) return;
    const { message, hint } = explainMissingCommit(progress, next, offset);
    const isTimer = !last?.fails && !this.isRevoked && progress.records.every((each) => endOf(each) !== this.t.now);
    this.fail(
      {
        message: `Offset ${next.offset} was finished, and waited ${Math.round(waited)} ms for a commit, which is due within a second. ${message}`,
        hint: isTimer ? 'How long is the pause before a commit, and does new progress restart it?' : hint,
      },
      [...citeRecord(next), ...citeCommit(last), this.citeRequest(`sent ${Math.round(waited)} ms later`)],
    );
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
        citeRecord(running),
      );
    const commit = progress.commits.find(({ endsAt }) => endsAt > this.t.now);
    if (commit)
      this.fail(
        {
          message: `revoke() returned while commit(${commit.offset}) was still in flight.`,
          hint: 'After the running work has ended, wait until the last commit has succeeded, even if revoke() didn’t start that commit itself.',
        },
        citeCommit(commit),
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
    return {
      event: findLast(this.t, 'request'),
      offset,
      at: now,
      endsAt: now + duration,
      fails,
      takesEffect: fate !== 'fails',
    };
  }

  private answer({ at, endsAt, fails }: Attempt, error: string): Ref {
    return fails ? this.t.failAfter(endsAt - at, error) : this.t.after(endsAt - at);
  }

  /** @param isStarting whether the late attempt begins now */
  private failDelayed(record: Work, isStarting = false): never {
    const { progress } = this;
    const { offset, attempts } = record;
    const blocker = progress.ahead(record) ?? progress.records.find((each) => progress.stateOf(each) === 'running');
    return this.fail(explainDelay(progress, record, isStarting), [
      ...citeRecord(attempts.length === 0 ? blocker : undefined),
      ...citeRecord(record),
      isStarting
        ? this.citeRequest(`started offset ${offset} only now`)
        : this.citeSilence(`Offset ${offset} is still waiting.`),
    ]);
  }

  /** Cites the call of handle() or commit() that is being checked. */
  private citeRequest(remark: string): Evidence {
    return cite.failure(findLast(this.t, 'request'), remark);
  }

  private citeSilence(sentence: string): Evidence {
    return cite.failure(addNote(this.t, sentence), 'overdue');
  }

  /** Fails the case. A rebalance changes the rules, so it is part of any evidence. */
  private fail({ message, hint }: Finding, evidence: readonly Evidence[]): never {
    const revoke = this.isRevoked ? (this.revocation?.event ?? findLast(this.t, 'call', 'revoke')) : undefined;
    return this.t.expect.fail(message, {
      hint,
      evidence: [cite.context(revoke, 'the rebalance begins'), cite.context(revoke?.end, 'handed off'), ...evidence],
    });
  }
}
