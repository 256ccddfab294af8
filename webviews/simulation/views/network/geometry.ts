/** Points and boxes, in pixels from the picture's top left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export type Box = Point & Size;

export function boxAround({ x, y }: Point, width: number, height: number): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

export function centerOf({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

export function overlap(one: Box, other: Box, gap = 0): boolean {
  return (
    one.x < other.x + other.width + gap &&
    other.x < one.x + one.width + gap &&
    one.y < other.y + other.height + gap &&
    other.y < one.y + one.height + gap
  );
}

/** @param aside how far to the right of the line, looking from its start */
export function along(start: Point, end: Point, share: number, aside = 0): Point {
  const dx = end.x - start.x;
  const dy = end.y - start.y;
  const length = Math.sqrt(dx * dx + dy * dy) || 1;
  return { x: start.x + dx * share - (dy / length) * aside, y: start.y + dy * share + (dx / length) * aside };
}

/** An SVG path around a polygon, with rounded corners. */
export function roundedPath(corners: readonly Point[], radius: number): string {
  const curves = corners.map((corner, place) => {
    const [start, end] = [corners.at(place - 1)!, corners[(place + 1) % corners.length]!].map((other) =>
      along(corner, other, radius / Math.hypot(other.x - corner.x, other.y - corner.y)),
    );
    return `${start!.x} ${start!.y}Q${corner.x} ${corner.y} ${end!.x} ${end!.y}`;
  });
  return `M${curves.join('L')}z`;
}

/** The shares of the way from `start` to `end` at which it enters and leaves a box. Undefined if it misses the box. */
export function stretchIn(box: Box, start: Point, end: Point, margin = 0): [first: number, last: number] | undefined {
  const dx = end.x - start.x || Number.EPSILON;
  const dy = end.y - start.y || Number.EPSILON;
  const left = (box.x - margin - start.x) / dx;
  const right = (box.x + box.width + margin - start.x) / dx;
  const top = (box.y - margin - start.y) / dy;
  const bottom = (box.y + box.height + margin - start.y) / dy;
  const first = Math.max(0, Math.min(left, right), Math.min(top, bottom));
  const last = Math.min(1, Math.max(left, right), Math.max(top, bottom));
  return first <= last ? [first, last] : undefined;
}

/** The share of the way from `start`, which is in a box or its disc, at which it leaves that shape and its margin. */
export function exitFrom(box: Box, isDisc: boolean, start: Point, end: Point, margin: number): number {
  if (!isDisc) return stretchIn(box, start, end, margin)?.[1] ?? 0;
  const center = centerOf(box);
  const [dx, dy, x, y] = [end.x - start.x, end.y - start.y, center.x - start.x, center.y - start.y];
  const length = Math.hypot(dx, dy) || 1;
  const [ahead, aside] = [(x * dx + y * dy) / length, (x * dy - y * dx) / length];
  return Math.min(1, (ahead + Math.sqrt(Math.max(0, (box.width / 2 + margin) ** 2 - aside ** 2))) / length);
}
