/** People break a name into lines to fit it into its shape, and also put details on the lines below a name. */
import { likeliest } from './senses.ts';
import { termsIn, type VocabularyTerm } from './vocabulary.ts';

const MAX_WORDS = 4;
const PLAIN_WORDS = /^\p{L}[\p{L} -]*(?: [x×]\d+)?$/u;

/** The label with its whole name on the first line: "Customer Address DB", but not "API local cache". */
export function unwrapName(label: string): string {
  const [first = '', ...others] = label.split('\n');
  for (let count = 1; count <= Math.min(others.length, MAX_WORDS); count++) {
    const rest = others.slice(0, count).join(' ');
    if (continues(first, rest)) return unwrapName([`${first} ${rest}`, ...others.slice(count)].join('\n'));
  }
  return label;
}

const lastTerm = (text: string): VocabularyTerm | undefined => termsIn(text).findLast(({ isLast }) => isLast);
const countWords = (text: string): number => text.split(/ (?![x×]\d)/).length;
const meansUsers = ({ senses }: VocabularyTerm): boolean => likeliest(senses) === 'users';

function continues(first: string, rest: string): boolean {
  const name = `${first} ${rest}`;
  if (!PLAIN_WORDS.test(name) || countWords(name) > MAX_WORDS) return false;
  const [before, head] = [lastTerm(first), lastTerm(name)];
  if (!head) return false;
  const spansTheBreak = head.words !== lastTerm(rest)?.words && head.words !== before?.words;
  if (spansTheBreak) return true;
  if (head.use === 'product' || before?.use === 'product') return false;
  if (!before) return true;
  if (head.use === 'last' || meansUsers(head)) return false;
  // "Customer" and "Search" can begin a name. "Customers" and "Search service" are complete.
  if (meansUsers(before)) return !first.endsWith('s') || countWords(rest) === 1;
  return countWords(name) === 2 || (before.use === 'last' && countWords(rest) === 1);
}
