/** Finds the approach that a candidate has described, by the terms that the pack lists. They confirm it. */
import { affirms, clausesOf, type Clauses } from '../../../design/drawing/model/mentions.ts';
import type { Approach, Dive } from '../../pack/deep-dives/dive.ts';

/** How people reject something in a sentence. Labels only say "no" or "not". */
const REJECTION = /n['’]t\b|\b(?:cannot|instead of|rather than|avoid(?:ing)?|unlike)\b/giu;
const END_OF_CLAUSE = /[.?!](?:\s|$)|\s(?:but|so|because)\s/giu;

/**
 * The approach with the most terms in the text, and of those the one that it names first. Whether an approach fits the
 * scenario plays no part, so a proposal gives nothing away.
 */
export function approachIn(text: string, { approaches }: Dive): Approach | undefined {
  const clauses = clausesOf(text.replaceAll(REJECTION, ' not').replaceAll(END_OF_CLAUSE, ';'));
  const found = approaches.map((approach) => ({ approach, ...mentionsOf(approach.words, clauses) }));
  const [best] = found.filter(({ count }) => count > 0).toSorted((a, b) => b.count - a.count || a.first - b.first);
  return best?.approach;
}

/** A combination of terms counts once for each. */
function mentionsOf(words: readonly string[], clauses: Clauses): { count: number; first: number } {
  const terms = words.filter((word) => affirms(clauses, [word])).flatMap((word) => word.split(' + '));
  return { count: new Set(terms).size, first: clauses.findIndex((clause) => affirms([clause], terms)) };
}
