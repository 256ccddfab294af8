/** What a click on a phone or the job offers. */
import type { Offers } from '../../../shared/contract/offers.ts';
import type { Node } from '../../../engine/sim/node.ts';
import { requestsOf } from '../kit/offers.ts';

export function offersOfStream({ name }: Node<unknown>): Offers {
  return requestsOf(
    name === 'job'
      ? { 'Accept clicks up to a minute late': 'lateness 60', 'Stop waiting for idle partitions': 'skip-idle on' }
      : { 'Click an ad': 'click' },
  );
}
