/**
 * A process's memory of its run, latest first. Each item refers to the one before it, so a copy of the state costs
 * nothing.
 */
export interface Past<Item> {
  readonly latest: Item;
  readonly before: Past<Item> | null;
}

/** The items of a past as an array, the oldest first. @param count of the latest ones */
export function itemsOf<Item>(past: Past<Item> | null, count = Infinity): readonly Item[] {
  const items: Item[] = [];
  for (let rest = past; rest && items.length < count; rest = rest.before) items.push(rest.latest);
  return items.reverse();
}
