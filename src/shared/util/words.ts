/**
 * Finds terms in what people write. A term matches whole words in any case and spacing, and its last word may have an
 * ending: "lock" is in "row locks" and "Locking", but not in "block" or "lockout". A term that ends in an
 * asterisk also matches as a prefix.
 */

/** The words of a text in lower case, with one space between them: `orderDB_2` is `order db 2`. */
export function wordsOf(text: string): string {
  return text
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .replace(/(\p{Lu}{2})(\p{Lu}\p{Ll}{2})/gu, '$1 $2')
    .replace(/(\p{L}{2})(\d)/gu, '$1 $2')
    .replace(/([a-z])(\p{Script=Han})/giu, '$1 $2')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();
}

/** Terms up to this length take no ending but a plural, because "ws" and "ot" would begin too many other words. */
const LONGEST_ACRONYM = 3;
/** A term this long may be a stem, as "idempoten" is. It takes suffixes, but no second word: "leaderboard" is no leader. */
const SHORTEST_STEM = 6;
const ENDING = /^(?:e|y|ie|[ei]?d|ied|ing|i?e?r|or|(?:at|icat)?ion|ment|al|able|ility|le|est|ness|ship)?s?$/;
const SUFFIX =
  /^(?:t|te|ted|ting|tion|ten|c[ey]|[ae]n(?:t|c[ey])|n|(?:al)?ly|ity|ism|ison|ional|iation|at(?:e|ed|ing|or)|[ai]b(?:le|ility)|(?:al)?i[sz](?:e[dr]?|ing|ation)|db)s?$/;
/** Clipped words, and how the full ones begin. */
const CLIPPINGS: ReadonlyMap<string, RegExp> = new Map([
  ['auth', /^auth(?:[nz]$|entic|oriz)/],
  ['celeb', /^celebrit/],
  ['decr', /^decr(?:by|ement)/],
  ['incr', /^incr(?:by|ement)/],
  ['eval', /^eval(?:sha|uat)/],
  ['dedup', /^deduplic/],
  ['repl', /^replic/],
  ['revo', /^revo[ck]/],
  ['sync', /^synchron/],
  ['async', /^asynchron/],
]);

/**
 * The indexes in `words` at which the term begins.
 * @param words in lower case, as `wordsOf` separates them
 */
export function findTermIndexes(term: string, words: readonly string[]): number[] {
  const letters = lettersOf(term);
  if (letters === '') return [];
  return [...words.keys()].filter((start) => {
    if (words[start]![0] !== letters[0]) return false;
    // Spaces don't count, so "WebSocket" is "web socket".
    let written = '';
    for (let at = start; at < words.length && written.length < letters.length; at++) written += words[at];
    return isFormOf(letters, written) || (term.endsWith('*') && written.startsWith(letters));
  });
}

/** Whether the text has the term. */
export function hasTerm(text: string, term: string): boolean {
  return findTermIndexes(term, wordsOf(text).split(' ')).length > 0;
}

/** The term that also matches every word that begins with this one, if it has enough letters. */
export function asPrefix(term: string): string {
  return lettersOf(term).length >= SHORTEST_STEM && !term.endsWith('*') ? `${term}*` : term;
}

const lettersOf = (term: string): string => term.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '');

function isFormOf(term: string, word: string): boolean {
  if (term.length <= LONGEST_ACRONYM) return word === term || word === `${term}s`;
  if (term.length >= SHORTEST_STEM && word.startsWith(term) && SUFFIX.test(word.slice(term.length))) return true;
  return (CLIPPINGS.get(term)?.test(word) ?? false) || stemsOf(term).some((stem) => hasEnding(word, stem, term));
}

/** Before an ending, "write" loses its e, "query" turns its y into i, and "scan" doubles its n. */
function stemsOf(term: string): readonly string[] {
  return [term, term.replace(/[ey]$/, ''), term + term.at(-1)];
}

function hasEnding(word: string, stem: string, term: string): boolean {
  const ending = word.slice(stem.length);
  // Only an ending that begins with i shortens the stem, so "plan" is no form of "plane".
  const fits = stem.length >= term.length || ending.startsWith('i');
  return word.startsWith(stem) && fits && ENDING.test(ending);
}
