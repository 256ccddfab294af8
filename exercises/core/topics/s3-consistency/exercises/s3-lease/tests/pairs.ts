/** Tests two disturbances at once, at the points where a worker waits for S3. */
import type { Call, Disturb, Events, Grading } from 'dsim/grading';
import { Bucket, LEASE } from './bucket.ts';
import { Workers } from './workers.ts';

const [HOLDER, RIVAL, LAST] = [0, 1, 2];

export function disturbInPairs(t: Grading): void {
  t.pairs({ runs: 1_000, run: (t, disturb) => new Job(t, disturb).finish() });
  t.pairs({ runs: 500, run: (t, disturb) => new Job(t, disturb).stall() });
}

/** A worker gets the lock and renews its lease, while a rival may ask for it at any moment. */
class Job {
  private readonly t: Grading;
  private readonly disturb: Disturb;
  private readonly bucket: Bucket;
  private readonly workers: Workers;
  private readonly rivals: Call<number | null>[] = [];

  constructor(t: Grading, disturb: Disturb) {
    this.t = t;
    this.disturb = disturb;
    this.bucket = new Bucket(t);
    this.bucket.fateOf = () => disturb.pick('lost', 'unanswered', 'busy', 'conflict', 'late') ?? 'answered';
    this.workers = new Workers(t, this.bucket, 3);
  }

  /** The job ends, perhaps during the renewal. */
  finish(): void {
    const { workers } = this;
    let release: Call | undefined;
    const end = (): Call => (release ??= workers.start(HOLDER, 'release'));
    this.hold(LEASE / 4, { end }, () => release !== undefined);
    this.wait(end());
    this.calmDown();
    workers.expectNotHeld(HOLDER);
    const token = workers.acquire(LAST);
    if (this.rivals.every(({ value }) => value === null)) workers.expectToken(LAST, token);
    workers.expectOneHolder();
  }

  /** The holder renews when little time is left. Then it stalls, and a rival keeps asking. */
  stall(): void {
    const { t, workers } = this;
    this.hold(LEASE - 250, {}, () => false);
    this.calmDown();
    const deadline = t.now + 2 * LEASE;
    while (t.untold(() => workers.acquire(LAST)) === null) {
      if (t.now >= deadline) workers.expectToken(LAST, null);
      t.advance(LEASE / 20);
    }
    t.note('worker-3 has kept asking, and gets the lock.');
  }

  /** @param work how long the holder works before it renews */
  private hold(work: number, events: Events, isReleased: () => boolean): void {
    const { t, workers } = this;
    const acquisition = workers.startToAcquire(HOLDER);
    this.wait(acquisition);
    if (acquisition.value === null) {
      if (this.rivals.length === 0) workers.expectToken(HOLDER, null);
      return;
    }
    workers.advance(work);
    const renewal = workers.start(HOLDER, 'renew');
    this.wait(renewal, events);
    // The lease began after time 0, so it isn't over yet.
    if (t.now < 0.8 * LEASE && !isReleased()) workers.expectRenewed(HOLDER, renewal.value);
  }

  private wait(call: Call, events: Events = {}): void {
    const { workers, rivals } = this;
    const rival = (): void => {
      if (rivals.at(-1)?.state !== 'pending') rivals.push(workers.startToAcquire(RIVAL));
    };
    this.disturb.advance(5 * LEASE, { rival, ...events }, () => {
      workers.expectOneHolder();
      return call.state !== 'pending';
    });
    workers.finish(call);
  }

  private calmDown(): void {
    this.bucket.fateOf = () => 'answered';
    for (const call of this.rivals) this.workers.finish(call);
  }
}
