/** What a word can say about a box, and how much that counts. */
import { KINDS, type BoxBehavior, type Kind } from '../../run/kinds.ts';

/**
 * Beside the kinds: a `frontend` runs on a server or on the users' devices, requests pass through the `network`
 * unchanged and past `device-storage`, and `operations` and `notes` carry none.
 */
export type Meaning = Kind | 'frontend' | 'device-storage' | 'network' | 'operations' | 'note';

/** The weight for each meaning: 10 for the name of a product, 8 for a clear word, and 4 for a hint. */
export type Senses = Readonly<Partial<Record<Meaning, number>>>;

/**
 * How a word takes part in a name. The last `telling` word or `product` says what the box is: an "order queue worker"
 * is a worker. A `last` word counts only at the end: "User" is a person, and "User Profiles" isn't. A `generic` word
 * decides only if no other does: a "Redis server" is Redis. A `qualifier` never decides, and counts wherever it stands.
 */
export type Use = 'product' | 'telling' | 'last' | 'generic' | 'qualifier';

/**
 * A list of names with their use and senses. In its list, case, spaces, accents and plurals don't matter, and `{a|b} c`
 * stands for `a c, b c`.
 */
export type VocabularyEntry = readonly [use: Use, senses: Senses, list: string];

export function behaviorOf(meaning: Meaning | undefined): BoxBehavior | undefined {
  return meaning !== undefined && meaning in KINDS ? KINDS[meaning as Kind].behavior : undefined;
}

export const holdsData = (meaning: Meaning | undefined): boolean =>
  ['store', 'cache', 'queue'].includes(behaviorOf(meaning) ?? '');

/** Lists the meanings with their weights, the heaviest first. */
export function rankSenses(senses: Senses): readonly (readonly [Meaning, number])[] {
  return (Object.entries(senses) as [Meaning, number][]).toSorted((one, other) => other[1] - one[1]);
}

export const likeliest = (senses: Senses): Meaning | undefined => rankSenses(senses)[0]?.[0];

export function scaleSenses(senses: Senses, factor: number): Senses {
  return Object.fromEntries(Object.entries(senses).map(([meaning, weight]) => [meaning, weight * factor]));
}

export function total(evidence: readonly { readonly senses: Senses }[]): Senses {
  const sums: Partial<Record<Meaning, number>> = {};
  for (const { senses } of evidence)
    for (const [meaning, weight] of rankSenses(senses)) sums[meaning] = (sums[meaning] ?? 0) + weight;
  return sums;
}
