/** Keeps the arrangement of the original, at the scale at which the whiteboard's boxes don't overlap. */
import { boundingBoxOf, centerOf, gapBetween, transposed, type Point, type Rect } from './geometry.ts';
import { nameOf } from './graph.ts';
import type { SketchFigure } from './sketch.ts';

/** The approximate size of a box on the whiteboard, and the room for an arrow beside it. */
const BOX = { width: 110, height: 70, gap: 40, lineHeight: 15, lineLength: 15 };
const NOTE = { padding: 20, gap: 12, letter: 6.5, lineHeight: 16, lineLength: 29 };
const SCALE = { least: 0.5, most: 3 };
/** This gap is wide enough for an arrow's label, or for the edges of nested frames. */
const WIDEST_GAP = 130;

/** The top left corner of each box and note. Frames need none, because they fit around their boxes. */
export function layOutFigures(
  boxes: readonly SketchFigure[],
  notes: readonly SketchFigure[],
): ReadonlyMap<SketchFigure, Point> {
  const scale = scaleFor(boxes);
  const scaled = ({ bounds }: SketchFigure, { width, height }: Omit<Rect, 'x' | 'y'>): Rect => {
    const { x, y } = centerOf(bounds);
    return { x: x * scale - width / 2, y: y * scale - height / 2, width, height };
  };
  const rects = new Map(boxes.map((box) => [box, scaled(box, { width: BOX.width, height: heightOf(box) })]));
  const design = boundingBoxOf([...rects.values()]);
  for (const note of notes) rects.set(note, moveClearOf([...rects.values()], scaled(note, sizeOfNote(note)), design));
  const all = [...rects.values()];
  const [across, down] = [withoutWideGaps(all), withoutWideGaps(all.map(transposed))];
  const placeOf = ({ x, y }: Point): Point => ({
    x: Math.round(across(x) - across(design.x)),
    y: Math.round(down(y) - down(design.y)),
  });
  return new Map([...rects].map(([figure, rect]) => [figure, placeOf(rect)]));
}

/** Where each x goes once the empty columns are narrowed. With them, the whole board would be too small to read. */
function withoutWideGaps(rects: readonly Rect[]): (x: number) => number {
  const sorted = rects.toSorted((one, other) => one.x - other.x);
  let right = sorted[0]!.x;
  const cuts = sorted.map(({ x, width }) => {
    const excess = Math.max(0, x - right - WIDEST_GAP);
    right = Math.max(right, x + width);
    return { before: x, excess };
  });
  return (x) => cuts.reduce((moved, { before, excess }) => (before <= x ? moved - excess : moved), x);
}

function scaleFor(figures: readonly SketchFigure[]): number {
  const boxes = figures.map((figure) => ({ ...centerOf(figure.bounds), height: heightOf(figure) }));
  const needed = boxes.flatMap((one, index) =>
    boxes.slice(0, index).map((other) => {
      const across = (BOX.width + BOX.gap) / Math.abs(one.x - other.x);
      return Math.min(across, ((one.height + other.height) / 2 + BOX.gap) / Math.abs(one.y - other.y));
    }),
  );
  return Math.min(SCALE.most, Math.max(SCALE.least, ...needed));
}

const heightOf = (box: SketchFigure): number =>
  BOX.height + BOX.lineHeight * Math.floor(nameOf(box).length / BOX.lineLength);

function sizeOfNote({ label }: SketchFigure): Omit<Rect, 'x' | 'y'> {
  const lengths = label.split('\n').map(({ length }) => length);
  const lines = lengths.reduce((sum, length) => sum + Math.ceil(length / NOTE.lineLength), 0);
  const letters = Math.min(NOTE.lineLength, Math.max(...lengths));
  return { width: letters * NOTE.letter + NOTE.padding, height: lines * NOTE.lineHeight + NOTE.padding };
}

/** Moves a note up or down, away from the middle of the design, until it covers nothing. */
function moveClearOf(taken: readonly Rect[], note: Rect, design: Rect): Rect {
  const covered = taken.find((rect) => gapBetween(rect, note) < NOTE.gap - 1);
  if (!covered) return note;
  const isAbove = centerOf(note).y < centerOf(design).y;
  const y = isAbove ? covered.y - NOTE.gap - note.height : covered.y + covered.height + NOTE.gap;
  return moveClearOf(taken, { ...note, y }, design);
}
