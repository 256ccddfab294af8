/** What a click on the customers, a server or the backfill offers. */
import type { Offers } from '../../../shared/contract/offers.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { requestsOf } from '../kit/offers.ts';

export function offersOfMigration({ name }: Node<unknown>, { nameOf }: PicturedMoment<unknown>): Offers {
  if (name === 'old' || name === 'new') return {};
  if (name === 'backfill') return requestsOf({ 'Copy the old rows': 'copy' });
  if (name === 'customers')
    return requestsOf({ [`Change ${nameOf.word('k1')}`]: 'change k1', [`Read ${nameOf.word('k1')}`]: 'read k1' });
  return requestsOf({
    'Deploy: use only the old table': 'deploy old-only',
    'Deploy: write to both': 'deploy write-both',
    'Deploy: compare reads': 'deploy compare',
    'Deploy: read from the new table': 'deploy read-new',
    'Deploy: use only the new table': 'deploy new-only',
  });
}
