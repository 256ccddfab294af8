/** The stream and the workers' requests, as the checks and their explanations see them. */
import type { RecordedEvent } from 'dsim/grading';
export const LEASE_LASTS = 10_000;
export const PER_CALL = 10;
export const THROTTLED = 'ProvisionedThroughputExceededException';
export const CONFLICT = 'ConditionalCheckFailedException';
export const EXPIRED = 'ExpiredIteratorException';

export interface Shard {
  readonly id: string;
  readonly parents: readonly Shard[];
  readonly keys: readonly string[];
  readonly records: { readonly SequenceNumber: string; readonly PartitionKey: string; readonly Data: string }[];
  isClosed: boolean;
  /** The requests for the shard's records and its lease, oldest first. */
  readonly requests: Request[];
}

export interface Lease {
  readonly leaseKey: string;
  readonly leaseOwner: string;
  readonly leaseCounter: number;
  readonly checkpoint: string;
}

export class Refusal {
  readonly name: string;
  readonly message: string;

  constructor(name: string, why: string) {
    this.name = name;
    this.message = `${name}: ${why}`;
  }
}

/** What GetRecords has returned, as positions in the shard. */
export interface Page {
  readonly from: number;
  readonly to: number;
  readonly isEnd: boolean;
}

export interface Request {
  readonly event: RecordedEvent;
  readonly worker: string;
  readonly action: string;
  readonly at: number;
  /** How long after the request the answer arrives. */
  readonly takes: number;
  /** Whether the worker was paused while it waited for the answer. */
  readonly wasHeld: boolean;
  refusal?: Refusal;
  page?: Page;
  lease?: Lease;
  iteratorType?: string;
  /** The shards that ListShards has returned. */
  listed?: readonly Shard[];
}

export interface Run {
  readonly now: number;
  readonly requests: readonly Request[];
  /** The workers that aren't paused. */
  readonly awake: readonly string[];
  readonly crashedAt: number;
}

export interface Diagnosis {
  readonly message: string;
  readonly hint: string;
  /** The requests that the message names, if they may be about another shard. */
  readonly requests?: readonly Request[];
}

/** How many records of a shard a checkpoint covers. */
export function positionOf({ records }: Shard, checkpoint: string | undefined): number {
  if (checkpoint === 'SHARD_END') return records.length;
  return records.findIndex(({ SequenceNumber }) => SequenceNumber === checkpoint) + 1;
}

/** A checkpoint in words, such as "after ann-3". */
export function describeCheckpoint({ records }: Shard, checkpoint: string): string {
  const record = records.find(({ SequenceNumber }) => SequenceNumber === checkpoint);
  return record ? `after ${record.Data}` : checkpoint;
}

export function isWrite({ action, refusal }: Request): boolean {
  return action === 'PutItem' && !refusal;
}

export function checkpointOf(shard: Shard): string | undefined {
  return shard.requests.findLast(isWrite)?.lease?.checkpoint;
}

export function findLastRequest(
  source: Shard | Run,
  worker: string,
  ...actions: readonly string[]
): Request | undefined {
  return source.requests.findLast((each) => each.worker === worker && actions.includes(each.action));
}
