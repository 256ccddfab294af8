/** Single messages on the arrows. An answer is hollow. */
import type { Dot } from './api.ts';
import { arrowsFor } from './figures.ts';
import type { Point } from '../kit/pictures/geometry.ts';
import type { Model } from './model.ts';
import type { BoardScene } from './scene.ts';

/** Dots keep this far to the right, so that calls and answers pass each other. */
const LANE = 5;

export function Dots({ model: { scene, props } }: { readonly model: Model }) {
  return (
    <svg class="art board-dots" aria-hidden="true">
      {props.value.dots?.map((dot) => {
        const at = locateDot(scene, dot);
        return at && <circle key={dot.id} class={dot.isAnswer ? 'answer' : undefined} cx={at.x} cy={at.y} r={3.5} />;
      })}
    </svg>
  );
}

/** Returns a dot's position, or undefined if no arrow joins its ends. */
function locateDot({ connectors, routes }: BoardScene, { from, to, share }: Dot): Point | undefined {
  const along = (ids: readonly string[]): Point[] =>
    ids.flatMap((id) => {
      const { points } = routes.value.get(id)!;
      return connectors.value.some((each) => each.id === id && each.pointsBack) ? points.toReversed() : points;
    });
  const forward = along(arrowsFor({ from, to }, connectors.value));
  const points = forward.length > 0 ? forward : along(arrowsFor({ from: to, to: from }, connectors.value)).reverse();
  const position = share * (points.length - 1);
  const [before, after] = [points[Math.floor(position)], points[Math.ceil(position)]];
  if (!before || !after) return undefined;
  const [start, end] = [points[0]!, points.at(-1)!];
  const aside = LANE / Math.max(1, Math.hypot(end.x - start.x, end.y - start.y));
  return {
    x: before.x + (after.x - before.x) * (position % 1) - aside * (end.y - start.y),
    y: before.y + (after.y - before.y) * (position % 1) + aside * (end.x - start.x),
  };
}
