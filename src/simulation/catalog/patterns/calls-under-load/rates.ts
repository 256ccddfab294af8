/** What traveled between callers, service and dependency in one second. */
import type { CallsMessage } from './model/messages.ts';
import type { Second } from './model/tally.ts';
import type { TracedMoment } from '../../kit/definition.ts';
import { failedIn } from '../../kit/tallies.ts';
import { messagesOfSecond } from '../../kit/views/traffic-messages.ts';
import { fallbacksIn } from './outcomes.ts';

export interface OutcomeRates extends Pick<Second, 'begun' | 'retries' | 'answered' | 'paid'> {
  /** Calls that failed for good. */
  readonly failed: number;
  /** New calls that the callers' breaker didn't let through. */
  readonly blocked: number;
  /** Answers that reached no waiting caller. */
  readonly late: number;
  readonly rejected: number;
  readonly fallbacks: number;
  readonly lookups: number;
  readonly results: number;
}

/** The new calls that were never sent. */
export const blockedIn = ({ begun, sent, retries }: Second): number => begun - (sent - retries);

/** The rates of a completed second; all 0 before the first. The trace adds what the callers don't count. */
export function measureRates(moment: TracedMoment<CallsMessage>, second: Second | undefined): OutcomeRates {
  const sent = { answers: 0, rejected: 0, lookups: 0, results: 0 };
  if (!second)
    return { ...sent, begun: 0, retries: 0, answered: 0, paid: 0, failed: 0, blocked: 0, late: 0, fallbacks: 0 };
  for (const { message } of messagesOfSecond(moment, second.at)) {
    if (message.type === 'answers') {
      sent.answers += message.answered.length;
      sent.rejected += message.rejected.length;
    } else if (message.type !== 'calls') sent[message.type] += message.attempts.length;
  }
  const late = sent.answers - second.answered;
  return {
    ...second,
    ...sent,
    late,
    failed: failedIn(second),
    blocked: blockedIn(second),
    fallbacks: fallbacksIn(moment, second),
  };
}
