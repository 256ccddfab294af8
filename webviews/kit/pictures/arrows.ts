/** The lines of arrows, their heads, and the places of their labels. */
import {
  interpolatePoint,
  centerRectAt,
  distance,
  formatPoint,
  traceTurn,
  type Point,
  type Rect,
  type Size,
} from './geometry.ts';
import { keepInside, placeLabel, type LabelCandidate, type LabelSurroundings } from './labels.ts';

/** A line is straight unless it has a bend or corners. */
export interface ArrowLine {
  readonly start: Point;
  readonly end: Point;
  /** The control point of a curve. */
  readonly bend?: Point;
  /** The points at which it turns on its way around other things. */
  readonly corners?: readonly Point[];
}

export const LABEL_HEIGHT = 22;
/** The distance between two rows of candidates beside a line. */
export const LABEL_STEP = 13;
const LABEL_GAP = 2;
/** Where a label may stand along its line, from the best place to the worst. Each costs one more than the last. */
const SHARES = [0.5, 0.62, 0.38, 0.72, 0.28, 0.82, 0.18];
const DIRECTIONS = 24;
const HEAD = 9;
const CORNER_RADIUS = 8;

/** The straight stretches of a line that has no bend. */
export function listLegs({ start, corners = [], end }: ArrowLine): ArrowLine[] {
  return [...corners, end].map((point, index) => ({ start: corners[index - 1] ?? start, end: point }));
}

export const measureLine = (line: ArrowLine): number =>
  listLegs(line).reduce((sum, leg) => sum + distance(leg.start, leg.end), 0);

/** @param aside how far to the right of the line, looking from its start */
export function pointOn(line: ArrowLine, share: number, aside = 0): Point {
  const { start, end, bend, corners } = line;
  if (bend)
    return interpolatePoint(interpolatePoint(start, bend, share), interpolatePoint(bend, end, share), share, aside);
  if (!corners) return interpolatePoint(start, end, share, aside);
  let left = share * measureLine(line);
  for (const leg of listLegs(line)) {
    const length = distance(leg.start, leg.end);
    if (left < length) return interpolatePoint(leg.start, leg.end, left / length, aside);
    left -= length;
  }
  return end;
}

/** The beginning of a straight or bent line, up to a share of its way. */
export function cutLine(line: ArrowLine, share: number): ArrowLine {
  const { start, bend } = line;
  return { start, end: pointOn(line, share), ...(bend && { bend: interpolatePoint(start, bend, share) }) };
}

export function traceLine({ start, end, bend, corners = [] }: ArrowLine): string {
  if (bend) return `M${formatPoint(start)}Q${formatPoint(bend)} ${formatPoint(end)}`;
  const turns = corners.map((corner, index) =>
    traceTurn(corners[index - 1] ?? start, corner, corners[index + 1] ?? end, CORNER_RADIUS),
  );
  return `M${[formatPoint(start), ...turns, formatPoint(end)].join('L')}`;
}

/** The corners of the arrowhead whose tip is the line's end. */
export function outlineHead({ start, end, bend, corners }: ArrowLine, size = HEAD): Point[] {
  const from = bend ?? corners?.at(-1) ?? start;
  const base = 1 - size / Math.max(1, distance(from, end));
  return [interpolatePoint(from, end, base, size / 2), end, interpolatePoint(from, end, base, -size / 2)];
}

export const traceHead = (line: ArrowLine, size?: number): string =>
  `M${outlineHead(line, size).map(formatPoint).join('L')}z`;

/** Returns the path of a cross, which takes the place of the arrowhead of a message that was lost. */
export function traceCross({ x, y }: Point, size = 10): string {
  return `M${formatPoint({ x: x - size / 2, y: y - size / 2 })}l${size} ${size}m0 ${-size}l${-size} ${size}`;
}

export interface LabelWish {
  readonly width: number;
  /** Distances to the right of the line, which come before all others. */
  readonly preferred?: readonly number[];
  /** How far from the line the label may stand otherwise. Without a reach, only the preferred distances are tried. */
  readonly reach?: number;
  /** Whether the label may also stand beyond the line's ends, in case there is no room on either side. */
  readonly mayPassEnds?: boolean;
}

/** The label's box, or null if there is no room. Its cost is about its distance from the line in pixels. */
export function placeOnLine(
  line: ArrowLine,
  wish: LabelWish,
  surroundings: LabelSurroundings & { readonly room: Size },
): Rect | null {
  const candidates = listCandidates(line, wish, surroundings.room);
  return placeLabel(candidates, { gap: LABEL_GAP, ...surroundings })?.boxes[0] ?? null;
}

function* listCandidates(line: ArrowLine, wish: LabelWish, room: Size): Generator<LabelCandidate> {
  const { width, preferred = [], reach = -1, mayPassEnds } = wish;
  const candidateAt = (center: Point, cost: number): LabelCandidate => ({
    boxes: [keepInside(centerRectAt(center, { width, height: LABEL_HEIGHT }), room.width)],
    cost,
  });
  const rows = preferred.map((aside) => [aside]);
  for (let aside = 0; aside <= reach; aside += LABEL_STEP) rows.push(aside === 0 ? [0] : [aside, -aside]);
  for (const [row, asides] of rows.entries())
    for (const [index, share] of SHARES.entries())
      for (const aside of asides) yield candidateAt(pointOn(line, share, aside), row * LABEL_STEP + index);
  if (!mayPassEnds) return;
  const length = distance(line.start, line.end) || 1;
  // A line that passes other nodes may only have room between the places that were tried.
  for (let gone = 0; gone < length + LABEL_STEP; gone += LABEL_STEP / 4)
    yield candidateAt(pointOn(line, gone / length), rows.length * LABEL_STEP + SHARES.length);
  for (let beyond = LABEL_STEP; beyond <= reach; beyond += LABEL_STEP)
    for (const share of [-beyond / length, 1 + beyond / length])
      yield candidateAt(
        interpolatePoint(line.start, line.end, share),
        rows.length * LABEL_STEP + SHARES.length + beyond,
      );
  // In a crowded picture, the nearest free place may lie in any direction.
  const middle = pointOn(line, 0.5);
  for (let radius = LABEL_STEP; radius <= reach; radius += LABEL_STEP)
    for (let turn = 0; turn < DIRECTIONS; turn++) {
      const angle = (2 * Math.PI * turn) / DIRECTIONS;
      yield candidateAt(
        { x: middle.x + radius * Math.cos(angle), y: middle.y + radius * Math.sin(angle) },
        rows.length * LABEL_STEP + SHARES.length + reach + radius,
      );
    }
}
