/** Finds the words in a text that a glossary explains. */

/** A term as a lesson explains it. */
export interface ExplainedTerm {
  readonly names: readonly string[];
  readonly meaning: string;
  /** The topic that explains it in detail. */
  readonly topic: { readonly packId: string; readonly topicId: string; readonly title: string };
}

export type GlossedText = string | { readonly text: string; readonly term: ExplainedTerm };

/** Acronyms count only in capitals: "CAS" isn't in "cases", nor "OR-Set" in "get or set". */
const ACRONYMS = /\b\p{Lu}{2,}\b/gu;

const WORD = /[\p{L}\p{N}]+/gu;
/** No name reaches across these. */
const PUNCTUATION = /[.,;:!?()]/;

interface Name {
  readonly term: ExplainedTerm;
  readonly written: string;
}

/** A word of a text, with the characters between it and the next one. */
interface Word {
  readonly key: string;
  readonly start: number;
  readonly end: number;
  readonly gap: string | undefined;
}

/** Looks names up word by word, because compiling one regular expression for a whole glossary takes about a second. */
export class Glossary {
  private readonly names = new Map<string, Name>();
  private readonly mostWords: number = 0;

  /**
   * @param terms if two have a name in common, the earlier one gets it. A name without letters and digits is never
   * found
   */
  constructor(terms: readonly ExplainedTerm[]) {
    for (const term of terms)
      for (const written of term.names) {
        const key = termKey(written);
        if (key !== '' && !this.names.has(key)) this.names.set(key, { term, written });
        this.mostWords = Math.max(this.mostWords, key.split(' ').length);
      }
  }

  /** Splits the text into pieces and marks each term that isn't in `seen` yet. Adds the marked terms to `seen`. */
  explain(text: string, seen: Set<ExplainedTerm>): readonly GlossedText[] {
    const words = wordsIn(text);
    const pieces: GlossedText[] = [];
    let end = 0;
    for (let index = 0; index < words.length; index++) {
      const found = this.longestNameAt(words, index);
      if (!found) continue;
      const { term, written, last } = found;
      const { start } = words[index]!;
      const match = text.slice(start, words[last]!.end);
      index = last;
      if (seen.has(term) || written.match(ACRONYMS)?.some((acronym) => !match.includes(acronym))) continue;
      seen.add(term);
      pieces.push(text.slice(end, start), { text: match, term });
      end = start + match.length;
    }
    return [...pieces, text.slice(end)].filter((piece) => piece !== '');
  }

  /** A name may be in the plural, but not part of a longer hyphenated word. */
  private longestNameAt(words: readonly Word[], first: number): (Name & { readonly last: number }) | undefined {
    if (words[first - 1]?.gap === '-') return undefined;
    let found;
    let key = '';
    for (let last = first; last < first + this.mostWords; last++) {
      const { key: word, gap } = words[last]!;
      key += word;
      const name = gap === '-' ? undefined : this.nameOf(key);
      if (name) found = { ...name, last };
      if (gap === undefined || PUNCTUATION.test(gap)) break;
      key += ' ';
    }
    return found;
  }

  private nameOf(key: string): Name | undefined {
    const without = (ending: string) =>
      key.endsWith(ending) ? this.names.get(key.slice(0, -ending.length)) : undefined;
    return this.names.get(key) ?? without('s') ?? without('es');
  }
}

function wordsIn(text: string): Word[] {
  return [...text.matchAll(WORD)].map(({ 0: word, index: start }, index, all) => {
    const [end, next] = [start + word.length, all[index + 1]];
    return { key: word.toLowerCase(), start, end, gap: next && text.slice(end, next.index) };
  });
}

/** Treats "Read-repair" and "read repair" as the same name. */
export function termKey(name: string): string {
  return name
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();
}
