/** Draws messages as arrows: dashed while they are in flight, with a cross if they were lost. */
import { outlineHead } from '../../kit/pictures/arrows.ts';
import { interpolatePoint, distance } from '../../kit/pictures/geometry.ts';
import { arrowOf, toPoint, type MessageArrow } from './arrows.ts';
import { relationTo } from './causality.ts';
import { NONE } from './columns.ts';
import type { Ink } from './pen.ts';
import { FAINT, type DiagramScene } from './scene.ts';
import { TEXT_HEIGHT, type Sheet, type Spot } from './sheet.ts';
import { spanOf } from './viewport.ts';

/** With more arrows than this, heads would only be specks. */
const MAX_HEADS = 700;
const MAX_LABELS = 60;
/** A label stands nearer to the start, because arrows to several nodes diverge there, and others cross in the middle. */
const LABEL_SHARE = 0.42;
/** What has to show of a flat arrow beside its label. */
const BESIDE_LABEL = 30;

const HEAD = 7;
/** The distance of the arrow's tip from the center of the line. */
const TIP = 3;
/** How far a message from a node to itself leaves the node's line. */
const DETOUR = 16;

/** Everything that is drawn with a single stroke. */
interface Batch {
  readonly ink: Ink;
  readonly alpha: number;
  readonly flying: boolean;
  readonly hollow: boolean;
  readonly segments: number[];
  readonly heads: number[];
}

/** The messages in flight within the plot; none if there are too many. */
export function arrowsIn({ history, view, present, limits }: DiagramScene): readonly MessageArrow[] {
  const { from, to } = spanOf(view);
  const arrows: MessageArrow[] = [];
  const complete = history.flights.between(from, to, (send) => {
    arrows.push(arrowOf(history.columns, view, send, present));
    return arrows.length <= limits.arrows;
  });
  return complete ? arrows : [];
}

export function paintMessages(sheet: Sheet, scene: DiagramScene, arrows: readonly MessageArrow[]): void {
  const { columns } = scene.history;
  const batches = new Map<string, Batch>();
  const crosses: { readonly at: MessageArrow['to']; readonly alpha: number }[] = [];
  const withHeads = arrows.length <= MAX_HEADS;
  for (const arrow of arrows) {
    const { ink, hollow } = scene.markOf(columns.labelOf(arrow.send));
    const alpha = strengthOf(scene, arrow.send) * (withHeads ? 1 : 0.6);
    const flying = arrow.fate === 'flying';
    const key = `${ink} ${alpha} ${flying} ${hollow}`;
    const batch: Batch = batches.get(key) ?? { ink, alpha, flying, hollow, segments: [], heads: [] };
    batches.set(key, batch);
    addWay(arrow, batch.segments);
    if (arrow.fate === 'delivered' && withHeads) addHead(arrow, batch.heads);
    if (arrow.fate === 'lost' && withHeads) crosses.push({ at: arrow.to, alpha });
  }
  for (const { ink, alpha, flying, hollow, segments, heads } of batches.values()) {
    sheet.lines(segments, { ink, width: withHeads ? 1.3 : 1, alpha, ...(flying && { dash: [5, 4] }) });
    const outline = { fill: { ink: 'surface' }, stroke: { ink, alpha, width: 1.2 } } as const;
    sheet.figures(heads, 3, hollow ? outline : { fill: { ink, alpha } });
  }
  for (const { at, alpha } of crosses) sheet.shape('cross', sheet.point(...at), 'red', alpha);
}

/** A message belongs to the past if its delivery does, and to the future if its sending does. */
function strengthOf({ history: { columns }, reach }: DiagramScene, send: number): number {
  if (reach === null) return 1;
  const sent = relationTo(reach, columns, columns.originOf(send));
  if (sent === 'future' || sent === 'self') return 1;
  const end = columns.endOf(send);
  if (end === NONE || columns.wayOf(end) !== 'arrives') return end === reach.event ? 1 : FAINT;
  const taken = relationTo(reach, columns, end);
  return taken === 'past' || taken === 'self' ? 1 : FAINT;
}

/** A message from a node to itself makes a detour. */
function findTurn({ from, to }: MessageArrow): MessageArrow['to'] | undefined {
  return from[1] === to[1] ? [(from[0] + to[0]) / 2, to[1] + DETOUR] : undefined;
}

function addWay(arrow: MessageArrow, segments: number[]): void {
  const turn = findTurn(arrow);
  segments.push(...arrow.from, ...(turn ? [...turn, ...turn] : []), ...arrow.to);
}

function addHead(arrow: MessageArrow, heads: number[]): void {
  const [start, end] = [toPoint(findTurn(arrow) ?? arrow.from), toPoint(arrow.to)];
  const tip = interpolatePoint(end, start, TIP / (distance(start, end) || 1));
  for (const { x, y } of outlineHead({ start, end: tip }, HEAD)) heads.push(x, y);
}

/** Labels arrows if there is room. */
export function paintTypes(sheet: Sheet, scene: DiagramScene, arrows: readonly MessageArrow[]): void {
  if (arrows.length > MAX_LABELS) return;
  for (const { send, from, to } of arrows) {
    const [start, end] = [sheet.point(...from), sheet.point(...to)];
    const text = scene.history.columns.labelOf(send);
    // On a steep arrow the text crosses it; on a flat one it runs along it, and mustn't hide it.
    const isFlat = Math.abs(end.y - start.y) < 3 * TEXT_HEIGHT;
    if (isFlat && scene.ruler(text, 'small') > Math.abs(end.x - start.x) - BESIDE_LABEL) continue;
    const spot: Spot = { ...interpolatePoint(start, end, LABEL_SHARE), anchor: 'middle' };
    sheet.label(text, [spot], { ink: 'text', alpha: strengthOf(scene, send) < 1 ? 0.5 : 1 });
  }
}
