/** A worker that reads a Kinesis stream together with others. */
import { sleep } from 'dsim';

/** How many milliseconds a lease lasts unless it is renewed. */
const LEASE_LASTS = 10_000;

export class Worker {
  private readonly name: string;
  private readonly kinesis: Kinesis;
  private readonly leases: LeaseTable;
  private readonly application: Application;
  /** The counters of other workers' leases, and since when they haven't changed. */
  private readonly counters = new Map<string, { readonly counter: number; readonly since: number }>();
  private shards: readonly Shard[] = [];
  /** The lease table, as this worker has last scanned or written it. */
  private readonly table = new Map<string, Lease>();

  constructor(name: string, send: Send) {
    this.name = name;
    this.kinesis = new Kinesis(send);
    this.leases = new LeaseTable(send);
    this.application = new Application(send);
  }

  /** Reads records for as long as the worker lives. */
  async run(): Promise<void> {
    for (;;) {
      // If the refresh is throttled, the worker uses what it knows, so its leases are still renewed.
      await this.tolerate(() => this.refresh());
      await this.readShards();
      await sleep(500);
    }
  }

  private async refresh(): Promise<void> {
    this.shards = (await this.kinesis.listShards()).Shards;
    for (const lease of await this.leases.scan()) this.table.set(lease.leaseKey, lease);
  }

  private async readShards(): Promise<void> {
    const { shards, table } = this;
    const isDone = (shard: string | undefined): boolean =>
      shard === undefined ||
      !shards.some(({ ShardId }) => ShardId === shard) ||
      table.get(shard)?.checkpoint === 'SHARD_END';
    for (const shard of shards) {
      const lease = table.get(shard.ShardId);
      const isReady = !isDone(shard.ShardId) && isDone(shard.ParentShardId) && isDone(shard.AdjacentParentShardId);
      if (isReady && this.mayTake(lease)) await this.tolerate(() => this.readShard(shard, lease));
    }
  }

  /** One write takes a lease or renews it. If another worker was faster, it fails, and nothing is read. */
  private async readShard({ ShardId }: Shard, before: Lease | undefined): Promise<void> {
    const lease: Lease = {
      leaseKey: ShardId,
      leaseOwner: this.name,
      leaseCounter: (before?.leaseCounter ?? 0) + 1,
      checkpoint: before?.checkpoint ?? 'TRIM_HORIZON',
    };
    await this.write(lease, before?.leaseCounter ?? null);
    const { checkpoint } = lease;
    const { ShardIterator } = await this.kinesis.getShardIterator(
      checkpoint === 'TRIM_HORIZON'
        ? { ShardId, ShardIteratorType: checkpoint }
        : { ShardId, ShardIteratorType: 'AFTER_SEQUENCE_NUMBER', StartingSequenceNumber: checkpoint },
    );
    const { Records, NextShardIterator } = await this.kinesis.getRecords({ ShardIterator });
    for (const record of Records) await this.application.handle(record);
    const reached = NextShardIterator === undefined ? 'SHARD_END' : (Records.at(-1)?.SequenceNumber ?? checkpoint);
    if (reached !== checkpoint)
      await this.write({ ...lease, leaseCounter: lease.leaseCounter + 1, checkpoint: reached }, lease.leaseCounter);
  }

  private async write(lease: Lease, expectedCounter: number | null): Promise<void> {
    await this.leases.put(lease, expectedCounter);
    this.table.set(lease.leaseKey, lease);
  }

  /** Workers' clocks may differ, so what counts is how long we have seen no change. */
  private mayTake(lease: Lease | undefined): boolean {
    if (!lease || lease.leaseOwner === this.name) return true;
    const seen = this.counters.get(lease.leaseKey);
    if (seen?.counter === lease.leaseCounter) return Date.now() - seen.since > LEASE_LASTS;
    this.counters.set(lease.leaseKey, { counter: lease.leaseCounter, since: Date.now() });
    return false;
  }

  /** Ignores errors from AWS, because the next round retries with what is in the lease table by then. */
  private async tolerate(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (!(error as Error).name.endsWith('Exception')) throw error;
    }
  }
}

// Kinesis, the lease table and the application. Everything below is finished, and its errors have the names that they
// have in the AWS SDK.

export interface Shard {
  readonly ShardId: string;
  /** The shard that this one came from; a merged one came from two. */
  readonly ParentShardId?: string;
  readonly AdjacentParentShardId?: string;
}

export interface KinesisRecord {
  /** Grows within a shard. */
  readonly SequenceNumber: string;
  readonly PartitionKey: string;
  readonly Data: string;
}

export interface Lease {
  /** The id of the shard. */
  readonly leaseKey: string;
  /** The name of the worker that has it. */
  readonly leaseOwner: string;
  /** Has to grow with each write, so that others see that the worker is alive. */
  readonly leaseCounter: number;
  /**
   * Where to go on: `TRIM_HORIZON` for the beginning, the sequence number of the last record that was handled, or
   * `SHARD_END`.
   */
  readonly checkpoint: string;
}

/** Carries out a call. */
export type Send = (action: string, input?: unknown) => Promise<unknown>;

export class Kinesis {
  private readonly send: Send;

  constructor(send: Send) {
    this.send = send;
  }

  /** All shards whose records can still be read, closed ones included. It can be throttled, like every call. */
  listShards(): Promise<{ readonly Shards: readonly Shard[] }> {
    return call(this.send, 'ListShards');
  }

  /** @throws ProvisionedThroughputExceededException */
  getShardIterator(
    input:
      | { readonly ShardId: string; readonly ShardIteratorType: 'TRIM_HORIZON' }
      | {
          readonly ShardId: string;
          readonly ShardIteratorType: 'AFTER_SEQUENCE_NUMBER';
          readonly StartingSequenceNumber: string;
        },
  ): Promise<{ readonly ShardIterator: string }> {
    return call(this.send, 'GetShardIterator', input);
  }

  /**
   * Up to ten records. An open shard always has a next iterator, also when there is nothing new. A closed one has none
   * after its last record.
   * @throws ProvisionedThroughputExceededException after more than five calls a second for a shard;
   * ExpiredIteratorException for an iterator that is five minutes old
   */
  getRecords(input: {
    readonly ShardIterator: string;
  }): Promise<{ readonly Records: readonly KinesisRecord[]; readonly NextShardIterator?: string }> {
    return call(this.send, 'GetRecords', input);
  }
}

/** A table in DynamoDB that all workers share, with one lease for each shard. */
export class LeaseTable {
  private readonly send: Send;

  constructor(send: Send) {
    this.send = send;
  }

  /** All leases. It can be throttled, like every call. */
  scan(): Promise<readonly Lease[]> {
    return call(this.send, 'Scan');
  }

  /**
   * Writes a lease, if its counter in the table is still the expected one; null expects that there is no such lease
   * yet.
   * @throws ConditionalCheckFailedException if it isn't; ProvisionedThroughputExceededException
   */
  put(lease: Lease, expectedCounter: number | null): Promise<void> {
    return call(this.send, 'PutItem', { lease, expectedCounter });
  }
}

/** What the records are for. */
export class Application {
  private readonly send: Send;

  constructor(send: Send) {
    this.send = send;
  }

  /** Handles one record. It may be called again for the same one. */
  handle(record: KinesisRecord): Promise<void> {
    return call(this.send, 'handle', record);
  }
}

async function call<Result>(send: Send, action: string, input?: unknown): Promise<Result> {
  try {
    return (await send(action, input)) as Result;
  } catch (thrown) {
    const { message } = thrown as Error;
    const error = new Error(message);
    error.name = message.split(':', 1)[0]!;
    throw error;
  }
}
