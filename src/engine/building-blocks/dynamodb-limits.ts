/** Limits that Amazon documents for DynamoDB. Their sources are in exercises/core/facts/aws.yaml. */
import * as AWS from './aws-facts.ts';

/** The capacity units per second that one partition can serve (D1). */
export const PARTITION_CEILING = { read: AWS.D1.readUnits, write: AWS.D1.writeUnits } as const;

/** How many bytes of an item one read unit and one write unit cover (D2). */
export const BYTES_PER_UNIT = { read: AWS.D2.readBytes, write: AWS.D2.writeBytes } as const;

/** An item's names and values together (D3). */
export const LARGEST_ITEM = AWS.D3.bytes;

/** How many items one batch can write or read (D-batch). */
export const BATCH = AWS.D_BATCH;

/** How many items one transaction can write or read (D7). */
export const TRANSACTION_ACTIONS = AWS.D7.actions;

/** How many seconds of unused throughput a table saves for bursts (D12). */
export const BURST_SECONDS = AWS.D12.burstSeconds;
