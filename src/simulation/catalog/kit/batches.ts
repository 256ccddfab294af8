/** Words for simulations whose requests travel in batches, to keep the picture readable. */
import type { NameOf } from './definition.ts';

/** Makes labels such as `query k1` for a batch of one, and `12 queries` for more. */
export function batchLabel<Item>(sayItem: (item: Item, nameOf: NameOf) => string) {
  return (items: readonly Item[], one: string, many: string, nameOf: NameOf): string =>
    items.length === 1 ? `${one} ${sayItem(items[0]!, nameOf)}` : `${items.length} ${many}`;
}

/** The timer at which the next batch leaves. @param what what travels together */
export const batchTimer = (meaning: string, what: string) => ({
  meaning,
  fires: (node: string) => [`${node} sends its next requests`, `One dot stands for ${what} in 50 ms.`] as const,
});

/** The timer at which a node counts what it did in the last second. */
export const secondTimer = (meaning: string) => ({
  meaning,
  fires: (node: string) => [`${node} reports its metrics`, 'The charts get a new point.'] as const,
});
