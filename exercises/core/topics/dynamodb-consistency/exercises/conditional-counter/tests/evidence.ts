/** Cites the requests and results that a failure rests on. */
import type { Call, Evidence } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import type { Request } from './diagnosis.ts';

/**
 * Cites the last requests that changed the seat count, the last update that didn't, the last stale read, the last
 * update, and the last request.
 */
export function citeRequests(requests: readonly Request[], changes = 2): Evidence[] {
  return [
    ...requests.filter(({ change }) => change !== 0).slice(-changes),
    requests.findLast(({ outcome, change }) => outcome === 'applied' && change === 0),
    requests.findLast(({ outcome }) => outcome === 'stale'),
    requests.findLast(({ command }) => command === 'Update'),
    requests.at(-1),
  ].flatMap((request) => (request ? citeRequest(request) : []));
}

export function citeRequest(request: Request): Evidence {
  return cite.context(request.event, describe(request));
}

export function citeResult(call: Call, remark: string): Evidence[] {
  return [cite.plain(call.event), cite.failure(call.event?.end, remark)];
}

function describe({ outcome, fate, seats, change }: Request): string {
  if (fate === 'throttled') return 'was throttled';
  if (fate === 'lost') return 'timed out, and never arrived';
  const effect = {
    fresh: `read a seat count of ${seats}`,
    stale: 'read stale data',
    applied: change === 0 ? 'left the seat count as it was' : `changed the seats from ${seats} to ${seats + change}`,
    refused: 'failed its condition',
    invalid: 'was rejected as invalid',
    pending: 'sent this request',
  }[outcome ?? 'pending'];
  return fate === 'unanswered' ? `${effect}, but timed out` : effect;
}
