/** One scheduler, or several with a table. It plays the jobs, and checks the rules whenever one starts or should have. */
import type { Deferred, Evidence, Grading, LearnerObject, RecordedEvent, Ref } from 'dsim/grading';
import {
  addNote,
  cite,
  findLast,
  type Explanation,
  type Found,
} from '../../../../../shared-tests/patterns/evidence.ts';
import { Table } from './table.ts';

const BACKOFF = [1_000, 2_000, 4_000];
const TAKEOVER = 30_000;
/** How often the rules are checked. */
const TICK = 100;
/** Clocks in whole milliseconds, or in seconds as floats, may be this much off. */
const ROUNDING = 2;

/** For each way of breaking a rule, the likely cause in this example. */
export type Hints = Partial<Record<'early' | 'late' | 'twice' | 'again' | 'crowded' | 'order' | 'canceled', string>>;

interface Behavior {
  /**
   * How long an attempt takes. With 0, a failing attempt throws at once. With `Infinity`, it runs until
   * `failDuringUpdate`.
   */
  readonly takes?: number;
  /** How many of the job's first attempts fail. */
  readonly fails?: number;
  /** The worker that gets the call. */
  readonly on?: number;
}

interface Job extends Required<Behavior> {
  readonly id: string;
  /** When the job's next attempt is due, or undefined if no attempt is left. */
  dueAt: number | undefined;
  failures: number;
  attempt?: { readonly worker: number; readonly endsAt: number } | undefined;
  /** Lets the test end an attempt that would otherwise run forever. */
  end?: Deferred;
  isCanceled?: boolean;
  /** Whether the job's worker has crashed. The job may then start at any time before its deadline. */
  isOrphan?: boolean;
  /** The events that a failure may cite. */
  scheduling?: Found;
  cancellation?: Found;
  lastRun?: { readonly worker: number; readonly request: RecordedEvent };
}

export class Cluster {
  private readonly workers: readonly LearnerObject[];
  private readonly table: Table;
  private readonly crashed = new Set<number>();
  private readonly slow = new Set<number>();
  private readonly jobs = new Map<string, Job>();
  private readonly hasTable: boolean;
  private readonly tolerance: number;
  private violation: Required<Explanation> | undefined;
  private lastCrash: Found;
  /** The time since which some worker has had a free slot. */
  private freeSince = 0;

  /** @param size the number of workers. A single worker has no table. */
  constructor(
    private readonly t: Grading,
    private readonly concurrency: number,
    size: number,
    private readonly hints: Hints,
  ) {
    this.table = new Table(t);
    this.hasTable = size > 1;
    this.tolerance = this.hasTable ? 2_000 : 500;
    this.workers = Array.from({ length: size }, (_, worker) => {
      const isAlive = (): boolean => !this.crashed.has(worker);
      const run = (id: string): Ref => (isAlive() ? this.start(id, worker) : t.deferred().promise);
      const scheduler = t.learner.create('Scheduler', t.callback(run, { service: 'Jobs' }), concurrency);
      if (this.hasTable) scheduler.named(this.nameOf(worker));
      const isSlow = (): boolean => this.slow.has(worker);
      if (this.hasTable) scheduler.call('useTable', this.table.connect(worker, isAlive, isSlow));
      return scheduler;
    });
  }

  schedule(id: string, delay: number, { takes = 10, fails = 0, on = 0 }: Behavior = {}): this {
    const dueAt = this.t.now + delay;
    this.jobs.set(id, { id, takes, fails, on, dueAt, failures: 0 });
    this.jobs.get(id)!.scheduling = this.call(on, 'schedule', id, delay);
    if (this.hasTable && delay > this.tolerance)
      this.t.expect.ok(this.table.has(id), 'schedule() has returned, but the table doesn’t have the job.', {
        hint: 'A job that is only in memory is lost when its worker crashes.',
        evidence: () => [
          this.table.citeLastWrite(id),
          cite.failure(findLast(this.t, 'return', 'schedule'), 'no row yet'),
        ],
      });
    return this;
  }

  cancel(id: string, on = 0): this {
    const cancellation = this.call(on, 'cancel', id);
    const job = this.jobs.get(id);
    if (job) Object.assign(job, { isCanceled: true, cancellation, dueAt: undefined });
    return this;
  }

  /** Lets time pass until a job runs. @returns its worker */
  untilRunning(id: string): number {
    const job = this.jobs.get(id)!;
    while (!job.attempt && job.dueAt !== undefined) this.wait(TICK);
    return job.attempt?.worker ?? 0;
  }

  crash(worker: number): this {
    this.crashed.add(worker);
    this.catchUp();
    this.lastCrash = addNote(this.t, `${this.nameOf(worker)} crashes.`);
    for (const job of this.jobs.values())
      if (job.attempt?.worker === worker)
        Object.assign(job, { attempt: undefined, isOrphan: true, dueAt: this.t.now + TAKEOVER - this.tolerance });
    return this;
  }

  /** From now on, this worker's updates take up to half a second. */
  slowDown(worker: number): this {
    this.slow.add(worker);
    return this;
  }

  /** Fails a job while an update of a slow worker is in flight, or after the longest lease if there is none. */
  failDuringUpdate(id: string): this {
    const job = this.jobs.get(id)!;
    for (let waited = 0; waited < TAKEOVER && !this.table.hasDelayed; waited += TICK) this.wait(TICK);
    job.attempt = { ...job.attempt!, endsAt: this.t.now };
    job.end!.reject('The job has failed.');
    this.check();
    return this;
  }

  wait(milliseconds: number): this {
    for (let left = milliseconds; left > 0; left -= TICK) {
      this.t.advance(Math.min(left, TICK));
      this.table.deliver();
      this.check();
    }
    return this;
  }

  private call(worker: number, method: string, ...values: readonly unknown[]): Found {
    const { t } = this;
    const call = this.workers[worker]!.start(method, ...values);
    for (let waited = 0; waited < TICK && call.state === 'pending'; waited += 5) this.wait(5);
    this.check();
    t.expect.ok(call.state !== 'pending', `${method}() hasn’t returned after ${TICK} ms.`, {
      hint: 'It must not wait for a job, or for a lock that is held while a job runs.',
      evidence: [cite.failure(call.event, 'still waiting')],
    });
    void call.value;
    return call.event;
  }

  private check(): void {
    this.catchUp();
    this.checkDeadlines();
    if (this.violation) this.t.expect.fail(this.violation.message, this.violation);
  }

  private start(id: string, worker: number): Ref {
    const { t } = this;
    this.catchUp();
    const request = t.events.at(-1)!;
    const job = this.jobs.get(id);
    if (!job) {
      this.breach('again', 'run() was called with an ID that was never scheduled.', [
        cite.failure(request, 'passed this ID'),
      ]);
      return t.after(1);
    }
    this.checkStart(job, worker, request);
    job.lastRun = { worker, request };
    Object.assign(job, { attempt: { worker, endsAt: t.now + job.takes }, dueAt: undefined, isOrphan: false });
    if (job.takes === Infinity) return (job.end = t.deferred()).promise;
    if (job.failures >= job.fails) return t.after(job.takes);
    return job.takes === 0 ? t.failAtOnce('The job has failed.') : t.failAfter(job.takes, 'The job has failed.');
  }

  private checkStart(job: Job, worker: number, run: Found): void {
    const { id, attempt, isCanceled, isOrphan, dueAt, failures, fails } = job;
    const breach = (kind: keyof Hints, message: string, remark: string, evidence = this.citePast(job)): void =>
      this.breach(kind, message, [...evidence, cite.failure(run, remark)]);
    if (attempt)
      return breach(
        'twice',
        `"${id}" was started while ${this.nameOf(attempt.worker)} was still running it.`,
        'starts it again',
        [...this.citePast(job), this.table.citeLastWrite(id, worker)],
      );
    if (isCanceled)
      return breach('canceled', `"${id}" was started after it had been canceled.`, 'starts it after the cancellation');
    if (dueAt === undefined)
      return breach(
        'again',
        `"${id}" was started again after ${fails > BACKOFF.length ? 'its fourth failure' : 'it had succeeded'}.`,
        'starts it again',
      );
    if (!isOrphan && this.t.now < dueAt - ROUNDING)
      return breach(
        'early',
        `${attemptOf(id, failures)} was started ${Math.round(dueAt - this.t.now)} ms early.`,
        `starts it before ${secondsOf(dueAt)}`,
      );
    if (this.loadOf(worker) >= this.concurrency) {
      const running = [...this.jobs.values()].filter((other) => other.attempt?.worker === worker);
      const evidence = running.flatMap((other) => [
        cite.context(other.lastRun?.request, 'still running'),
        cite.plain(other.cancellation),
      ]);
      return breach(
        'crowded',
        `"${id}" was started without a free slot. The concurrency is ${this.concurrency}.`,
        `starts job ${running.length + 1} on this worker`,
        evidence,
      );
    }
    // With more than one slot, jobs that start at the same moment may come in any order.
    if (this.hasTable || this.concurrency > 1) return;
    const earlier = [...this.jobs.values()].find((other) => other.dueAt !== undefined && other.dueAt < dueAt - TICK);
    if (earlier)
      breach(
        'order',
        `"${id}" was started before "${earlier.id}", which was due earlier.`,
        `starts it before "${earlier.id}"`,
        [job, earlier].flatMap((each) => this.citePast(each)),
      );
  }

  private checkDeadlines(): void {
    if (!this.hasFreeSlot) return;
    for (const job of this.jobs.values()) {
      const { id, dueAt, failures, isOrphan } = job;
      if (this.violation || dueAt === undefined) continue;
      if (this.t.now <= Math.max(dueAt, this.freeSince) + this.tolerance + ROUNDING) continue;
      // Another job may be what holds this one up.
      const others = [...this.jobs.values()].filter((other) => other !== job).slice(0, 2);
      this.breach(
        'late',
        isOrphan
          ? `30 seconds after its worker crashed, "${id}" hasn’t been started again.`
          : `${attemptOf(id, failures)} hasn’t been started, although a slot is free. It was due at ${secondsOf(dueAt)}.`,
        [
          ...others.map(({ lastRun, scheduling }) => cite.plain(lastRun?.request ?? scheduling)),
          ...this.citePast(job),
          cite.failure(addNote(this.t, `"${id}" is still waiting.`), 'overdue'),
        ],
      );
    }
  }

  /** Cites what has decided whether and when a job is due. */
  private citePast({
    id,
    scheduling,
    cancellation,
    lastRun,
    attempt,
    isOrphan,
    dueAt,
    failures,
  }: Job): readonly Evidence[] {
    const end = attempt || isOrphan ? undefined : lastRun?.request.end;
    const outcome = end?.error === undefined ? 'succeeds' : cancellation ? 'fails' : `failure ${failures}`;
    return [
      lastRun
        ? cite.context(end ?? lastRun.request, end ? outcome : attempt ? 'still running' : 'its last start')
        : cite.context(
            scheduling ?? findLast(this.t, 'call', 'schedule'),
            dueAt === undefined ? 'scheduled' : `due at ${secondsOf(dueAt)}`,
          ),
      cite.context(cancellation, 'canceled'),
      this.table.citeLastWrite(id, lastRun?.worker),
      cite.plain(this.lastCrash),
    ];
  }

  /** Ends the attempts whose time is over. */
  private catchUp(): void {
    const ended = [...this.jobs.values()].filter(({ attempt }) => attempt && attempt.endsAt <= this.t.now + 0.01);
    for (const job of ended.sort((one, other) => one.attempt!.endsAt - other.attempt!.endsAt)) {
      const { endsAt } = job.attempt!;
      const hasFailed = job.failures < job.fails;
      const backoff = hasFailed && !job.isCanceled ? BACKOFF[job.failures++] : undefined;
      this.freeSince = this.hasFreeSlot ? this.freeSince : endsAt;
      Object.assign(job, { attempt: undefined, dueAt: backoff === undefined ? undefined : endsAt + backoff });
    }
  }

  private get hasFreeSlot(): boolean {
    return this.workers.some((_, worker) => !this.crashed.has(worker) && this.loadOf(worker) < this.concurrency);
  }

  private loadOf(worker: number): number {
    return [...this.jobs.values()].filter(({ attempt }) => attempt?.worker === worker).length;
  }

  private breach(kind: keyof Hints, message: string, evidence: readonly Evidence[]): void {
    this.violation ??= { message, evidence, hint: this.hints[kind] ?? '' };
  }

  /** The name of a worker's lane in the picture of a failure. */
  private nameOf(worker: number): string {
    return this.hasTable ? `Worker ${worker + 1}` : 'the scheduler';
  }
}

function attemptOf(id: string, failures: number): string {
  return failures === 0 ? `"${id}"` : `Retry ${failures} of "${id}"`;
}

function secondsOf(milliseconds: number): string {
  return `${Math.round(milliseconds) / 1_000} s`;
}
