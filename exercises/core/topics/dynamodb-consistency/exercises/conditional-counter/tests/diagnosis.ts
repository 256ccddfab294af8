/** Explains a wrong answer or a wrong count by the requests that a call has made. */
import type { Found } from '../../../../../shared-tests/patterns/evidence.ts';

/** What becomes of a request: `unanswered` is carried out, `lost` is not. */
export type Fate = 'answered' | 'unanswered' | 'lost' | 'throttled';

export interface Request {
  readonly event: Found;
  readonly server: number;
  readonly command: 'Get' | 'Update';
  readonly condition: string | undefined;
  readonly fate: Fate;
  /** The seats that were left when the request arrived. */
  readonly seats: number;
  /** The result of the request. It is missing if the table never carried the request out. */
  outcome?: 'fresh' | 'stale' | 'applied' | 'refused' | 'invalid';
  /** How much the request added to the number of seats. */
  change: number;
  /** What is wrong with an invalid update. */
  problem?: string;
}

export interface Cause {
  /** What the call did, as a sentence. */
  readonly observed: string;
  readonly hint: string;
}

/** Looks for a cause that any method can have: it made no request, gave up, or trusted a replica. */
export function findCommonCause(requests: readonly Request[]): Cause | undefined {
  const last = requests.at(-1);
  if (!last)
    return {
      observed: 'It sent no request to the table.',
      hint: 'Other servers sell and cancel, too, so only the table knows. Does this method ask it on every call, or rely on what the server remembers?',
    };
  if (last.fate !== 'answered') return explainGivingUp(requests, last);
  if (last.outcome === 'invalid')
    return {
      observed: `Its update was invalid: ${last.problem}`,
      hint: 'At first, the item has only `event` and `seats`.',
    };
  if (requests.findLast(({ command }) => command === 'Get')?.outcome === 'stale')
    return {
      observed: 'Its last read was eventually consistent, and returned stale data.',
      hint: 'A read that decides an answer has to be strongly consistent, on every attempt.',
    };
  return undefined;
}

function explainGivingUp(requests: readonly Request[], last: Request): Cause {
  const failures = requests.filter(({ fate, command }) => fate === last.fate && command === last.command).length;
  const failure = `its ${last.command === 'Get' ? 'read' : 'update'} ${failureOf(last)}`;
  if (failures > 1)
    return {
      observed: `It stopped after ${failure} ${failures} times.`,
      hint: 'Is there a limit on the attempts or on their time? Keep trying until the table answers.',
    };
  return {
    observed: `It stopped after ${failure}.`,
    hint:
      last.fate === 'throttled'
        ? 'Throttling is a transient error, unlike a failed condition. Is this request retried after that error?'
        : 'After a timeout, the request may or may not have been carried out. Is this request retried after that error?',
  };
}

/** Explains why a call has left the seats as they were, though it should have changed them. */
export function explainUnchanged(requests: readonly Request[], hint: string): Cause {
  const common = findCommonCause(requests);
  if (common) return common;
  const update = requests.findLast(({ command }) => command === 'Update');
  if (!update) return { observed: 'It read the item, and sent no update.', hint };
  if (!update.outcome) return explainGivingUp(requests, update);
  if (update.outcome === 'invalid') return findCommonCause([update])!;
  if (requests.some(({ outcome, fate, change }) => outcome === 'applied' && fate === 'unanswered' && change === 0))
    return {
      observed: 'An update that didn’t change `seats` was carried out, and its response was lost.',
      hint: ONE_UPDATE,
    };
  if (update.outcome === 'refused') return { observed: `Its condition “${update.condition}” failed.`, hint };
  return { observed: 'Its update succeeded, but didn’t change `seats`.', hint: ONE_UPDATE };
}

/** Explains why sell() has refused an order that has its seats. */
export function explainDenial(requests: readonly Request[], seats: number): Cause {
  const common = findCommonCause(requests);
  if (common) return common;
  const last = requests.at(-1)!;
  const own = requests.some(({ change, fate }) => change < 0 && fate === 'unanswered')
    ? 'Its own update took the seats, but the response was lost. '
    : '';
  if (last.outcome === 'refused')
    return {
      observed: `${own}It returned right after its condition failed.`,
      hint: 'A condition also fails when the order is already counted, by an earlier attempt or a duplicate request. Does sell() read the item after the failure to find out?',
    };
  return {
    observed: `${own}Its last request found ${last.seats} seats left.`,
    hint:
      last.seats < seats
        ? 'Does sell() check for too few seats before it checks whether this order already has them? The order may have taken the last ones itself.'
        : 'Does sell() look for the order where its update has recorded it, and confirm the sale when it finds it?',
  };
}

/** Explains why a call has changed the seats by too much. */
export function explainMiscount(requests: readonly Request[], hint: string): Cause {
  const changes = requests.filter(({ change }) => change !== 0);
  const observed = `The update had ${conditionOf(changes.at(-1))}.`;
  if (changes.length > 1 && changes[0]!.fate === 'unanswered')
    return {
      observed: `It repeated an update that was carried out, but whose response was lost. ${observed}`,
      hint: 'Make the update idempotent: the update that changes the seats also has to change the order’s record, and check that record in its condition.',
    };
  const isStale = requests.findLast(({ command }) => command === 'Get')?.outcome === 'stale';
  return { observed: isStale ? `An eventually consistent read returned stale data. ${observed}` : observed, hint };
}

export const ONE_UPDATE =
  'Are the seat count and the order’s record changed by separate updates? Change both in one, so that no crash, retry or other call can come between them.';

/** The hint for a wrong count whose requests show no particular cause. */
export const ATOMIC_UPDATE =
  'One conditional update has to check the order’s record, change that record and change the seat count.';

export const CONTENTION =
  'Other calls were changing the item at the same time. A sale may be refused only if too few seats are left, however many attempts it takes.';

export function conditionOf(request: Request | undefined): string {
  return request?.condition ? `the condition “${request.condition}”` : 'no condition';
}

function failureOf({ fate }: Request): string {
  return fate === 'throttled' ? 'was throttled' : 'timed out';
}
