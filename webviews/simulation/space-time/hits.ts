/**
 * Finds the item under the pointer: a mark, the end of an arrow, or, if there is no room for marks, the nearest event
 * on a line.
 */
import { findCheapest, distance, distanceToSegment } from '../../kit/pictures/geometry.ts';
import { toPoint } from './arrows.ts';
import { NONE, type Columns } from './columns.ts';
import type { DrawnItems } from './scene.ts';
import { acrossOf, axesOf, lineAt, timeAt, type Viewport } from './viewport.ts';

/** The distance in pixels at which the pointer hits the center of a mark, and an arrow. */
const MARK_REACH = 9;
const ARROW_REACH = 5;
/** The hit distance for a line whose events have no marks. */
const LINE_REACH = 24;

export function eventAt(
  columns: Columns,
  view: Viewport,
  { marks, arrows, detailed }: DrawnItems,
  x: number,
  y: number,
): number | null {
  const mark = findNearest(marks, (each) => distance(each, { x, y }), MARK_REACH);
  if (mark) return mark.id;
  const { along, across } = axesOf(view, x, y);
  const point = toPoint([along, across]);
  const arrow = findNearest(
    arrows,
    ({ from, to }) => distanceToSegment(point, toPoint(from), toPoint(to)),
    ARROW_REACH,
  );
  if (arrow) {
    const isNearStart = distance(point, toPoint(arrow.from)) <= distance(point, toPoint(arrow.to));
    const end = columns.endOf(arrow.send);
    return isNearStart || end === NONE ? arrow.send : end;
  }
  if (detailed) return null;
  const line = lineAt(view, across);
  if (Math.abs(acrossOf(view, line) - across) > LINE_REACH) return null;
  const event = columns.nearestOn(line, timeAt(view, along));
  return event === NONE ? null : event;
}

function findNearest<Item>(items: readonly Item[], measure: (item: Item) => number, reach: number): Item | undefined {
  // Later items are drawn on top of earlier ones.
  const nearest = findCheapest(items.toReversed(), measure);
  return nearest && measure(nearest) <= reach ? nearest : undefined;
}
