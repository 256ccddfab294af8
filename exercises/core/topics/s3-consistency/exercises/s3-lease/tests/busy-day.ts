/** Workers acquire, renew and release, each while any other one waits, and while requests fail in every way. */
import type { Call, Grading, History } from 'dsim/grading';
import { Bucket, LEASE } from './bucket.ts';
import { Workers } from './workers.ts';

const WORKERS = [0, 1, 2];
/** A lease may end a little earlier for its holder. This much of it certainly lasts. */
const CERTAIN = LEASE / 2;

/** What a worker was last told. */
interface Job {
  /** The worker's latest call, and the renewal that may still be going on beside a release. */
  calls: readonly { readonly method: string; readonly call: Call }[];
  /** When the call began that last gave the worker the lease. */
  since: number;
  /** When the worker's last acquire() or renew() ended. */
  endedAt: number;
  /** Whether the worker has called release() since its last acquire(). */
  isReleasing: boolean;
  /** When the worker freed the lock, or infinity while it may hold the lock. */
  freedAt: number;
}

export function expectOneHolderOnABusyDay(t: Grading): void {
  t.histories({ runs: 150, steps: 20, run: (t, history) => new Day(t).run(history) });
}

class Day {
  private readonly t: Grading;
  private readonly bucket: Bucket;
  private readonly workers: Workers;
  private readonly jobs = WORKERS.map((): Job => ({
    calls: [],
    since: -Infinity,
    endedAt: 0,
    isReleasing: false,
    freedAt: -1,
  }));
  /** The worker that has got the lock last. */
  private latest = 0;

  constructor(t: Grading) {
    this.t = t;
    this.bucket = new Bucket(t);
    this.workers = new Workers(t, this.bucket, WORKERS.length);
  }

  run(history: History): void {
    const { t, bucket, workers } = this;
    const slowest = 10 + history.random.upTo(70);
    const count = history.random.between(2, WORKERS.length);
    bucket.latency = () => t.random.between(10, slowest);
    bucket.fateOf = () => history.pick('lost', 'unanswered', 'busy', 'conflict', 'slow', 'late') ?? 'answered';
    history.play({
      actions: {
        'acquire or renew': (random) => this.work(random.integer(count)),
        acquire: (random) => this.acquire(random.integer(count)),
        'the holder renews': () => this.renew(this.latest),
        'the holder releases': () => this.release(this.latest),
        release: (random) => this.release(random.integer(count)),
      },
      check: () => this.check(),
      pauses: [LEASE / 2, LEASE - 100, LEASE + 100],
      tick: 50,
    });
    for (const { call } of this.jobs.flatMap(({ calls }) => calls)) workers.finish(call);
    this.check();
    t.advance(LEASE + 100);
    workers.expectToken(0, workers.acquire(0));
  }

  private work(worker: number): Call | undefined {
    return this.workers.isHeld(worker) ? this.renew(worker) : this.acquire(worker);
  }

  private acquire(worker: number): Call | undefined {
    const { t, jobs } = this;
    if (this.isBusy(worker)) return undefined;
    const [job, from] = [jobs[worker]!, t.now];
    // A worker may get a lease that it has written earlier, which has less time left.
    const isNew = job.freedAt <= from || from > job.endedAt + LEASE;
    const call = this.workers.startToAcquire(worker);
    Object.assign(job, { calls: [{ method: 'acquire', call }], isReleasing: false, freedAt: Infinity });
    call.whenReturned((token) => {
      job.endedAt = t.now;
      if (token !== null) [this.latest, job.since] = [worker, isNew ? from : job.since];
      else if (jobs.every((other) => other === job || other.freedAt <= from)) this.workers.expectToken(worker, token);
    });
    return call;
  }

  private renew(worker: number): Call | undefined {
    const { t } = this;
    if (this.isBusy(worker)) return undefined;
    const [job, from] = [this.jobs[worker]!, t.now];
    const call = this.workers.start<boolean>(worker, 'renew');
    job.calls = [{ method: 'renew', call }];
    call.whenReturned((isRenewed) => {
      job.endedAt = t.now;
      if (job.isReleasing) return;
      if (isRenewed) job.since = from;
      else if (t.now < job.since + CERTAIN) this.workers.expectRenewed(worker, isRenewed);
    });
    return call;
  }

  /** A job can end during a renewal, but not during any other call. */
  private release(worker: number): Call | undefined {
    const job = this.jobs[worker]!;
    if (job.calls.some(({ method, call }) => method !== 'renew' && call.state === 'pending')) return undefined;
    const wasHeld = this.workers.isHeld(worker);
    const call = this.workers.start(worker, 'release');
    const renewal = job.calls.filter(({ call }) => call.state === 'pending');
    Object.assign(job, { calls: [...renewal, { method: 'release', call }], isReleasing: true, since: -Infinity });
    call.whenReturned(() => wasHeld && (job.freedAt = this.t.now));
    return call;
  }

  private check(): void {
    const { t, bucket } = this;
    bucket.receive();
    if (!bucket.hasResponded()) return;
    this.workers.expectOneHolder();
    for (const [worker, { isReleasing, since, calls }] of this.jobs.entries()) {
      if (isReleasing) this.workers.expectNotHeld(worker);
      else if (
        t.now < since + CERTAIN &&
        !calls.some(({ method, call }) => method === 'acquire' && call.state === 'pending')
      )
        this.workers.expectHeld(worker);
    }
  }

  private isBusy(worker: number): boolean {
    return this.jobs[worker]!.calls.some(({ call }) => call.state === 'pending');
  }
}
