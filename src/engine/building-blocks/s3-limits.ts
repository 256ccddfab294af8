/** Limits that Amazon documents for S3. Their sources are in exercises/core/facts/aws.yaml. */
import * as AWS from './aws-facts.ts';

/**
 * Requests per second that a partitioned prefix can serve at least (S3). The model treats this minimum as the limit.
 */
export const PREFIX_RATE = { read: AWS.S3.reads, write: AWS.S3.writes } as const;

/** The most parts of an upload, and their smallest and largest size in MiB (S5). The last part may be smaller. */
export const MULTIPART = { parts: AWS.S5.parts, smallest: AWS.S5.smallestMiB, largest: AWS.S5.largestMiB } as const;
