/** What the words of a label or an id say, weighed by where they stand. */
import { behaviorOf, holdsData, likeliest, rankSenses, scaleSenses, type Meaning, type Senses } from './senses.ts';
import { termsIn, type VocabularyTerm } from './vocabulary.ts';

export interface Clue {
  readonly senses: Senses;
  readonly why: string;
}

/** How much a word counts if it isn't the one that says what the box is. */
export const IN_NAME = 0.5;
export const IN_PASSING = 0.4;
/** The first detail of a label, if the name says nothing. */
const STANDING_IN = 0.6;
/** A head that unknown words follow may only describe them, as in "PDF export". */
const NOT_LAST = 0.75;
/** A name that weighs no more than this leaves the word to the first of the details. */
export const VAGUE = 5;
/** A word that weighs this much says more than "replica" or "shard" after it. */
const CLEAR = 6;

/** What a box is stands near the beginning of its label. */
const MAX_PARTS = 8;
const BETWEEN_PARTS =
  /\n|(?<=.)[(（:：·]|, | [-–—|/+] | (?:on|in|via|with|for|at|using|over|behind|from|of|to|into|who|that|\w+ing (?:an?|the|their)) (?=\S)/i;
/** A "replica" is a database unless it is the replica of a server, and one box for an API and its workers is an API. */
const SERVER_WITH_MORE =
  /\b(api|app|application|service|server|web|worker|frontend|backend|proxy|gateway|pod|container)s? (?:replica|primary|master|standby|(?:and|&|\+) worker)s?\b/i;
/** A word for a part or a copy of something, at the end of its name. */
const MEMBER =
  /(?:(?:^| )(?:(?:read )?replica(?: set)?|shard|partition|primary|standby|master|slave|leader|follower|node|instance)s?){1,2}(?: (?:x?\d+|[a-z]))? *$/i;

const isDataProduct = ({ use, senses }: VocabularyTerm): boolean => use === 'product' && holdsData(likeliest(senses));
const counting = (text: string): readonly VocabularyTerm[] =>
  termsIn(text).filter(({ use, isLast }) => use !== 'last' || isLast);

/** The terms of a label such as "Orders (PostgreSQL)": first those of its name, then those of each detail. */
function parseLabelParts(label: string): readonly (readonly VocabularyTerm[])[] {
  const [name = '', ...more] = label.replace(SERVER_WITH_MORE, '$1').split(BETWEEN_PARTS, MAX_PARTS);
  const details = more.map(counting);
  // "Cache replicas" are a cache, and a "Primary (Redis)" is Redis.
  const whole = name.replace(MEMBER, '');
  const terms = counting(whole);
  const isTold = whole === '' ? details[0]?.some(isDataProduct) : tellsKind(findHeadTerm(terms));
  return [isTold ? terms : counting(name), ...details];
}

/** Whether a term says what a box is, and not what it holds, as in "User shards" or "Counter shards". */
function tellsKind(term: VocabularyTerm | undefined): boolean {
  const [meaning, weight = 0] = rankSenses(term?.senses ?? {})[0] ?? [];
  if (weight < CLEAR) return false;
  if (holdsData(meaning)) return true;
  return (
    behaviorOf(meaning) === 'server' && meaning !== 'outside-service' && (meaning !== 'service' || term!.use !== 'last')
  );
}

export const headWordsOf = (label: string): string | undefined => findHeadTerm(parseLabelParts(label)[0] ?? [])?.words;
export const namesDataProduct = (label: string): boolean => termsIn(label).some(isDataProduct);

/** The term that says what a thing is. In English, that's the last one. */
function findHeadTerm(terms: readonly VocabularyTerm[]): VocabularyTerm | undefined {
  const nouns = terms.filter((term) => term.use !== 'qualifier' && !terms.some((other) => describes(term, other)));
  const isFrontend = ({ senses, isLast }: VocabularyTerm): boolean => isLast && likeliest(senses) === 'frontend';
  const decides = (term: VocabularyTerm): boolean =>
    term.use !== 'generic' || (isFrontend(term) && !nouns.some(({ use }) => use === 'product'));
  return nouns.findLast(decides) ?? nouns.at(-1);
}

/** "S3 logs" are named after what they hold, and a "Lambda resizer" after what it does. An "S3 uploader" is code. */
function describes(word: VocabularyTerm, product: VocabularyTerm): boolean {
  if (word.use === 'product' || product.use !== 'product') return false;
  const meaning = likeliest(word.senses);
  // Any store can hold blobs, or group its rows in buckets.
  if (meaning === 'object-store' && isDataProduct(product)) return true;
  if (word.use !== 'last') return false;
  if (meaning === 'operations') return isDataProduct(product);
  if (meaning === 'users') return isDataProduct(product) && !word.senses.service;
  return likeliest(product.senses) === 'function' || (meaning !== 'service' && meaning !== 'worker');
}

export function labelClues(label: string): readonly Clue[] {
  const [name = [], ...details] = parseLabelParts(label);
  const head = findHeadTerm(name);
  // A "REST API server" is no more of a service than an "API" is.
  const isEcho = (term: VocabularyTerm): boolean =>
    [term, head!].every(({ use }) => use === 'generic') && likeliest(term.senses) === likeliest(head!.senses);
  const others = name.filter((term) => term !== head && term.use !== 'qualifier' && !isEcho(term));
  // Details mention all sorts of things, so the first of them stands in only for a name that says nothing.
  const [lead, ...rest] = details
    .flatMap((terms) => findHeadTerm(terms) ?? [])
    .filter(({ use, isLast }) => isLast || use === 'product');
  const products = details.flat().filter(({ use }) => use === 'product');
  const qualifiers = [...name, ...details.flat().filter(({ isFirst }) => isFirst)].filter(
    ({ use }) => use === 'qualifier',
  );
  const clues = (terms: readonly (VocabularyTerm | undefined)[], factor: number): readonly Clue[] =>
    keepStrongestSenses(terms.filter((term) => term !== undefined)).map((term) => clueIn('label', label, term, factor));
  return [
    ...clues([head], name.at(-1)?.isLast || head?.use === 'product' ? 1 : NOT_LAST),
    ...clues(qualifiers, 1),
    ...clues(others, IN_NAME),
    ...clues([lead, ...products, ...rest], IN_PASSING),
    ...((head && rankSenses(head.senses)[0]![1] > VAGUE) || lead?.use === 'last'
      ? []
      : clues([lead], STANDING_IN - IN_PASSING)),
  ];
}

/**
 * Keeps each sense only in the term that gives it the most weight. Three databases in a list count no more than one.
 */
function keepStrongestSenses(terms: readonly VocabularyTerm[]): readonly VocabularyTerm[] {
  return terms.map((term, index) => {
    const isBeaten = ([meaning, weight]: readonly [Meaning, number]): boolean =>
      terms.some(
        ({ senses: { [meaning]: other = -Infinity } }, at) => other > weight || (other === weight && at < index),
      );
    return { ...term, senses: Object.fromEntries(rankSenses(term.senses).filter((sense) => !isBeaten(sense))) };
  });
}

export function headClue(place: string, text: string, factor: number): readonly Clue[] {
  const terms = counting(text);
  const head = findHeadTerm(terms) ?? terms[0];
  return head ? [clueIn(place, text, head, factor)] : [];
}

function clueIn(place: string, text: string, { words, senses }: VocabularyTerm, factor: number): Clue {
  return { senses: scaleSenses(senses, factor), why: `Its ${place} says "${spellingIn(text, words)}".` };
}

/** A term's words as a text spells them. */
export function spellingIn(text: string, words: string): string {
  return new RegExp(words.replaceAll(' ', '[^\\p{L}\\p{N}]*'), 'iu').exec(text)?.[0].replace(/\s+/g, ' ') ?? words;
}
