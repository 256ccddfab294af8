/** The workers that take part in a case, and the results of their calls. */
import type { Call, Evidence, Grading, LearnerObject } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { explainNotHeld, explainOverwritten, explainTwoHolders, explainUnfounded } from './beliefs.ts';
import type { Bucket, Plan } from './bucket.ts';
import {
  explainGivenUp,
  explainLowToken,
  explainNotRenewed,
  explainRefused,
  explainStuck,
  type Cause,
  type Run,
} from './diagnosis.ts';
import { citeBelief, citeOperation, citeRequests } from './evidence.ts';
import type { Method, Operation } from './log.ts';

/** How often the tests check whether S3 has responded, in milliseconds. */
const GLANCE = 5;
const MINUTE = 60_000;
/** A rival may leave this margin for clock skew after a lease has ended. */
export const SKEW = 100;

interface Grant {
  readonly worker: number;
  readonly token: number;
  readonly call?: Call | undefined;
}

export class Workers {
  private readonly all: readonly LearnerObject[];
  /** The last lease with the highest token. */
  private last: Grant = { worker: 0, token: -Infinity };
  /** Each worker's latest call of isHeld(). */
  private readonly beliefs = new Map<string, Call>();
  private readonly t: Grading;
  private readonly bucket: Bucket;

  /** @param durations the durations of the first workers, in place of the bucket's */
  constructor(t: Grading, bucket: Bucket, count: number, durations: readonly number[] = []) {
    this.t = t;
    this.bucket = bucket;
    this.all = Array.from({ length: count }, (_, worker) => bucket.worker(nameOf(worker), durations[worker]));
  }

  start<Value>(worker: number, method: Method): Call<Value> {
    const { log } = this.bucket;
    const operation: Operation = { owner: nameOf(worker), method, at: this.t.now, from: log.requests.length };
    log.operations.push(operation);
    const call = this.all[worker]!.start<Value>(method);
    operation.call = call;
    return call;
  }

  startToAcquire(worker: number): Call<number | null> {
    const before = this.last;
    const call = this.start<number | null>(worker, 'acquire');
    const { stored } = this.bucket.log;
    const [from, writeIndex] = [this.t.now, stored.length];
    const found = stored.at(-1);
    const isReleased = found?.during.some(({ method, call }) => method === 'release' && call?.state === 'returned');
    const isRunning = found && !isReleased && from < found.sentAt + found.duration + SKEW;
    call.whenReturned((token) => {
      this.record(worker, token, before);
      // Without a running lease, the old token has ended, and only a rival's write is a reason to refuse.
      if (!isRunning && token === before.token) this.failToken(worker, token, before);
      const leases = stored.slice(isRunning ? writeIndex - 1 : writeIndex);
      if (leases.every(({ owner }) => owner === nameOf(worker))) this.expectToken(worker, token);
    });
    return call;
  }

  acquire(worker: number): number | null {
    return this.acquireTogether([worker])[0] ?? null;
  }

  /** @returns the token of each worker, or null */
  acquireTogether(workers: readonly number[]): readonly (number | null)[] {
    const before = this.last;
    const tokens = workers
      .map((worker) => this.start<number | null>(worker, 'acquire'))
      .map((call) => this.finish(call));
    for (const [index, token] of tokens.entries()) this.record(workers[index]!, token, before);
    return tokens;
  }

  renew(worker: number): boolean {
    return this.finish(this.start<boolean>(worker, 'renew'));
  }

  release(worker: number): void {
    const call = this.start(worker, 'release');
    this.expectNotHeld(worker);
    this.finish(call);
    this.expectNotHeld(worker);
  }

  plan(worker: number, plan: Plan): void {
    this.bucket.plan(nameOf(worker), plan);
  }

  /** Makes S3 answer that it is busy for `duration` milliseconds. */
  refuse(of: 'requests' | 'writes', duration: number): void {
    this.bucket.outage = { of, until: this.t.now + duration };
  }

  isHeld(worker: number): boolean {
    const call = this.t.untold(() => this.all[worker]!.attempt<boolean>('isHeld'));
    this.beliefs.set(nameOf(worker), call);
    return call.value;
  }

  /** Lets time pass. After each response from S3, checks which workers believe that they hold the lock. */
  advance(milliseconds: number): void {
    for (let passed = 0; passed < milliseconds; passed += GLANCE) {
      this.bucket.receive();
      this.t.advance(Math.min(GLANCE, milliseconds - passed));
      if (this.bucket.hasResponded()) this.expectOneHolder();
    }
  }

  finish<Value>(call: Call<Value>): Value {
    for (let waited = 0; call.state === 'pending' && waited < MINUTE; waited += GLANCE) this.advance(GLANCE);
    const { log } = this.bucket;
    const operation = log.operations.findLast((each) => each.call === call)!;
    const subject = `${operation.method}() of ${operation.owner}`;
    if (call.state === 'pending')
      this.fail(
        `${subject} hasn’t returned after a minute.`,
        explainStuck(this.run, operation),
        citeOperation(log, operation, 'never returned'),
      );
    // Any other error is the learner's own, and reading the value reports it with its line.
    const cause = call.error && log.requestsOf(operation).at(-1)?.error && explainGivenUp(this.run, operation);
    if (cause)
      this.fail(
        `${subject} ends with an error: “${call.error.message}”`,
        cause,
        citeOperation(log, operation, 'passed the error on'),
      );
    return call.value;
  }

  /** Checks that the worker gets the free lock, with a new token. */
  expectAcquired(worker: number): void {
    const before = this.last;
    const token = this.acquire(worker);
    this.expectToken(worker, token);
    if (token === before.token) this.failToken(worker, token, before);
    this.expectHeld(worker);
    if (explainUnfounded(this.run, nameOf(worker))) this.expectNotHeld(worker);
  }

  expectToken(worker: number, token: unknown): void {
    if (typeof token !== 'number')
      this.fail(
        `${nameOf(worker)} gets no token, though no other worker should have the lock.`,
        explainRefused(this.run, nameOf(worker)),
        this.citeLast(worker, 'acquire', 'got no token'),
      );
  }

  /** Checks that the worker is refused, because another worker has the lock. */
  expectRefused(worker: number): void {
    const { stored } = this.bucket.log;
    const [writeIndex, from] = [stored.length, this.t.now];
    const token = this.acquire(worker);
    if (token === null) return this.expectNotHeld(worker);
    const mistake = `${nameOf(worker)} gets a token, though another worker had the lock when it asked.`;
    const evidence = this.citeLast(worker, 'acquire', 'got a token');
    const [lease, write] = [stored[writeIndex - 1], stored[writeIndex]];
    if (!lease || !write)
      this.fail(
        mistake,
        { observed: 'It has stored no lease.', hint: 'Does acquire() check whose lease it has found?' },
        evidence,
      );
    this.fail(
      mistake,
      write.sentAt - from > 400 ? explainWaiting(write.sentAt - from) : explainOverwritten(this.run, lease, write),
      evidence,
    );
  }

  /** Checks that when workers ask at the same moment, one gets the lock, and the others don't wait for it. */
  expectOneWinner(): void {
    const from = this.t.now;
    const tokens = this.acquireTogether([...this.all.keys()]);
    const winners = [...tokens.keys()].filter((worker) => tokens[worker] !== null);
    if (winners.length === 0) this.expectToken(0, null);
    if (winners.length === 1) return;
    const took = this.t.now - from;
    this.fail(
      `${tokens.length} workers ask at the same moment, and ${winners.length} get a token.`,
      took > this.bucket.duration
        ? explainWaiting(took)
        : {
            observed: 'Only one can hold the lease.',
            hint: 'acquire() may return a token only once S3 has stored this worker’s own conditional write.',
          },
      winners.slice(0, 2).flatMap((worker) => this.citeLast(worker, 'acquire', 'got a token')),
    );
  }

  expectRenewed(worker: number, result: unknown): void {
    if (result !== true)
      this.fail(
        `renew() of ${nameOf(worker)} says that the lock is lost, though its lease is still running.`,
        explainNotRenewed(this.run, nameOf(worker)),
        this.citeLast(worker, 'renew', 'reported the lock as lost'),
      );
  }

  /** @param reason why there is nothing to renew */
  expectNotRenewed(worker: number, result: unknown, reason: string): void {
    this.t.expect.equal(
      result,
      false,
      `renew() of ${nameOf(worker)} doesn’t report the lock as lost, though ${reason}.`,
      {
        evidence: () => this.citeLast(worker, 'renew', 'reported a renewal'),
        hint: 'Does renew() report success only for a lease that is its own, that it hasn’t released, and whose new expiry time S3 has stored?',
      },
    );
    this.expectNotHeld(worker);
  }

  expectHeld(worker: number): void {
    if (this.isHeld(worker) !== true)
      this.fail(
        `${nameOf(worker)} doesn’t hold the lock according to isHeld(), although its lease should still be running.`,
        explainNotHeld(this.run, nameOf(worker)),
        this.citeBelief(nameOf(worker)),
      );
  }

  expectNotHeld(worker: number): void {
    const answer = this.isHeld(worker);
    const cause = answer === true && explainUnfounded(this.run, nameOf(worker));
    const mistake = `${nameOf(worker)} acts as the holder without a lease, according to isHeld().`;
    if (cause) this.fail(mistake, cause, this.citeBelief(nameOf(worker)));
    this.t.expect.equal(answer, false, `isHeld() of ${nameOf(worker)} doesn’t report that the worker has no lease.`, {
      hint: '',
      evidence: () => this.citeBelief(nameOf(worker)),
    });
  }

  expectOneHolder(): void {
    const writers = [...this.all.keys()].filter((worker) => this.bucket.hasWritten(nameOf(worker)));
    if (writers.length < 2) return;
    const holders = writers.filter((worker) => this.isHeld(worker)).map(nameOf);
    if (holders.length > 1)
      this.fail(
        `Both ${holders[0]} and ${holders[1]} hold the lock according to isHeld().`,
        explainTwoHolders(this.run, holders.slice(0, 2)),
        holders.slice(0, 2).flatMap((holder) => this.citeBelief(holder)),
      );
    const cause = holders[0] && explainUnfounded(this.run, holders[0]);
    if (cause)
      this.fail(
        `${holders[0]} acts as the holder without a lease, according to isHeld().`,
        cause,
        this.citeBelief(holders[0]!),
      );
  }

  /** Cites the worker's latest call of a method. */
  citeLast(worker: number, method: Method, remark: string): readonly Evidence[] {
    const { log } = this.bucket;
    return citeOperation(log, log.last(nameOf(worker), method)!, remark);
  }

  private citeBelief(worker: string): readonly Evidence[] {
    return citeBelief(this.bucket.log, worker, this.beliefs.get(worker)!);
  }

  private get run(): Run {
    return { log: this.bucket.log, now: this.t.now };
  }

  /** A resource that is protected by the lock refuses old tokens, so a later lease needs a higher one. */
  private record(worker: number, token: number | null, before: Grant): void {
    if (token === null) return;
    this.t.expect.ok(typeof token === 'number', 'acquire() returned a token that isn’t a number.', {
      actual: token,
      evidence: () => this.citeLast(worker, 'acquire', 'not a number'),
      hint: '',
    });

    if (token < before.token || (token === before.token && worker !== before.worker))
      this.failToken(worker, token, before);
    if (token > this.last.token)
      this.last = { worker, token, call: this.bucket.log.last(nameOf(worker), 'acquire')?.call };
  }

  private failToken(worker: number, token: number, before: Grant): never {
    this.fail(
      `${nameOf(worker)} gets the fencing token ${token}, but an earlier lease already had ${before.token}.`,
      explainLowToken(this.run, nameOf(worker)),
      [
        cite.context(before.call?.event?.end, `got the token ${before.token}`),
        ...this.citeLast(worker, 'acquire', `got the token ${token}`),
      ],
    );
  }

  private fail(mistake: string, { observed, hint, requests = [] }: Cause, evidence: readonly Evidence[]): never {
    return this.t.expect.fail(`${mistake} ${observed}`, {
      hint,
      evidence: [...citeRequests(this.bucket.log, requests), ...evidence],
    });
  }
}

function explainWaiting(milliseconds: number): Cause {
  return {
    observed: `acquire() kept trying for ${Math.round(milliseconds)} ms.`,
    hint: 'Does acquire() wait for the other worker’s lease to end? It has to return as soon as it has read that lease.',
  };
}

const nameOf = (worker: number): string => `worker-${worker + 1}`;
