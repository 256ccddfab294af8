/** What the board adds to a node's menu: cutting each link that it draws. */
import type { BoardView } from '../../../../src/shared/contract/views/board.ts';
import { cutLink, lazyMenu } from '../menu-parts.ts';
import type { Target, TargetMenu } from '../targets.ts';
import type { Touch } from '../touch.tsx';

export function boardMenu(target: Target, { cards, arrows }: BoardView, touch: Touch): TargetMenu | undefined {
  const { faults } = touch;
  const menu = touch.menuOf(target);
  if (!menu || !faults || target.kind !== 'node') return menu;
  return lazyMenu(menu.label, () => {
    const own = cards.find(({ node }) => node === target.id)?.id;
    const neighbors = arrows.flatMap(({ from, to }) => (from === own ? to : to === own ? from : []));
    const cuts = cards.flatMap(({ id, node, title }) =>
      node !== undefined && neighbors.includes(id) ? cutLink(target.id, node, title, faults) : [],
    );
    // A service's own menu may already offer the link to its leader.
    return [...menu.items, ...cuts.filter((cut) => !menu.items.some(({ label }) => label === cut.label))];
  });
}
