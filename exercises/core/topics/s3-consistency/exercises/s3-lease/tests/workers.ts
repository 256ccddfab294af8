/** Everybody who takes part in a case, and what they were told. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';
import type { Bucket, Plan } from './bucket.ts';

/** How finely somebody looks whether S3 has responded. */
const GLANCE = 5;
const MINUTE = 60_000;

export class Workers {
  readonly all: readonly LearnerObject[];
  /** The last lease with the highest token. */
  private last = { worker: 0, token: 0 };
  private readonly t: Grading;
  private readonly bucket: Bucket;

  constructor(t: Grading, bucket: Bucket, count: number) {
    this.t = t;
    this.bucket = bucket;
    this.all = Array.from({ length: count }, (_, worker) => bucket.worker(nameOf(worker)));
  }

  get highest(): number {
    return this.last.token;
  }

  /** @returns the token, or null; the case fails where it takes a minute */
  acquire(worker: number): number | null {
    return this.finish(this.startToAcquire(worker), 'acquire');
  }

  renew(worker: number): boolean {
    return this.finish(this.all[worker]!.start<boolean>('renew'), 'renew');
  }

  release(worker: number): void {
    this.finish(this.all[worker]!.start('release'), 'release');
  }

  plan(worker: number, plan: Plan): void {
    this.bucket.plan(nameOf(worker), plan);
  }

  /** S3 is busy for so many milliseconds. */
  refuse(of: 'requests' | 'writes', duration: number): void {
    this.bucket.outage = { of, until: this.t.now + duration };
  }

  isHeld(worker: number): boolean {
    return this.all[worker]!.call<boolean>('isHeld');
  }

  /** A resource that is protected by the lock refuses old tokens, so a later lease needs a higher one. */
  startToAcquire(worker: number): Call<number | null> {
    const before = this.last;
    const call = this.all[worker]!.start<number | null>('acquire');
    call.whenReturned((token) => {
      if (token === null) return;
      this.t.note(`At ${this.t.now} ms, ${nameOf(worker)} has the token ${token}.`);
      const cause = this.bucket.wasDeleted ? ' Deleting the object has lost the last token.' : '';
      if (typeof token !== 'number' || token < before.token || (token === before.token && worker !== before.worker))
        this.t.expect.fail(`Each lease has a higher token than all before it.${cause}`, {
          expected: `a token above ${before.token}, which ${nameOf(before.worker)} had`,
          actual: `${token} for ${nameOf(worker)}`,
          at: 'S3Lease.acquire',
        });
      if (token > this.last.token) this.last = { worker, token };
    });
    return call;
  }

  /** Lets time pass, and looks who believes that they hold the lock whenever S3 has responded to somebody. */
  advance(milliseconds: number): void {
    for (let passed = 0; passed < milliseconds; passed += GLANCE) {
      this.bucket.receive();
      this.t.advance(Math.min(GLANCE, milliseconds - passed));
      if (this.bucket.hasResponded()) this.expectOneHolder();
    }
  }

  finish<Value>(call: Call<Value>, method: string): Value {
    for (let waited = 0; call.state === 'pending' && waited < MINUTE; waited += GLANCE) this.advance(GLANCE);
    if (call.state === 'pending')
      this.t.expect.fail(`${method}() comes to an end.`, {
        expected: 'a result',
        actual: 'nothing after a minute',
        at: `S3Lease.${method}`,
      });
    return call.value;
  }

  expectOneHolder(): void {
    const writers = [...this.all.keys()].filter((worker) => this.bucket.hasWritten(nameOf(worker)));
    if (writers.length < 2) return;
    const holders = this.t.untold(() => writers.filter((worker) => this.isHeld(worker))).map(nameOf);
    if (holders.length > 1)
      this.t.expect.fail(`Two workers believe that they hold the lock. ${this.bucket.explainHolders(holders)}`, {
        expected: 'one holder at most',
        actual: `${holders.join(' and ')} after ${this.t.now} ms`,
        at: 'S3Lease.isHeld',
      });
  }
}

const nameOf = (worker: number): string => `worker-${worker + 1}`;
