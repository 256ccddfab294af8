/** The components, arrows and notes of a sketch. */
import type { FlowchartShape } from '../reading/flowchart.ts';
import { findArrows, type Stray } from './arrows.ts';
import { findHolder } from './containers.ts';
import { gapBetween, nearest, rectAt } from './geometry.ts';
import { isSchema, assignRoles } from './roles.ts';
import type { SketchArrow, SketchFigure, Sketch } from './sketch.ts';
import { hasColumns, isVersionTitle, titleOf } from './texts.ts';

export interface ImportedGraph {
  /** The title of the page or the version, or an empty string. */
  readonly title: string;
  readonly boxes: readonly SketchFigure[];
  readonly containers: readonly SketchFigure[];
  readonly notes: readonly SketchFigure[];
  readonly arrows: readonly SketchArrow[];
  /** The boxes that may be notes, and the notes that may be boxes. */
  readonly guesses: ReadonlySet<SketchFigure>;
  /** The arrows between a note and a box. */
  readonly ties: readonly SketchArrow[];
  /** The most likely connection for each arrow that has a loose end. */
  readonly missing: readonly Pick<SketchArrow, 'from' | 'to'>[];
  /** Sentences about the drawing as a whole. */
  readonly doubts: readonly string[];
}

export const UNNAMED = 'Unnamed';
const BY_SHAPE: Readonly<Partial<Record<FlowchartShape, string>>> = {
  person: 'Users',
  cylinder: 'Database',
  pipe: 'Queue',
};

/** The columns in a box become a note, because the reader would take them for clues and settings. */
export const hasSchemaInside = ({ label, isTable }: SketchFigure): boolean =>
  label.includes('\n') && (isTable === true || hasColumns(label));

export function nameOf(figure: SketchFigure): string {
  const { label, icon, shape, isFrame } = figure;
  if (hasSchemaInside(figure)) return titleOf(label);
  return label || (icon ?? (isFrame ? 'Group' : (BY_SHAPE[shape] ?? UNNAMED)));
}

export const shapeOf = (box: SketchFigure): FlowchartShape => (isSchema(box) ? 'cylinder' : box.shape);

export function buildGraph(sketch: Sketch): ImportedGraph {
  const { title, figures, doubts } = sketch;
  const { arrows: drawn, strays } = findArrows(sketch);
  // An arrow from one version to the next is no call.
  const all = drawn.filter(({ from, to }) => ![from, to].every((end) => end.isFrame && isVersionTitle(end.label)));
  const roles = assignRoles(figures, all);
  const having = (role: string): readonly SketchFigure[] => figures.filter((figure) => roles.get(figure)?.is === role);
  const isNote = (figure: SketchFigure): boolean => roles.get(figure)?.is === 'note';
  const [boxes, frames] = [having('box'), figures.filter(({ isFrame }) => isFrame)];
  const filled = new Set(boxes.flatMap((box) => findHolders(box, frames)));
  const isPart = (figure: SketchFigure): boolean => roles.get(figure)?.is === 'box' || filled.has(figure);
  const arrows = all.filter(({ from, to }) => isPart(from) && isPart(to));
  const joined = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const titles = frames.filter((frame) => !filled.has(frame) && frame.label !== '').map(titleAbove);
  return {
    title,
    // A shape without a name is decoration if its only arrows are to notes.
    boxes: boxes.filter((box) => box.label !== '' || joined.has(box)),
    containers: frames.filter((each) => filled.has(each) && (each.label !== '' || each.icon || joined.has(each))),
    notes: [...having('note'), ...titles],
    arrows,
    guesses: new Set([...roles].flatMap(([figure, { isGuess }]) => (isGuess ? figure : []))),
    ties: all.filter(({ from, to }) => isNote(from) !== isNote(to)),
    missing: strays.filter(({ figure }) => isPart(figure)).flatMap((stray) => completeArrow(stray, boxes) ?? []),
    doubts,
  };
}

/** The containers around a figure, the innermost first. */
export function findHolders(figure: SketchFigure, containers: readonly SketchFigure[]): readonly SketchFigure[] {
  const holder = findHolder(figure, containers);
  return holder ? [holder, ...findHolders(holder, containers)] : [];
}

function titleAbove({ ids, label, bounds }: SketchFigure): SketchFigure {
  return { ids, label, shape: 'note', bounds: { ...bounds, y: bounds.y - 30, height: 30 }, groups: [] };
}

function completeArrow(
  { figure, side, point }: Stray,
  boxes: readonly SketchFigure[],
): Pick<SketchArrow, 'from' | 'to'> | undefined {
  const other = nearest(boxes, (box) => (box === figure ? Infinity : gapBetween(rectAt(point), box.bounds)));
  return other && (side === 'to' ? { from: figure, to: other } : { from: other, to: figure });
}
