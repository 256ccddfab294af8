/** Where the picture offers scissors. */
import type { NetworkView } from '../../../../src/shared/contract/simulation/views/network.ts';
import {
  interpolatePoint,
  centerRectAt,
  boundsOf,
  centerOf,
  findCheapest,
  overlaps,
  type Point,
  type Rect,
} from '../../../kit/pictures/geometry.ts';
import type { NetworkLayout } from './layout.ts';
import type { Region } from './regions.ts';
import { edgesOf, type Island } from './islands.ts';

/** The position of a pair of scissors. The first node of each side is the one next to them. */
export interface ScissorsPosition {
  readonly at: Point;
  readonly near: readonly number[];
  readonly far: readonly number[];
}

const SCISSORS = 20;
/** With more servers, the scissors would outnumber everything else. */
const MAX_SERVERS = 9;
/** How far outside the ring the scissors may stand, in the order in which they are tried. */
const OFFSETS = [-24, -38, -10, -52];

export function placeScissors(
  view: NetworkView,
  regions: readonly Region[],
  layout: NetworkLayout,
): ScissorsPosition[] {
  const all = view.nodes.map(({ node }) => node);
  const isServer = (id: number): boolean => view.nodes.some(({ node, kind }) => node === id && kind === 'server');
  const cut = (at: Point, near: readonly number[], right: number): ScissorsPosition => {
    const clients = view.nodes.flatMap(({ node, server }) =>
      server !== undefined && near.includes(server) ? node : [],
    );
    const own = [...new Set([...near, ...clients])];
    return { at, near: own, far: [...new Set([right, ...all.filter((node) => !own.includes(node))])] };
  };
  const between = regions.slice(1).flatMap(({ nodes }, before) => {
    const area = layout.areas[before + 1]!;
    if (area.x === 0) return [];
    const at = { x: area.x - 4, y: area.y + area.height - 14 };
    const near = regions
      .slice(0, before + 1)
      .flatMap((region) => region.nodes)
      .toSorted((one, other) => Number(isServer(one)) - Number(isServer(other)));
    return cut(at, near.toReversed(), nodes.find(isServer) ?? nodes[0]!);
  });
  if (view.groups.length > 0 || all.filter(isServer).length > MAX_SERVERS) return between;
  const slotOf = (node: number): Rect => layout.slots.get(node)!;
  const within = regions.flatMap(({ nodes }) => {
    const row = (view.tiers[1] ?? view.tiers[0] ?? all).filter((node) => nodes.includes(node) && isServer(node));
    return row.slice(1).flatMap((right, index) => {
      const earlier = row.slice(0, index + 1).toReversed();
      const [one, other] = [slotOf(earlier[0]!), slotOf(right)];
      if (view.tiers.length === 0) return cut(besideRing(one, other, layout), earlier, right);
      if (one.y !== other.y) return [];
      const at = { x: (one.x + one.width + other.x) / 2, y: one.y - SCISSORS * 0.7 };
      const above = nodes.filter((node) => !row.includes(node) && centerOf(slotOf(node)).x < at.x);
      return cut(at, [...earlier, ...above], right);
    });
  });
  return [...between, ...within];
}

/** Adds scissors to the outline of each island that the usual ones can't join to the rest again. */
export function addHealing(
  places: readonly ScissorsPosition[],
  islands: readonly Island[],
  { slots, areas }: NetworkLayout,
): ScissorsPosition[] {
  const added = islands.flatMap(({ nodes, outline }): ScissorsPosition | [] => {
    if (places.some(({ near, far }) => nodes.includes(near[0]!) !== nodes.includes(far[0]!))) return [];
    const far = [...slots.keys()].filter((node) => !nodes.includes(node));
    const middles = edgesOf(outline).map(({ start, end }) => interpolatePoint(start, end, 0.5));
    // Messages cross an outline's top and bottom, so the scissors stand as far to the right as they fit.
    const inside = middles.filter(({ x, y }) => x <= boundsOf(areas).width - SCISSORS / 2 && y >= SCISSORS);
    return { at: findCheapest(inside, ({ x }) => -x) ?? middles[0]!, near: nodes, far };
  });
  return [...places, ...added];
}

function besideRing(one: Rect, other: Rect, { slots, areas }: NetworkLayout): Point {
  const places = OFFSETS.map((offset) => interpolatePoint(centerOf(one), centerOf(other), 0.5, offset));
  const isFree = (place: Point): boolean =>
    areas.some((area) => overlaps(centerRectAt(place, { width: 0, height: 0 }), area, -SCISSORS / 2)) &&
    [...slots.values()].every(
      (slot) => !overlaps(centerRectAt(place, { width: SCISSORS, height: SCISSORS }), slot, -6),
    );
  return places.find(isFree) ?? interpolatePoint(centerOf(one), centerOf(other), 0.5);
}
