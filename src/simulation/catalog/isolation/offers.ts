/** What a click on an application offers. */
import type { Offers } from '../../../shared/contract/offers.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { requestsOf } from '../kit/offers.ts';

export function offersOfIsolation({ kind }: Node<unknown>, { nameOf }: PicturedMoment<unknown>): Offers {
  if (kind !== 'client') return {};
  return requestsOf({
    [`Begin, and read ${nameOf.word('balance')}`]: 'begin, read balance',
    [`Begin, and read ${nameOf.word('balance')} with FOR UPDATE`]: 'begin, read balance for update',
    'Write 10 less than was read': 'write balance = balance - 10',
    Commit: 'commit',
    'Roll back': 'rollback',
  });
}
