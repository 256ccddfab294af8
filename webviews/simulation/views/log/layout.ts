/** Divides the log view's width, and places the labels of markers so that none covers another. */
import type { LogMarker, LogView } from '../../../../src/shared/contract/views/log.ts';

const PADDING = 8;
/** Below this width, a row's name and result stand above its records. */
const MIN_WIDE = 560;
/** More rows than this have no room for that. */
const MAX_STACKED_ROWS = 6;
const MAX_SIDE_SHARE = 0.24;
const NAME_WIDTH = 124;
const RESULT_WIDTH = 140;
const MAX_COLUMN_WIDTH = 150;
/** Generous for small type, so that nothing has to be measured. */
const LETTER_WIDTH = 6.8;
const LABEL_GAP = 8;

export interface Widths {
  readonly isNarrow: boolean;
  readonly name: number;
  readonly column: number;
  readonly track: number;
  readonly result: number;
}

export function widthsOf({ columns, rows }: Pick<LogView, 'columns' | 'rows'>, width: number): Widths {
  const isNarrow = width < MIN_WIDE && rows.length <= MAX_STACKED_ROWS;
  const side = Math.floor(width * MAX_SIDE_SHARE);
  const name = isNarrow ? 0 : Math.min(side, NAME_WIDTH);
  const result = isNarrow || rows.every((row) => !row.result) ? 0 : Math.min(side, RESULT_WIDTH);
  const room = Math.max(0, width - 2 * PADDING - name - result);
  const column = Math.min(MAX_COLUMN_WIDTH, Math.floor(room / Math.max(1, columns.length)));
  return { isNarrow, name, column, track: column * columns.length, result };
}

/** Blanks as many headings as it takes for the others not to touch. */
export function thinHeadings(headings: readonly string[], { column }: Pick<Widths, 'column'>): string[] {
  const widest = LETTER_WIDTH * Math.max(1, ...headings.map(({ length }) => length));
  const stride = Math.ceil(widest / Math.max(1, column));
  return headings.map((heading, place) => (place % stride === 0 ? heading : ''));
}

export interface PlacedMarker {
  readonly marker: LogMarker;
  /** Of its label. */
  readonly left: number;
  readonly width: number;
}

/** Lines of markers. A label is centered on its marker, inside the track, on the first line that has room for it. */
export function placeMarkers(
  markers: readonly LogMarker[],
  { column, track }: Pick<Widths, 'column' | 'track'>,
): PlacedMarker[][] {
  const lines: PlacedMarker[][] = [];
  for (const marker of markers) {
    const width = Math.min(track, marker.text.length * LETTER_WIDTH + LABEL_GAP);
    const middle = (column * (marker.from + marker.to)) / 2;
    const left = Math.max(0, Math.min(track - width, middle - width / 2));
    const placed = { marker, left, width };
    const line = lines.find((others) => others.every((other) => isBefore(other, placed) || isBefore(placed, other)));
    if (line) line.push(placed);
    else lines.push([placed]);
  }
  return lines;
}

/** Two brackets may meet, but a cursor would cover the end of one. */
function isBefore(one: PlacedMarker, other: PlacedMarker): boolean {
  const hasCursor = [one, other].some(({ marker }) => marker.from === marker.to);
  const gap = other.marker.from - one.marker.to;
  return one.left + one.width <= other.left && (hasCursor ? gap > 0 : gap >= 0);
}
