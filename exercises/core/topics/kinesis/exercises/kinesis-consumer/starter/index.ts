/** A worker that reads a Kinesis stream together with others. */
import { sleep } from 'dsim';

export class Worker {
  private readonly name: string;
  private readonly kinesis: Kinesis;
  private readonly leases: LeaseTable;
  private readonly application: Application;

  constructor(name: string, send: Send) {
    this.name = name;
    this.kinesis = new Kinesis(send);
    this.leases = new LeaseTable(send);
    this.application = new Application(send);
  }

  /** Reads records for as long as the worker lives. */
  async run(): Promise<void> {
    // This works for a single worker that never stops, with shards that never change.
    const { Shards } = await this.kinesis.listShards();
    const iterators: string[] = [];
    for (const { ShardId } of Shards)
      iterators.push(
        (await this.kinesis.getShardIterator({ ShardId, ShardIteratorType: 'TRIM_HORIZON' })).ShardIterator,
      );
    for (;;) {
      for (const [place, ShardIterator] of iterators.entries()) {
        const { Records, NextShardIterator } = await this.kinesis.getRecords({ ShardIterator });
        for (const record of Records) await this.application.handle(record);
        iterators[place] = NextShardIterator ?? ShardIterator;
      }
      await sleep(500);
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
