/** Reads and writes CSV files as spreadsheets do. */
import Papa from 'papaparse';

export type CsvCell = string | number;

export interface Sheet {
  readonly separator: string;
  /** The rows above the header, such as a title. */
  readonly above?: readonly (readonly CsvCell[])[];
  readonly head: readonly string[];
  readonly rows: readonly (readonly CsvCell[])[];
}

export const CSV_LIMITS = { rows: 250_000, cells: 10_000_000 } as const;
/** The header is looked for in this many lines, within this many characters. */
const TOP = { lines: 20, characters: 100_000 } as const;
/** What spreadsheets put between cells. If several fit a table equally well, the first one counts. */
export const SEPARATORS = ['\t', ';', ','];
/** Excel takes the separator from such a first line, and then ignores the byte order mark. So we don't write it back. */
const SEPARATOR_HINT = /^sep=.\r?\n/i;

export class TooManyCells extends Error {}

/**
 * Detects the separator, and drops the table's empty rows. Its rows get the length of the longest.
 * @param start the header's offset
 * @throws TooManyCells as soon as the table exceeds `CSV_LIMITS`
 */
export function parseCsv(text: string, start = findTopRows(text)[0]?.start ?? 0): Sheet {
  const lines: string[][] = [];
  let length = 0;
  const separator = parseRows(text.slice(start), undefined, (row) => {
    if (!row.some(Boolean)) return;
    length = Math.max(length, row.length);
    if (lines.length > CSV_LIMITS.rows || lines.push(row) * length > CSV_LIMITS.cells) throw new TooManyCells();
  });
  const [head = [], ...rows] = lines.map((row) => Array.from({ length }, (_, column) => row[column] ?? ''));
  const parseRow = (row: readonly string[]): CsvCell[] => row.map((cell) => parseCell(cell, separator));
  const above: CsvCell[][] = [];
  const title = text.slice(0, start).replace(SEPARATOR_HINT, '');
  parseRows(title, separator, (row) => void above.push(parseRow(row.slice(0, row.findLastIndex(Boolean) + 1))));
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

/** The rows that may be the header, with their offsets. Each is split as the table would be that begins there. */
export function findTopRows(text: string): readonly { readonly start: number; readonly cells: readonly string[] }[] {
  const top = text.slice(0, TOP.characters);
  return [...top.matchAll(/[^\r\n]+/g)]
    .slice(SEPARATOR_HINT.test(top) ? 1 : 0, TOP.lines)
    .map(({ index }) => {
      const rows: string[][] = [];
      parseRows(top.slice(index), undefined, (row) => void rows.push(row));
      return { start: index, cells: rows[0] ?? [] };
    })
    .filter(({ cells }) => cells.some(Boolean));
}

/**
 * Passes each row to `take`.
 * @returns the separator. Unless it is given, it is the one that splits the first rows most evenly
 */
function parseRows(text: string, separator: string | undefined, take: (row: string[]) => void): string {
  // A file that somebody has added rows to may mix its line breaks.
  const lines = text.replaceAll(/\r\n?/g, '\n').replace(/\n$/, '');
  const options = { newline: '\n', delimitersToGuess: SEPARATORS } as const;
  const delimiter = separator ?? Papa.parse(lines, { ...options, preview: 1, skipEmptyLines: true }).meta.delimiter;
  Papa.parse<string[]>(lines, { ...options, delimiter, step: ({ data }) => take(data) });
  return delimiter;
}

/** Only what is written back the same becomes a number, so an id keeps its leading zeros. */
function parseCell(text: string, separator: string): CsvCell {
  const number = Number(text.replace(',', '.'));
  return formatCell(number, separator) === text ? number : text;
}

function formatCell(cell: CsvCell, separator: string, quoting: Quoting = 'always'): string {
  if (typeof cell === 'number') return String(cell).replace('.', separator === ';' ? ',' : '.');
  const isQuoted = quoting === 'always' || cell.includes(separator) || /["\r\n]/.test(cell);
  return isQuoted ? `"${cell.replaceAll('"', '""')}"` : cell;
}
