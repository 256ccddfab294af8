/** The line of a message or a link between two nodes. */
import type { Flight } from '../../../../src/shared/contract/views/network.ts';
import type { Line } from '../../../kit/pictures/arrows.ts';
import { routeMessages, type Route, type Stage } from '../../../kit/pictures/message-routes.ts';
import type { Figure } from './figures.ts';
import {
  interpolatePoint,
  centerOf,
  findExitShare,
  clipSegment,
  type Point,
  type Rect,
  type Size,
} from '../../../kit/pictures/geometry.ts';

/** The two directions of a link run this far from its middle. */
export const LANE = 6;
/** The gap between a node and the end of a line. */
const MARGIN = 7;
/** How far an arc between two cards of one row rises: at least, and for each pixel between its ends in each direction. */
const ARC = { least: 50, rightward: 0.336, leftward: 0.096 };
/** A card's line begins this share of the way to its other end, but within these shares of the card from its middle. */
const FAN = { pull: 0.25, width: 0.3, height: 0.45 };

/** A line between two close nodes keeps its middle, and so its direction. */
const MAX_INSIDE = 0.48;

/** Cards of one row are too close for a line between them, so it rises toward the middle of the picture. */
function arcBetween(from: Figure, to: Figure, { height }: Size, aside: number): Line | undefined {
  if (from.isDisc || to.isDisc || from.body.y !== to.body.y) return undefined;
  const [one, other] = [centerOf(from.body), centerOf(to.body)];
  const up = one.y > height / 2 ? -1 : 1;
  const edgeOf = ({ body }: Figure): number => (up < 0 ? body.y : body.y + body.height) + (up * MARGIN) / 2;
  // The two directions of a link are arcs of different heights.
  const inset = Math.sign(other.x - one.x) * (one.x < other.x ? LANE : 4 * LANE);
  const start = { x: one.x + inset, y: edgeOf(from) };
  const end = { x: other.x - inset, y: edgeOf(to) };
  const rise =
    ARC.least + 3 * (aside - LANE) + Math.abs(end.x - start.x) * (one.x < other.x ? ARC.rightward : ARC.leftward);
  return { start, end, bend: { x: (start.x + end.x) / 2, y: start.y + up * rise } };
}

/** Returns the line from the outline of one node to that of the other. */
export function lineBetween(from: Figure, to: Figure, aside = LANE): Line {
  const [one, other] = [anchorOf(from, to), anchorOf(to, from)];
  const [start, end] = [interpolatePoint(one, other, 0, aside), interpolatePoint(one, other, 1, aside)];
  return { start: findExitPoint(from, start, end), end: findExitPoint(to, end, start) };
}

/** A card's lines begin toward their other ends, so that they fan out and leave room for their capsules. */
function anchorOf({ body, isDisc }: Figure, other: Figure): Point {
  const { x, y } = centerOf(body);
  if (isDisc) return { x, y };
  const toward = centerOf(other.body);
  const within = (distance: number, most: number): number => Math.max(-most, Math.min(most, distance * FAN.pull));
  return { x: x + within(toward.x - x, body.width * FAN.width), y: y + within(toward.y - y, body.height * FAN.height) };
}

/** The point at which a line from a node's middle has passed its body and its label. */
function findExitPoint({ body, label, isDisc }: Figure, start: Point, end: Point): Point {
  const pastLabel = label ? (clipSegment(label, start, end, 2)?.[1] ?? 0) : 0;
  return interpolatePoint(
    start,
    end,
    Math.min(MAX_INSIDE, Math.max(findExitShare(body, isDisc, start, end, MARGIN), pastLabel)),
  );
}

/** The nodes' bodies and labels. */
export function areasOf(figures: ReadonlyMap<number, Figure>): Rect[] {
  return [...figures.values()].flatMap(({ body, label }) => (label ? [body, label] : body));
}

/** @param rows the picture's size if the nodes stand in rows, and false if they stand in a ring */
export function routeBetween(from: Figure, to: Figure, rows: Size | false, aside = LANE): Line {
  return (rows ? arcBetween(from, to, rows, aside) : undefined) ?? lineBetween(from, to, aside);
}

/** @param hasRows whether the nodes stand in rows, and not in a ring */
export function routeFlights(
  flights: readonly Flight[],
  figures: ReadonlyMap<number, Figure>,
  stage: Stage,
  hasRows: boolean,
): Route[] {
  const lineOf = ({ from, to }: Flight): Line =>
    routeBetween(figures.get(from)!, figures.get(to)!, hasRows && stage.room);
  return routeMessages(flights, lineOf, { ...stage, obstacles: [...stage.obstacles, ...areasOf(figures)] });
}
