/** What a click on an application offers. */
import type { Offers } from '../../../shared/contract/offers.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { requestsOf } from '../kit/offers.ts';

export function offersOfTransactions({ id }: Node<unknown>, { nameOf }: PicturedMoment<unknown>): Offers {
  const buyer =
    nameOf(id)
      .toLowerCase()
      .replaceAll(/[^a-z0-9]/g, '') || 'somebody';
  return requestsOf({
    'Book the seat and pay, in one transaction': `transact put seat ${buyer} if nothing, put payment ${buyer}`,
    'Take the seat with a single write': `put seat ${buyer} if nothing`,
    'Read seat and payment in one transaction': 'transact get seat, get payment',
    'Read seat and payment in a batch': 'batch get seat, get payment',
  });
}
