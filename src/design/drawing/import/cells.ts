/** Finds the queues that people draw as a row of empty cells. */
import { shareWithin } from './geometry.ts';
import { mergeFigures } from './merge.ts';
import type { SketchFigure, Sketch } from './sketch.ts';

const MIN_CELLS = 3;
/** Wider cells are those of a table, or boxes. */
const WIDEST_CELL = 1.25;
/** Hand-drawn cells may miss each other by this share of their height. */
const SLACK = 0.15;

export function withCellsJoined(sketch: Sketch): Sketch {
  const rows: SketchFigure[][] = [];
  for (const cell of sketch.figures.filter(isCell).toSorted((one, other) => one.bounds.x - other.bounds.x)) {
    const row = rows.find((each) => follows(each.at(-1)!, cell));
    if (row) row.push(cell);
    else rows.push([cell]);
  }
  const queues = rows.filter((row) => row.length >= MIN_CELLS && !hasContents(row, sketch));
  const used = new Set(queues.flat());
  const joined = queues.map((row): SketchFigure => ({ ...mergeFigures(row), shape: 'pipe', groups: row[0]!.groups }));
  return { ...sketch, figures: [...sketch.figures.filter((figure) => !used.has(figure)), ...joined] };
}

function isCell({ shape, outline, label, icon, isFrame, bounds }: SketchFigure): boolean {
  const isPlain = shape === 'other' && !outline && !icon && !isFrame;
  return isPlain && label === '' && bounds.width <= WIDEST_CELL * bounds.height;
}

function follows({ bounds: left }: SketchFigure, { bounds: right }: SketchFigure): boolean {
  const misses = [left.x + left.width - right.x, left.y - right.y, left.height - right.height];
  return misses.every((miss) => Math.abs(miss) <= SLACK * left.height);
}

/** Zones and servers stand side by side too, with boxes or names in them. */
function hasContents(row: readonly SketchFigure[], { figures }: Sketch): boolean {
  return figures.some(
    ({ label, bounds }) => label !== '' && row.some((cell) => shareWithin(bounds, cell.bounds) > 0.9),
  );
}
