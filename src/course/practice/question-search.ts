/** Searches a list of questions with the course's index. Words that name a column's value, such as "hard", filter it. */
import { difficultiesOf, QuestionRow, type FoundRow } from '../../shared/contract/course/question-list.ts';
import type { SearchEntry } from '../pack/search/entries.ts';
import type { Match, PassageIndex } from '../pack/search/ranking.ts';
import { splitWords, termsIn } from '../pack/search/words.ts';
import type { SearchIndex } from '../pack/search/search.ts';

const LABELS = ['hard', ...QuestionRow.entries.difficulty.options, ...QuestionRow.entries.result.options];

/** A query of this many words is a whole question, and a row that has this share of them may be that question. */
const PASTED = { words: 4, coverage: 0.75 };

/** Whether a query is a whole question that names no row, so that its results only share some words with it. */
export function isUnlisted({ passages }: SearchIndex, rows: readonly QuestionRow[], query: string): boolean {
  const terms = termsIn(query);
  // "Design an elevator" is short, but every scenario shares its first word.
  const isWhole = terms.length >= PASTED.words || (terms.length > 1 && terms.includes('design'));
  const fits = ({ item, coverage }: Match<SearchEntry>): boolean =>
    coverage >= PASTED.coverage || isNamedIn(query, item);
  return isWhole && !searchAmong(passages, query, rows).some(fits);
}

/** The best row that a question names. Shared words aren't enough, because a long text has nearly any three. */
export function findClearMatch(
  { passages }: SearchIndex,
  rows: readonly QuestionRow[],
  query: string,
): QuestionRow | undefined {
  const best = searchAmong(passages, query, rows).find(({ item }) => isNamedIn(query, item));
  return best && rows.find(({ name }) => name === nameOfEntry(best.item));
}

function isNamedIn(query: string, { title, hidden = [] }: SearchEntry): boolean {
  // A question names its system first. Later on, "an alert" doesn't make it one about alerting.
  const opening = termsIn(query.split(/[.?]\s/u)[0]!);
  return [title, ...hidden.flatMap(({ kind, text }) => (kind === 'name' ? text : []))]
    .flatMap((names) => names.replace(/^Design /u, '').split(/[.()\n]/u))
    .map(termsIn)
    .some((name) => name.length > 0 && name.every((term) => opening.includes(term)));
}

function searchAmong(
  passages: PassageIndex<SearchEntry>,
  text: string,
  rows: readonly QuestionRow[],
): Match<SearchEntry>[] {
  const names = new Set(rows.map(({ name }) => name));
  return passages.search(text, (entry) => +(entry.kind === 'question' && names.has(nameOfEntry(entry))));
}

/** Finds the rows that match a query, the best first. */
export function searchRows({ passages }: SearchIndex, rows: readonly QuestionRow[], query: string): FoundRow[] {
  const search = (text: string, among: readonly QuestionRow[]): Match<SearchEntry>[] =>
    searchAmong(passages, text, among);
  const words = splitWords(query.toLowerCase());
  const labels = findLabels(words, rows, passages);
  if (labels.length === 0) return search(query, rows).map(foundRowOf);
  const labeled = rows.filter((row) => labels.every((label) => labelsOf(row).includes(label)));
  const subject = words.filter((word) => !labels.includes(word)).join(' ');
  const found = subject === '' ? labeled.map(({ name }) => ({ name })) : search(subject, labeled).map(foundRowOf);
  // The labels may have been meant as ordinary words, as in "hard disks".
  const unlabeled = rows.filter((row) => !labeled.includes(row));
  const literal = search(query, unlabeled).filter(({ isNamed, isAbout }) => (subject === '' ? isNamed : isAbout));
  return [...found, ...literal.map(foundRowOf)];
}

/** A word isn't a label in a sentence, or in a phrase of the course's questions, such as "new leader". */
function findLabels(
  words: readonly string[],
  rows: readonly QuestionRow[],
  passages: PassageIndex<SearchEntry>,
): string[] {
  if (termsIn(words.join(' ')).length < words.length) return [];
  const known = new Set([...LABELS, ...rows.flatMap(labelsOf)]);
  const startsPhrase = (index: number): boolean => {
    const pair = index < 0 ? [] : words.slice(index, index + 2);
    if (pair.length < 2 || pair.every((word) => known.has(word))) return false;
    return passages.findPhrase(pair.join(' ')).some(({ isAskedInInterviews }) => isAskedInInterviews);
  };
  const labels = words.filter((word, index) => known.has(word) && !startsPhrase(index - 1) && !startsPhrase(index));
  // Beside a subject, "read" nearly always means the operation.
  return words.length > 1 && labels.join() === 'read' ? [] : labels;
}

function labelsOf(row: QuestionRow): string[] {
  return [...difficultiesOf(row), row.result, ...splitWords(row.company?.toLowerCase() ?? '')];
}

function nameOfEntry({ packId, topicId, itemId }: SearchEntry): string {
  return `${packId}/${topicId}/${itemId}`;
}

function foundRowOf({ item, followUp }: Match<SearchEntry>): FoundRow {
  return {
    name: nameOfEntry(item),
    ...(followUp !== undefined && { followUp: { index: followUp, question: item.followUps![followUp]! } }),
  };
}
