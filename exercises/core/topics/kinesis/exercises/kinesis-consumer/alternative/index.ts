/** A worker that reads a Kinesis stream together with others. */
import { sleep } from 'dsim';

/** What the worker knows of a lease that it has. */
interface Holding {
  counter: number;
  checkpoint: string;
  iterator: string | undefined;
  renewedAt: number;
}

/** Has a loop for each shard, which keeps its iterator, and another one that looks for free leases. */
export class Worker {
  private readonly holdings = new Map<string, Holding>();
  private readonly watched = new Map<string, [counter: number, since: number]>();
  private readonly name: string;
  private readonly kinesis: Kinesis;
  private readonly leases: LeaseTable;
  private readonly application: Application;

  constructor(name: string, send: Send) {
    // A restarted worker is a new owner, so it waits until its old lease has expired.
    this.name = `${name}@${Date.now()}`;
    this.kinesis = new Kinesis(send);
    this.leases = new LeaseTable(send);
    this.application = new Application(send);
  }

  async run(): Promise<void> {
    while (true) {
      try {
        await this.lookForLeases();
      } catch (error) {
        if ((error as Error).name !== 'ProvisionedThroughputExceededException') throw error;
      }
      await sleep(1_000);
    }
  }

  private async lookForLeases(): Promise<void> {
    const [{ Shards }, table] = await Promise.all([this.kinesis.listShards(), this.leases.scan()]);
    const ended = new Set(table.filter((lease) => lease.checkpoint === 'SHARD_END').map((lease) => lease.leaseKey));
    for (const { ShardId, ParentShardId, AdjacentParentShardId } of Shards) {
      if (ended.has(ShardId) || this.holdings.has(ShardId)) continue;
      if ([ParentShardId, AdjacentParentShardId].some((parent) => parent && !ended.has(parent))) continue;
      const lease = table.find((each) => each.leaseKey === ShardId);
      if (lease && !this.hasStopped(lease)) continue;
      const counter = (lease?.leaseCounter ?? 0) + 1;
      const checkpoint = lease?.checkpoint ?? 'TRIM_HORIZON';
      try {
        await this.leases.put(
          { leaseKey: ShardId, leaseOwner: this.name, leaseCounter: counter, checkpoint },
          lease ? lease.leaseCounter : null,
        );
      } catch {
        continue;
      }
      const holding: Holding = { counter, checkpoint, iterator: undefined, renewedAt: Date.now() };
      this.holdings.set(ShardId, holding);
      void this.readAsLongAsOwned(ShardId, holding);
    }
  }

  private hasStopped({ leaseKey, leaseCounter }: Lease): boolean {
    const [counter, since] = this.watched.get(leaseKey) ?? [];
    if (counter !== leaseCounter || since === undefined) this.watched.set(leaseKey, [leaseCounter, Date.now()]);
    else return Date.now() - since >= 10_000;
    return false;
  }

  private async readAsLongAsOwned(shard: string, holding: Holding): Promise<void> {
    while (holding.checkpoint !== 'SHARD_END') {
      try {
        await this.readOnce(shard, holding);
      } catch (error) {
        const { name } = error as Error;
        if (name === 'ConditionalCheckFailedException') break;
        // Whatever was read since the last checkpoint is read again.
        holding.iterator = undefined;
      }
      await sleep(300);
    }
    this.holdings.delete(shard);
  }

  private async readOnce(ShardId: string, holding: Holding): Promise<void> {
    const { checkpoint } = holding;
    // Renew before reading, because the read may be throttled for longer than a lease lasts.
    if (Date.now() - holding.renewedAt > 2_000) await this.renew(ShardId, holding, checkpoint);
    holding.iterator ??= (
      await this.kinesis.getShardIterator(
        checkpoint === 'TRIM_HORIZON'
          ? { ShardId, ShardIteratorType: 'TRIM_HORIZON' }
          : { ShardId, ShardIteratorType: 'AFTER_SEQUENCE_NUMBER', StartingSequenceNumber: checkpoint },
      )
    ).ShardIterator;
    const { Records, NextShardIterator } = await this.kinesis.getRecords({ ShardIterator: holding.iterator });
    for (const record of Records) await this.application.handle(record);
    const next = NextShardIterator ? (Records.at(-1)?.SequenceNumber ?? checkpoint) : 'SHARD_END';
    if (next !== checkpoint) await this.renew(ShardId, holding, next);
    holding.iterator = NextShardIterator;
  }

  private async renew(leaseKey: string, holding: Holding, checkpoint: string): Promise<void> {
    const lease = { leaseKey, leaseOwner: this.name, leaseCounter: holding.counter + 1, checkpoint };
    await this.leases.put(lease, holding.counter);
    holding.counter++;
    holding.checkpoint = checkpoint;
    holding.renewedAt = Date.now();
  }
}

// Kinesis, the lease table and the application. Everything below is finished, and its errors have the names that they have in the AWS SDK.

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
  /** Where to go on: `TRIM_HORIZON` for the beginning, the sequence number of the last record that was handled, or `SHARD_END`. */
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
   * Up to ten records. An open shard always has a next iterator, also when there is nothing new. A closed one has none after its last record.
   * @throws ProvisionedThroughputExceededException after more than five calls a second for a shard; ExpiredIteratorException for an iterator that is five minutes old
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
   * Writes a lease, if its counter in the table is still the expected one; null expects that there is no such lease yet.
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
