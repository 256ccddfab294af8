/** Every table, in the order of the report. */
import type { PublishedTable } from '../table.ts';
import { contentionTables } from './contention.ts';
import { dynamoTables } from './dynamodb.ts';
import { detectionTables } from './failure-detectors.ts';
import { ringTables } from './hash-ring.ts';
import { kinesisTables } from './kinesis.ts';
import { lambdaTables } from './lambda.ts';
import { queueingTables } from './queueing.ts';
import { raftTables } from './raft.ts';
import { serverTables } from './servers.ts';
import { s3Tables } from './s3.ts';
import { stormTables } from './retry-storm.ts';
import { stalenessTables } from './staleness.ts';
import { storageTables } from './storage-engines.ts';
import { supermarketTables } from './supermarket.ts';

export const tables: readonly PublishedTable[] = [
  ...raftTables,
  ...stalenessTables,
  ...ringTables,
  ...contentionTables,
  ...supermarketTables,
  ...detectionTables,
  ...stormTables,
  ...dynamoTables,
  ...s3Tables,
  ...lambdaTables,
  ...kinesisTables,
  ...storageTables,
  ...queueingTables,
  ...serverTables,
];
