/** Places each step's number once, where it covers no earlier one. A step that matters has a word beside its number. */
import type { Arrow, Step } from '../../../../src/shared/contract/views/architecture.ts';
import { boxAround, overlap, type Box } from '../network/geometry.ts';
import { NARROW, type Layout, type Rectangle } from './layout.ts';
import { pointAt, type Point, type Route } from './routes.ts';
import { isLost } from './steps.ts';

export const RADIUS = 9;
const LETTER = 6.8;
/** A number may cover this much of a box's edge, where the box has no text. */
const EDGE = 9;

type Routed = Arrow & { readonly route: Route };

export interface PlacedNumber {
  readonly box: Box;
  readonly word: string;
}

/** @param routed the arrows of each step. A step whose box isn't drawn has no number */
export function placeNumbers(
  steps: readonly Step[],
  routed: readonly (readonly Routed[])[],
  layout: Layout,
): (PlacedNumber | undefined)[] {
  const placed = new Map<Step, PlacedNumber>();
  const texts = [
    ...[...layout.places.values()].map(({ left, top, width, height }) => ({
      x: left + EDGE,
      y: top + EDGE,
      width: width - 2 * EDGE,
      height: height - 2 * EDGE,
    })),
    ...layout.zones.map(({ left, top, width, height }) =>
      boxAround({ x: left + width / 2, y: top + height - 10 }, 70, 14),
    ),
  ];
  const isFree = (box: Box): boolean => [...placed.values()].every((other) => !overlap(box, other.box, 1));
  const isClear = (box: Box): boolean => box.y >= 0 && box.x >= 0 && texts.every((text) => !overlap(box, text));
  // Those with a word need more room, so they choose first.
  for (const step of steps.toSorted((one, other) => wordOf(other, layout).length - wordOf(one, layout).length)) {
    const word = wordOf(step, layout);
    const width = 2 * RADIUS + (word ? (word.length + 2) * LETTER : 0);
    const boxes = spotsFor(step, routed[steps.indexOf(step)]!, layout, width).map(([x, y]) =>
      boxAround({ x, y }, width, 2 * RADIUS),
    );
    const box =
      [...boxes, ...boxes.flatMap(besides)].find((each) => isFree(each) && isClear(each)) ?? boxes.find(isFree);
    if (box) placed.set(step, { box, word });
  }
  return steps.map((step) => placed.get(step));
}

/** The places next to one that is taken. */
function besides(box: Box): Box[] {
  return [1, -1].flatMap((side) => [
    { ...box, x: box.x + side * (box.width + 2) },
    { ...box, y: box.y + side * (box.height + 2) },
  ]);
}

function wordOf(step: Step, { pitch }: Layout): string {
  if (step.isCommit) return 'commit';
  if (pitch < NARROW) return '';
  return isLost(step) ? 'lost' : (step.word ?? '');
}

/** A number sits where one of its arrows starts, or else along one. Without an arrow, it sits on its box. */
function spotsFor({ node, isCommit }: Step, arrows: readonly Routed[], { places }: Layout, size: number): Point[] {
  const onBox = edgesOf(places.get(node)?.cell, size);
  if (arrows.length > 0 && !isCommit)
    return [
      // A question to a whole tier is named where it's answered.
      ...(size > 2 * RADIUS && arrows.length > 1
        ? arrows.flatMap(({ receiver }) => edgesOf(places.get(receiver)?.cell, size))
        : []),
      ...arrows.map(({ route: [start, turn] }): Point => [
        start![0],
        start![1] + Math.sign(turn![1] - start![1]) * (RADIUS - 3),
      ]),
      ...(size > 2 * RADIUS ? onBox : []),
      ...arrows.flatMap(({ route }) => route.slice(1, -1).toReversed()),
      ...arrows.flatMap(({ route }) => [0.5, 0.35, 0.65, 0.2, 0.8].map((share) => pointAt(route, share))),
    ];
  return onBox;
}

function edgesOf(cell: Rectangle | undefined, size: number): Point[] {
  if (!cell) return [];
  const { left, top, width, height } = cell;
  const inset = Math.max(0, Math.min(size / 2 - RADIUS - 8, width / 2 - 44));
  return [top - 4, top + height + 4].flatMap((y) => [left + inset, left + width - inset].map((x): Point => [x, y]));
}
