/** Leads the board's arrows and messages from card to card, and finds a free place for each label. */
import type { Arrow, BoardView } from '../../../../src/shared/contract/views/board.ts';
import type { Measure } from '../measure.ts';
import { along, centerOf, type Box, type Point, type Size } from '../network/geometry.ts';
import { freePlace, routesAlong, type Line, type Route } from '../network/routes.ts';

export interface Outline extends Box {
  readonly isRound: boolean;
}

export interface DrawnArrow extends Line {
  readonly arrow: Omit<Arrow, 'from' | 'to'>;
  readonly label: Box | null;
  /** Whether a message has just arrived on its way, and hides it until the clock moves on. */
  readonly isCovered: boolean;
}

const MARGIN = 3;
/** The two directions between two cards run this far from the middle. */
const LANE = 8;
/** An arrow that goes back along a bold one runs this share of their cards' common width from it. */
const RETURN_LANE = 0.44;
/** A request that runs sideways has its label above that of its answer. */
const SIDEWAYS_LANE = -13;
/** On a shorter arrow, a bold label would hide that the line is dashed. */
const SHORTEST_LABELED = 44;
const ARC_DEPTH = 44;
export const BOLD_PADDING = 18;
/** Cards that face each other for this long are joined by a horizontal or vertical line. */
const LEAST_FACING = 36;

export function linesOf(
  { cards, arrows, flights, grid: { isSideways } }: BoardView,
  outlines: ReadonlyMap<string, Outline>,
  room: Size,
  measure: Measure,
): { readonly routes: Route[]; readonly arrows: DrawnArrow[] } {
  const idOf = (node: number): string => cards.find((card) => card.node === node)!.id;
  const endsOf = ({ from, to, part }: BoardView['flights'][number]): [string, string] => {
    const owner = cards.find(({ id }) => id === part)?.partOf;
    return [from === owner ? part! : idOf(from), to === owner ? part! : idOf(to)];
  };
  const areDrawn = (...ids: string[]): boolean => ids.every((id) => outlines.has(id));
  // A frame, or a card with a filled grid, is the ground on which arrows run. At a group, they end.
  const grounds = new Set(
    cards.flatMap(({ id, covers, grid, shape }) => (covers || (grid?.isFilled && shape !== 'group') ? id : [])),
  );
  const holders = new Set(cards.flatMap(({ id, members }) => (members ? id : [])));
  const taken: Box[] = [...outlines].flatMap(([id, outline]) => (grounds.has(id) || holders.has(id) ? [] : outline));
  const frames = new Set(cards.flatMap(({ id, covers }) => (covers ? id : [])));
  const solid = [...outlines].flatMap(([id, outline]) => (frames.has(id) ? [] : outline));
  const line = (from: string, to: string, aside: number): Line => {
    const [start, end] = [outlines.get(from)!, outlines.get(to)!];
    if (isSideways) return lineBetween(nearSide(pastOthers(start, end, solid), end), nearSide(end, start), aside);
    if (grounds.size === 0) return lineBetween(start, end, aside);
    return arcAround(start, end, solid) ?? lineBetween(nearEnd(start, end), nearEnd(end, start), aside);
  };
  const routes = routesAlong(
    flights.filter((flight) => areDrawn(...endsOf(flight))),
    (flight) => line(...endsOf(flight), LANE),
    taken,
    [],
    room,
    measure,
  );
  taken.push(...routes.flatMap(({ capsule, flight }) => (capsule && flight.fate !== 'arrived' ? capsule : [])));
  const messagesOn = ({ from, to }: Arrow): BoardView['flights'] =>
    flights.filter((flight) => flight.weight !== 'routine' && endsOf(flight).every((id) => id === from || id === to));
  const drawn = arrows
    .filter((arrow) => areDrawn(arrow.from, arrow.to) && messagesOn(arrow).every(({ fate }) => fate === 'arrived'))
    .toSorted((one, other) => Number(other.isBold ?? false) - Number(one.isBold ?? false))
    .map((arrow): DrawnArrow => {
      const isReturn =
        !arrow.isBold && arrows.some(({ from, to, isBold }) => isBold && from === arrow.to && to === arrow.from);
      const shared = sharedWidth(outlines.get(arrow.from)!, outlines.get(arrow.to)!);
      const isAnswered = arrows.some(({ from, to }) => from === arrow.to && to === arrow.from);
      const lane = isSideways ? (isAnswered ? SIDEWAYS_LANE : 0) : isReturn ? RETURN_LANE * shared : 0;
      const way = line(arrow.from, arrow.to, lane);
      const width = measure(arrow.text) + (arrow.isBold ? BOLD_PADDING : 6);
      const beside = width / 2 + MARGIN;
      const isShort =
        arrow.isBold &&
        arrow.isDashed &&
        Math.hypot(way.end.x - way.start.x, way.end.y - way.start.y) < SHORTEST_LABELED;
      const besideReturn = isSideways ? [-12, 12] : [beside, beside + 13];
      const asides = isReturn ? besideReturn : isShort ? [beside + 6, -beside - 6, 0] : [0, 13, -13, 26, -26];
      const label = arrow.text ? freePlace(way, width, asides, taken, room) : null;
      if (label) taken.push(label);
      return { ...way, arrow, label, isCovered: messagesOn(arrow).length > 0 };
    });
  return { routes, arrows: drawn };
}

/** Undefined unless another card of their row stands between two cards. The line then swings below the row. */
function arcAround(from: Box, to: Box, cards: readonly Box[]): Line | undefined {
  const [left, right] = from.x < to.x ? [from, to] : [to, from];
  const isBetween = ({ x, y }: Box): boolean => y === from.y && x > left.x && x < right.x;
  if (from.y !== to.y || !cards.some(isBetween)) return undefined;
  const [start, end] = [from, to].map((box): Point => ({ x: centerOf(box).x, y: box.y + box.height + MARGIN })) as [
    Point,
    Point,
  ];
  return { start, end, bend: { x: (start.x + end.x) / 2, y: start.y + ARC_DEPTH } };
}

/** The corner of a card that is nearest to a card of another row. A line between their middles would cross others. */
function nearEnd(card: Outline, other: Outline): Outline {
  if (facing(card, other, 'x', 'width') !== undefined || facing(card, other, 'y', 'height') !== undefined) return card;
  const width = Math.min(card.width, 2 * LEAST_FACING);
  const x = centerOf(other).x > centerOf(card).x ? card.x + card.width - width : card.x;
  return { ...card, x, y: other.y > card.y ? card.y + card.height : card.y, width, height: 0 };
}

/** The part of a card's side that is nearest to a card of another column. */
function nearSide(card: Outline, other: Outline): Outline {
  if (facing(card, other, 'x', 'width') !== undefined || facing(card, other, 'y', 'height') !== undefined) return card;
  const height = Math.min(card.height, LEAST_FACING);
  const y = centerOf(other).y > centerOf(card).y ? card.y + card.height - height : card.y;
  return { ...card, x: other.x > card.x ? card.x + card.width : card.x, y, width: 0, height };
}

/** The right end of a card, if a narrower one stands between it and a card below. */
function pastOthers(card: Outline, below: Box, cards: readonly Box[]): Outline {
  const between = cards.find(({ x, y }) => x === card.x && x === below.x && y > card.y && y < below.y);
  const x = between ? between.x + between.width : card.x;
  return x < card.x + card.width ? { ...card, x, width: card.x + card.width - x } : card;
}

/** From the outline of one card to that of the other. */
export function lineBetween(from: Outline, to: Outline, aside: number): Line {
  const [x, y] = [facing(from, to, 'x', 'width'), facing(from, to, 'y', 'height')];
  const [a, b] = [from, to].map((box): Point => ({ x: x ?? centerOf(box).x, y: y ?? centerOf(box).y })) as [
    Point,
    Point,
  ];
  const [start, end] = [along(a, b, 0, aside), along(a, b, 1, aside)];
  return { start: leaving(from, start, end), end: leaving(to, end, start) };
}

/** The width over which two cards face each other. A slanted line's lanes have to be closer, to meet both cards. */
function sharedWidth(one: Box, other: Box): number {
  return Math.max(LEAST_FACING, Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x));
}

/** The middle of the stretch that two boxes share on an axis. */
function facing(one: Outline, other: Outline, axis: 'x' | 'y', extent: 'width' | 'height'): number | undefined {
  const first = Math.max(one[axis], other[axis]);
  const last = Math.min(one[axis] + one[extent], other[axis] + other[extent]);
  const least = Math.min(LEAST_FACING, one[extent], other[extent]);
  // Outlines are rounded to whole pixels.
  return last - first >= least - 1 && !(one.isRound && other.isRound) ? (first + last) / 2 : undefined;
}

function leaving(box: Outline, start: Point, end: Point): Point {
  const center = centerOf(box);
  const covers = ({ x, y }: Point): boolean =>
    box.isRound
      ? Math.hypot(x - center.x, y - center.y) < box.width / 2 + MARGIN
      : Math.abs(x - center.x) < box.width / 2 + MARGIN && Math.abs(y - center.y) < box.height / 2 + MARGIN;
  const length = Math.hypot(end.x - start.x, end.y - start.y) || 1;
  let distance = 0;
  while (distance < length && covers(along(start, end, distance / length))) distance++;
  return along(start, end, distance / length);
}
