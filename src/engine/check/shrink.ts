/**
 * Makes a failing input smaller with Zeller and Hildebrandt's ddmin ("Simplifying and Isolating Failure-Inducing
 * Input", IEEE TSE 2002, section 3). The result is 1-minimal: removing any single item makes the failure disappear.
 */
export interface Shrunk<Item> {
  readonly items: readonly Item[];
  readonly tries: number;
  /** Whether every remaining item is needed. It is false if the budget ended the search. */
  readonly isMinimal: boolean;
}

/**
 * Removes the items that a failure doesn't need.
 * @param items an input that fails
 * @param fails whether a subset, in the same order, still fails for the same reason
 * @param budget the most tries
 */
export function shrink<Item>(
  items: readonly Item[],
  fails: (part: readonly Item[]) => boolean,
  budget = 10_000,
): Shrunk<Item> {
  const proposals = reduce(items);
  let present = items;
  let tries = 0;
  for (let proposal = proposals.next(); ;) {
    if (proposal.done) return { items: present, tries, isMinimal: true };
    if (tries === budget) return { items: present, tries, isMinimal: false };
    tries++;
    const isEnough = fails(proposal.value);
    if (isEnough) present = proposal.value;
    proposal = proposals.next(isEnough);
  }
}

/**
 * Works like `shrink`, but as a generator, for callers that test at their own pace: it yields subsets, and receives
 * whether each one fails.
 */
export function* reduce<Item>(items: readonly Item[]): Generator<readonly Item[], void, boolean> {
  let present = items;
  let parts = 2;
  for (;;) {
    const size = Math.ceil(present.length / parts);
    let smaller: readonly Item[] | undefined;
    for (const part of complements(present, size)) {
      if (!(yield part)) continue;
      smaller = part;
      break;
    }
    if (smaller) {
      present = smaller;
      parts = Math.max(parts - 1, 2);
    } else if (size <= 1) {
      return;
    } else {
      parts *= 2;
    }
  }
}

/** Yields the list once for each block of `size` items, with that block left out. */
function* complements<Item>(items: readonly Item[], size: number): Generator<readonly Item[]> {
  for (let start = 0; start < items.length; start += size)
    yield [...items.slice(0, start), ...items.slice(start + size)];
}
