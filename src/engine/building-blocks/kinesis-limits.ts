/** Limits that Amazon documents for Kinesis. Their sources are in exercises/core/facts/aws.yaml. */
import { MINUTE, SECOND } from '../sim/time.ts';
import * as AWS from './aws-facts.ts';

/** The writes that one shard accepts per second (K1). */
export const WRITES = { records: AWS.K1.records, bytes: AWS.K1.writtenBytes } as const;

/** How many bytes a shard accepts at once after a quiet time (K4). */
export const BURST_BYTES = AWS.K4.burstBytes;

/**
 * The bytes that one shard delivers per second: to all polling consumers together, or to each one with enhanced fan-out
 * (K1, K3).
 */
export const READ_BYTES = AWS.K1.readBytes;

/** How long records are kept by default (K5). */
export const RETENTION = AWS.K5.hours * 60 * MINUTE;

/** The bytes per second above which a shard in on-demand mode is split within fifteen minutes (K6). */
export const ON_DEMAND_BYTES = AWS.K6.bytes;

/** How many times UpdateShardCount can be used within any 24 hours (K10). */
export const UPDATES = { most: AWS.K10.most, period: AWS.K10.hours * 60 * MINUTE } as const;

/** The time after which a lease that hasn't been renewed is free (K11). */
export const LEASE_LASTS = AWS.K11.seconds * SECOND;
