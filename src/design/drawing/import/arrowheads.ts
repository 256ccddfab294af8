/** Gives a line the arrowhead that is drawn apart from it: a triangle, a chevron, or two short strokes. */
import { boundingBoxOf, centerOf, distance, gapBetween, lengthOf, rectAt, type Point, type Rect } from './geometry.ts';
import {
  connector,
  extentOf,
  isStroke,
  pathOf,
  type Connector,
  type End,
  type SketchFigure,
  type Sketch,
} from './sketch.ts';

/** The largest size of an arrowhead, in pixels. */
const LARGEST = 40;
const TOUCH = 8;

interface Mark {
  readonly source: SketchFigure | Connector;
  readonly bounds: Rect;
}

const sizeOf = ({ width, height }: Rect): number => Math.max(width, height);

export function withArrowheads(sketch: Sketch): Sketch {
  const isPointed = ({ label, outline, shape }: SketchFigure): boolean =>
    label === '' && (shape === 'diamond' || (shape === 'other' && outline === 'polygon'));
  const marks = [
    ...sketch.figures.filter(isPointed).map((source) => ({ source, bounds: source.bounds })),
    ...sketch.connectors.filter(isStroke).map((source) => ({ source, bounds: extentOf(source) })),
  ].filter(({ bounds }) => sizeOf(bounds) <= LARGEST);
  const used = new Set<SketchFigure | Connector>();

  const headAt = (line: Connector, { point }: End, before: Point): End | undefined => {
    const length = lengthOf(pathOf(line));
    const parts = marks.filter(
      ({ source, bounds }) =>
        source !== line && 1.5 * sizeOf(bounds) < length && gapBetween(bounds, rectAt(point)) <= TOUCH,
    );
    if (!isHead(parts)) return undefined;
    for (const { source } of parts) used.add(source);
    return { point: tipOf(boundingBoxOf(parts.map(({ bounds }) => bounds)), point, before) };
  };
  const withHeads = (line: Connector): Connector => {
    const path = pathOf(line);
    const [start, end] = [headAt(line, line.from, path[1]!), headAt(line, line.to, path.at(-2)!)];
    const ends = { from: { ...line.from, ...start }, to: { ...line.to, ...end } };
    return start || end ? connector({ ...line, ...ends }, { atStart: Boolean(start), atEnd: Boolean(end) }) : line;
  };
  const connectors = sketch.connectors.map((line) => (line.heads === 'none' ? withHeads(line) : line));
  return {
    ...sketch,
    figures: sketch.figures.filter((figure) => !used.has(figure)),
    connectors: connectors.filter((line) => !used.has(line)),
  };
}

/** One straight stroke only continues the line, and so do two that are upright or level. */
function isHead(parts: readonly Mark[]): boolean {
  const isWhole = ({ source }: Mark): boolean => !('bends' in source) || source.bends.length > 0;
  const isSlanted = ({ bounds }: Mark): boolean => Math.min(bounds.width, bounds.height) > 2;
  return parts.some(isWhole) || (parts.length > 1 && parts.some(isSlanted));
}

/** Finds the tip of an arrow. A head in front of the line makes it longer. */
function tipOf(head: Rect, end: Point, before: Point): Point {
  const center = centerOf(head);
  const opposite = { x: 2 * center.x - end.x, y: 2 * center.y - end.y };
  return distance(opposite, before) > distance(end, before) ? opposite : end;
}
