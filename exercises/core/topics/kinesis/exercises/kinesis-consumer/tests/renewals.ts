/** Checks that a worker renews each of its leases within ten seconds, for as long as `put` works. */
import { LEASE_LASTS, type Lease, type Shard } from './model.ts';

/** A worker may wait this long before it repeats a throttled `put`. */
const RETRY_WITHIN = 5_000;
/** After this many throttled writes, a worker may have backed off for any length of time. */
const MANY = 3;

/** The time since the last write of a lease. */
interface Tenure {
  readonly worker: string;
  readonly endsAt: number;
  /** When its worker's writes were throttled. They may be for other leases, since a retry can hold up everything. */
  readonly throttledAt: number[];
}

export class Renewals {
  private readonly tenures = new Map<Shard, Tenure>();

  /** A worker may also give up a lease, by leaving it without an owner or by reading its shard to the end. */
  written(shard: Shard, worker: string, { leaseOwner, checkpoint }: Lease, now: number): void {
    if (leaseOwner.includes(worker) && checkpoint !== 'SHARD_END')
      this.tenures.set(shard, { worker, endsAt: now + LEASE_LASTS, throttledAt: [] });
    else this.tenures.delete(shard);
  }

  throttled(worker: string, now: number): void {
    for (const tenure of this.tenures.values()) if (tenure.worker === worker) tenure.throttledAt.push(now);
  }

  /** After a pause or a crash, a worker owes nothing until it writes a lease again. */
  excuse(worker: string): void {
    for (const [shard, tenure] of this.tenures) if (tenure.worker === worker) this.tenures.delete(shard);
  }

  /** Finds a shard whose lease has expired through its worker's fault. Call this before each request. */
  lapsed(now: number): Shard | undefined {
    for (const [shard, { endsAt, throttledAt }] of this.tenures) {
      if (now < endsAt) continue;
      this.tenures.delete(shard);
      if (throttledAt.length < MANY && throttledAt.every((at) => at < endsAt - RETRY_WITHIN)) return shard;
    }
    return undefined;
  }
}
