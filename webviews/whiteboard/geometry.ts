import type { Point } from '../../src/shared/contract/board.ts';

export type { Point };

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Rect extends Point, Size {}

export type Rects = ReadonlyMap<string, Rect>;

/** The axis along which the arrows of a drawing mostly point. */
export type Axis = 'x' | 'y';

export const centerOf = ({ x, y, width, height }: Rect): Point => ({ x: x + width / 2, y: y + height / 2 });

export function around({ x, y }: Point, { width, height }: Size): Rect {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

export function grown({ x, y, width, height }: Rect, margin: number, top = margin): Rect {
  return { x: x - margin, y: y - top, width: width + 2 * margin, height: height + margin + top };
}

export function boundsOf(rects: readonly Rect[]): Rect {
  if (rects.length === 0) return { x: 0, y: 0, width: 0, height: 0 };
  const x = Math.min(...rects.map((rect) => rect.x));
  const y = Math.min(...rects.map((rect) => rect.y));
  const right = Math.max(...rects.map((rect) => rect.x + rect.width));
  const bottom = Math.max(...rects.map((rect) => rect.y + rect.height));
  return { x, y, width: right - x, height: bottom - y };
}

export function has(rect: Rect, { x, y }: Point): boolean {
  return x >= rect.x && x <= rect.x + rect.width && y >= rect.y && y <= rect.y + rect.height;
}

export function encloses(outer: Rect, inner: Rect): boolean {
  return has(outer, inner) && has(outer, { x: inner.x + inner.width, y: inner.y + inner.height });
}

/** The area that two rectangles share. */
export function overlap(one: Rect, other: Rect): number {
  const width = Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x);
  const height = Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y);
  return Math.max(0, width) * Math.max(0, height);
}

/** Swaps x and y if the axis is y, so that code for left to right also serves top to bottom. */
export function turned(rect: Rect, axis: Axis): Rect {
  return axis === 'x' ? rect : { x: rect.y, y: rect.x, width: rect.height, height: rect.width };
}

/** The first of the items with the least cost. */
export function cheapest<Item>(items: Iterable<Item>, costOf: (item: Item) => number): Item | undefined {
  let [best, least]: [Item | undefined, number] = [undefined, Infinity];
  for (const item of items) {
    const cost = costOf(item);
    if (cost < least) [best, least] = [item, cost];
  }
  return best;
}
