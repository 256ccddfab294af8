/**
 * Variants of a statement for other languages. Each is an HTML comment after the sentence, table cell or code block that
 * it replaces, so any Markdown viewer shows just the TypeScript text:
 *
 *     The promise rejects.<!-- python: The call raises an exception. --><!-- java, go: The call fails. -->
 */

export interface LanguageVariant {
  /** The ids of its languages. */
  readonly languages: readonly string[];
  readonly text: string;
  /** The offset at which the variant's comment begins. */
  readonly offset: number;
}

/** A piece of a text. Only statements have variants. */
export interface Passage {
  readonly text: string;
  readonly variants: readonly LanguageVariant[];
}

/** Matches a comment that begins like a variant. It may also be a note of the author's: `<!-- todo: … -->`. */
const LABELED = /<!-- *(\w+(?:, *\w+)*):([^]*?)-->/g;
/**
 * Matches where a statement begins: after a sentence, an empty line, the mark of a list item or a heading, or a table's
 * bar.
 */
const BOUNDARY = /(?<!\b(?:e\.g|i\.e))[.!?][*_)"]*\s+|\n\s*\n|^[\t ]*(?:[*+>-]|\d+\.|#+) +|\| +/gm;
const CODE_BLOCK = /^[\t ]*```[^]*?^[\t ]*```/gm;
const CODE = new RegExp(`${CODE_BLOCK.source}|\`[^\`\n]+\``, 'gm');

/** Hides code, in which neither punctuation nor comments count. Offsets stay the same. */
function maskCode(text: string): string {
  const either = new RegExp(`<!--[^]*?-->|${CODE.source}`, 'gm');
  return text.replace(either, (found) => (found.startsWith('<!--') ? found : 'x'.repeat(found.length)));
}

/** Finds all comments that have the form of a variant, whichever languages they name. */
export function findLabeledComments(text: string): readonly (LanguageVariant & { readonly end: number })[] {
  return [...maskCode(text).matchAll(LABELED)].map(({ 0: whole, 1: labels = '', 2: body = '', index }) => ({
    languages: labels.split(/, */),
    text: body.trim(),
    offset: index,
    end: index + whole.length,
  }));
}

/** Splits a text into statements with their variants, and what lies between. @param known the ids of all languages */
export function splitIntoPassages(text: string, known: readonly string[]): readonly Passage[] {
  const passages: { text: string; variants: LanguageVariant[] }[] = [];
  let position = 0;
  for (const { end, ...variant } of findLabeledComments(text)) {
    if (!variant.languages.some((id) => known.includes(id))) continue;
    const before = text.slice(position, variant.offset).trimEnd();
    const previous = passages.at(-1);
    if (before === '' && previous) previous.variants.push(variant);
    else {
      const start = startOfLastStatement(before);
      passages.push({ text: before.slice(0, start), variants: [] }, { text: before.slice(start), variants: [variant] });
    }
    position = end;
  }
  return [...passages, { text: text.slice(position), variants: [] }];
}

function startOfLastStatement(text: string): number {
  const block = [...text.matchAll(CODE_BLOCK)].at(-1);
  if (block && block.index + block[0].length === text.length) return block.index;
  const boundary = [...maskCode(text).matchAll(BOUNDARY)].at(-1);
  return boundary ? boundary.index + boundary[0].length : text.length - text.trimStart().length;
}

/**
 * The text for one language. A variant stays as it is written, and an empty one leaves its statement out.
 * @param translate changes everything else
 */
export function chooseVariants(passages: readonly Passage[], id: string, translate: (text: string) => string): string {
  return passages.reduce((said, { text, variants }) => {
    const own = variants.find(({ languages }) => languages.includes(id))?.text;
    return own === '' ? said.replace(/ +$/, '') : said + (own ?? translate(text));
  }, '');
}
