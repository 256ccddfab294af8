/** Keeps a spreadsheet from reading a student's text as a formula. */
import { SEPARATORS, type CsvCell } from './csv.ts';

/** Where a spreadsheet may begin a cell. One that expects another separator ignores our quotes, too. */
const CELL_START = `[${SEPARATORS.join('')}\\r\\n]`;
/** A negative number in a list, such as `[1, -2]`, is no formula. */
const NUMBER_IN_LIST = String.raw`\s*-\d+(?:\.\d+)?(?:, |\s?[\]})]|$)`;
const FORMULA = String.raw`[\s"]*[=+\-@]`;
const BEFORE_FORMULA = new RegExp(
  `^(?=${FORMULA}|[\\t\\r\\n])|(?<=${CELL_START})(?!${NUMBER_IN_LIST})(?=${FORMULA})`,
  'g',
);
const APOSTROPHE = new RegExp(`(?<=^|${CELL_START})'(?=${FORMULA})`, 'g');

/** Puts an apostrophe before each part of a text that a spreadsheet might read as a formula. */
export function asText(value: CsvCell): CsvCell {
  return typeof value === 'string' ? value.replace(BEFORE_FORMULA, "'") : value;
}

/** Undoes `asText`. */
export function withoutApostrophes(text: string): string {
  return text.replace(APOSTROPHE, '');
}
