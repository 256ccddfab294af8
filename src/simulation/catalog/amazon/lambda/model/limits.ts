/** Limits that Amazon documents for Lambda. Their sources are in exercises/core/facts/aws.yaml. */
import { MILLISECOND, MINUTE, SECOND } from '../../../../../engine/sim/time.ts';
import * as AWS from '../../../../../engine/building-blocks/aws-facts.ts';

/** How many invocations an account can run at the same time in a region by default (L1). */
export const DEFAULT_QUOTA = AWS.L1.concurrency;

/** How many new environments a function gets at once. It gets as many again over ten seconds (L3). */
export const NEW_ENVIRONMENTS = {
  atOnce: AWS.L3.environments,
  perSecond: AWS.L3.environments / AWS.L3.seconds,
} as const;

/** An environment serves at most ten synchronous requests per second (L4). */
export const SYNCHRONOUS_REQUEST = SECOND / AWS.L4.perSecond;

/** The longest timeout that a function can have (L5-timeout). */
export const LONGEST_TIMEOUT = AWS.L5_TIMEOUT.minutes * MINUTE;

/** The part of the quota that can't be reserved for single functions (L9). */
export const UNRESERVED = AWS.L9.unreserved;

/** How long Lambda waits before each retry of an asynchronous event on which the function failed (L8). */
export const RETRY_DELAYS = AWS.L8.retryMinutes.map((minutes) => minutes * MINUTE);

/** The wait before a throttled event is retried: a second at first, growing up to five minutes (L8). */
export const THROTTLED_EVENT = { soonest: SECOND, latest: 5 * MINUTE } as const;

/** How many records of a stream a function gets at a time (L13). */
export const RECORDS_PER_BATCH = AWS.L13.batch;

/** How many messages of a queue a function gets at a time; ten is the default. */
export const MESSAGES_PER_BATCH = 10;

/** How many batches of a queue run at the same time: at the start, how many more per minute, and the maximum (L14). */
export const POLLED_BATCHES = AWS.L14;

/** The model's own value: how long Lambda waits before it calls a throttled function again with messages of a queue. */
export const THROTTLED_RETRY = SECOND;

/** How many times longer than the function's timeout a message should stay hidden (L15). */
export const VISIBILITY_FACTOR = AWS.L15.factor;

/** The model's own value: requests are handled in groups that each cover a tenth of a second. */
export const TICK = 100 * MILLISECOND;
