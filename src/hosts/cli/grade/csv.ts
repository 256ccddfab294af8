/** Reads and writes CSV files as spreadsheets do. */
import { dsvFormat } from 'd3-dsv';

export type Cell = string | number;

export interface Sheet {
  readonly separator: string;
  /** The rows above the header, such as a title. */
  readonly above?: readonly (readonly Cell[])[];
  readonly head: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}

export const CSV_LIMITS = { rows: 250_000, cells: 10_000_000 } as const;
/** The header is looked for in this many rows, within this many characters. */
const TOP = { rows: 20, characters: 100_000 } as const;
/** Matches a row with any separator. A cell in quotes may have line breaks. */
const ROW = /(?:(?<![^,;\t\r\n])"(?:[^"]|"")*"|[^\r\n])*(?:\r\n?|\n)?/g;

/** What spreadsheets put between cells. */
export const SEPARATORS = ['\t', ';', ','];
/** Excel reads the separator from such a first line. */
const SEPARATOR_HINT = /^sep=.\r?\n/i;

export class TooManyCells extends Error {}

/**
 * Detects the separator, and drops the table's empty rows. Its rows get the length of the longest.
 * @param start the header's offset
 * @throws TooManyCells as soon as the table exceeds `CSV_LIMITS`
 */
export function parseCsv(text: string, start = findTopRows(text)[0]?.start ?? 0): Sheet {
  const table = text.slice(start);
  const separator = detectSeparator(table);
  const format = dsvFormat(separator);
  let [count, length] = [0, 0];
  const lines = format.parseRows(table, (row) => {
    if (!row.some(Boolean)) return null;
    length = Math.max(length, row.length);
    if (count > CSV_LIMITS.rows || ++count * length > CSV_LIMITS.cells) throw new TooManyCells();
    return row;
  });
  const [head = [], ...rows] = lines.map((row) => Array.from({ length }, (_, column) => row[column] ?? ''));
  const parseRow = (row: readonly string[]): Cell[] => row.map((cell) => parseCell(cell, separator));
  const above = format.parseRows(text.slice(0, start).replace(SEPARATOR_HINT, ''), (row) =>
    parseRow(row.slice(0, row.findLastIndex(Boolean) + 1)),
  );
  return { separator, ...(above.flat().length > 0 && { above }), head, rows: rows.map(parseRow) };
}

/** Whether every text is in quotes, or only one that would otherwise break its row. */
type Quoting = 'always' | 'as-needed';

/** The text of a file. It starts with a byte order mark; otherwise Excel would garble umlauts. */
export function formatCsv({ separator, above = [], head, rows }: Sheet, quoting: Quoting = 'always'): string {
  const lines = [...above, head, ...rows].map((row) =>
    row.map((cell) => formatCell(cell, separator, quoting)).join(separator),
  );
  return `\ufeff${lines.join('\r\n')}\r\n`;
}

/**
 * The rows that may be the header, with their offsets. Each is split by its own separator, because a title may have a
 * comma, or none.
 */
export function findTopRows(text: string): readonly { readonly start: number; readonly cells: readonly string[] }[] {
  return [...text.slice(0, TOP.characters).matchAll(ROW)]
    .filter(({ 0: line }) => !SEPARATOR_HINT.test(line))
    .slice(0, TOP.rows)
    .map(({ 0: line, index }) => ({ start: index, cells: dsvFormat(detectSeparator(line)).parseRows(line)[0] ?? [] }))
    .filter(({ cells }) => cells.some(Boolean));
}

/** Detects the separator, as the candidate that occurs most often in the first line. */
function detectSeparator(text: string): string {
  const [line = ''] = text.trimStart().split('\n', 1);
  const count = (separator: string): number => line.split(separator).length;
  return [';', '\t'].find((separator) => count(separator) > count(',')) ?? ',';
}

/** Only what is written back the same becomes a number, so an id keeps its leading zeros. */
function parseCell(text: string, separator: string): Cell {
  const number = Number(text.replace(',', '.'));
  return formatCell(number, separator) === text ? number : text;
}

function formatCell(cell: Cell, separator: string, quoting: Quoting = 'always'): string {
  if (typeof cell === 'number') return String(cell).replace('.', separator === ';' ? ',' : '.');
  const isQuoted = quoting === 'always' || cell.includes(separator) || /["\r\n]/.test(cell);
  return isQuoted ? `"${cell.replaceAll('"', '""')}"` : cell;
}
