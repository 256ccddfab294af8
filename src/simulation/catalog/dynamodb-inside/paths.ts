/** The arrows of one attempt: down to a replica, across to its peers, and back up. */
import type { TracedRequest } from '../../../shared/contract/views/architecture.ts';
import type { Arrow } from '../../../shared/contract/views/board.ts';
import { APPLICATIONS, ROUTERS } from '../../../engine/protocols/dynamodb-inside/layout.ts';
import { arrow, boldArrow, idOf } from '../kit/views/board.ts';
import { hopsOf } from '../kit/views/sketch.ts';

export function pathOfAttempt(request: TracedRequest): Arrow[] {
  return hopsOf(request).flatMap(({ sender, receiver, tone, word, isLost }): Arrow | [] => {
    if (word === undefined) return [];
    const [from, to] = [idOf(sender), idOf(receiver)];
    const isReply = APPLICATIONS.includes(receiver) || (ROUTERS.includes(receiver) && !APPLICATIONS.includes(sender));
    if (isLost) return (isReply ? arrow : boldArrow)(from, to, 'bad', '✗ lost', true);
    if (!isReply) return boldArrow(from, to, 'active', word);
    return tone === 'warning' ? arrow(from, to, 'bad', `✗ ${word}`) : arrow(from, to, 'good', `✓ ${word}`);
  });
}
