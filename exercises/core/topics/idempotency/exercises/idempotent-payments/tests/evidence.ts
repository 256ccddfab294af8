/** Cites the requests, charges and lost writes that a failure rests on. */
import type { Evidence, Grading } from 'dsim/grading';
import { cite, citeMiss, findEvents, findLast, mentions } from '../../../../../shared-tests/patterns/evidence.ts';
import { isFinal, isSame, type Attempt, type Ledger, type Request } from './ledger.ts';

export function citeResponse({ event, answer }: Request): Evidence[] {
  if (!answer) return [cite.context(event, 'got no response')];
  return [cite.plain(event), cite.context(event?.end, `responded with a ${answer.status}`)];
}

export function citeAttempt({ event, isCharge, answer }: Attempt): Evidence {
  if (isCharge) return cite.context(event, answer ? 'charged the card' : 'charged the card, but got no response');
  if (!answer) return cite.context(event, 'got no response');
  return cite.context(event, answer === 'declined' ? 'was declined' : 'got the earlier charge replayed');
}

/**
 * Cites a key's first request and first final response, its first charges, its last attempt and its last lost write, and
 * what the last restart looked for in vain.
 */
export function citeKey(t: Grading, ledger: Ledger, request: Request): Evidence[] {
  const requests = [...ledger.before(request), request];
  const first = requests[0]!;
  const attempts = ledger.attempts.filter(
    (attempt) => attempt.at >= request.since && requests.some((each) => isSame(each, attempt)),
  );
  // Several keys may have the same payment. Only the key that the card network got can tell their attempts apart.
  const others = ledger.requests.filter((each) => each.key !== request.key && isSame(each, request));
  const own = attempts.filter(
    ({ key }) => mentions(key, request.key) || !others.some((each) => mentions(key, each.key)),
  );
  const lost = t.events.findLast(
    ({ isLost, index, name, value }) =>
      isLost && index > (first.event?.index ?? 0) && mentions([name, value], request.key),
  );
  const crash = findLast(t, 'crash');
  return [
    cite.context(ledger.expiredUse(request)?.event, 'an earlier use of the key'),
    ...[first, requests.find(({ answer }) => isFinal(answer)) ?? first].flatMap(citeResponse),
    ...[...own.filter(({ isCharge }) => isCharge).slice(0, 2), ...own.slice(-1)].map(citeAttempt),
    cite.context(lost, 'lost in the crash'),
    citeMiss(t, crash, findEvents(t, 'call', crash)[0]),
  ];
}
