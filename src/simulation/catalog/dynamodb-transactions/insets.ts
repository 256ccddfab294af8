/** Shows each item’s value, and the one that a transaction has prepared. */
import type { InsetView } from '../../../shared/contract/insets.ts';
import { itemsOn, pendingOn } from '../../../engine/protocols/dynamodb-transactions/item-leader.ts';
import type { TransactionMessage } from '../../../engine/protocols/dynamodb-transactions/messages.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { cell, grid, MAX_ROWS } from '../kit/insets.ts';
import { isLeader } from './view.ts';

export function insetsOfItems({ simulator: { nodes } }: PicturedMoment<TransactionMessage>): InsetView[] {
  const rows = nodes.filter(isLeader).flatMap(({ disk }) => {
    const [items, pending] = [new Map(Object.entries(itemsOn(disk))), new Map(Object.entries(pendingOn(disk)))];
    return [...new Set([...items.keys(), ...pending.keys()])].map((name) => {
      const [item, prepared] = [items.get(name), pending.get(name)];
      return {
        name,
        cells: [
          item ? cell(item.value, 'good') : cell('–', 'open', 'none'),
          prepared ? cell(`${prepared.put.value} (T${prepared.task})`, 'warning') : null,
        ],
      };
    });
  });
  return [
    grid(
      'Items',
      ['committed', 'pending'],
      rows.slice(0, MAX_ROWS),
      rows.length > MAX_ROWS ? `And ${rows.length - MAX_ROWS} more.` : '',
    ),
  ];
}
