/** At-least-once delivery: a message is reserved for one consumer at a time, and is free again when its time is up. */
import type { NodeId } from '../sim/process.ts';
import type { Micros } from '../sim/time.ts';

/** The consumer that has a message, and until when it is reserved. */
export interface Hold {
  readonly consumer: NodeId;
  readonly until: Micros;
  readonly attempt: number;
}

/**
 * A consumer's hold on a message for its next delivery.
 * @param last null for the first delivery
 */
export function nextHold(last: Hold | null, consumer: NodeId, now: Micros, timeout: Micros): Hold {
  return { consumer, until: now + timeout, attempt: (last?.attempt ?? 0) + 1 };
}

export function isFreeAt(hold: Hold | null, now: Micros): boolean {
  return hold === null || hold.until <= now;
}
