/** Cites the requests and responses that have decided a server's state. */
import type { Evidence } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { ERRORS_IN_A_ROW, type Forwarded, type Server } from './diagnosis.ts';

/** Cites a server's last responses, and the one that ejected it. A new server without any has those of its predecessor. */
export function citeHealth({ requests, ejection, predecessor }: Server): Evidence[] {
  const answered = requests.filter(({ effect }) => effect !== undefined);
  if (answered.length === 0 && predecessor) return citeHealth(predecessor);
  const latest = answered.sort((one, other) => (one.event?.end?.index ?? 0) - (other.event?.end?.index ?? 0));
  return [...(ejection ? [ejection] : []), ...latest.slice(-ERRORS_IN_A_ROW)].map(citeResponse);
}

/** Cites a server's last open request with their number, and its last response. */
export function citeLoad({ name, requests, open }: Server): Evidence[] {
  const last = requests.findLast(({ effect }) => effect === undefined);
  return [
    ...requests
      .filter(({ effect }) => effect !== undefined)
      .slice(-1)
      .map(citeResponse),
    cite.context(last?.event, `open request ${open} of "${name}"`),
  ];
}

export function citeResponse({ event, effect = 'arrived' }: Forwarded): Evidence {
  return cite.context(event?.end, effect);
}
