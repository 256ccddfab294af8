/** The links that the picture draws: those that are cut or changed, that carry traffic, or along which a node waits. */
import type { NetworkView } from '../../../../src/shared/contract/views/network.ts';
import type { Measure } from '../measure.ts';
import type { Figure } from './figures.ts';
import type { Box, Size } from './geometry.ts';
import type { Region } from './regions.ts';
import { freePlace, lineBetween, type Line } from './routes.ts';

interface Link extends Line {
  readonly key: string;
  readonly kind: 'cut' | 'changed' | 'traffic' | 'wait';
  readonly isOneWay: boolean;
  readonly text: string;
  readonly label: Box | null;
}

/** The cuts of a partition are left out, because its line stands for them. */
export function linksOf(
  { cuts, links, waits = [], flights }: NetworkView,
  regions: readonly Region[],
  figures: ReadonlyMap<number, Figure>,
  obstacles: readonly Box[],
  room: Size,
  measure: Measure,
): Link[] {
  const isPartitioned = regions.some(({ side }) => side > 0);
  const isBusy = (node: number): boolean =>
    flights.some(({ from, to, weight }) => weight !== 'routine' && (from === node || to === node));
  const all = [
    ...(isPartitioned ? [] : cuts.map((cut) => ({ ...cut, kind: 'cut' as const, text: '✕ cut' }))),
    ...links.map(({ from, to, label, isFaulty }) => ({
      from,
      to,
      kind: isFaulty ? ('changed' as const) : ('traffic' as const),
      text: label,
    })),
    ...waits.filter(({ from }) => !isBusy(from)).map((wait) => ({ ...wait, kind: 'wait' as const, text: 'waiting' })),
  ];
  const taken = [...obstacles, ...[...figures.values()].flatMap(({ body, label }) => (label ? [body, label] : body))];
  return all.flatMap(({ from, to, kind, text }, place): Link | [] => {
    const isOneWay = !all.some(
      (other) => other.from === to && other.to === from && other.kind === kind && other.text === text,
    );
    if (!isOneWay && from > to) return [];
    const line = lineBetween(figures.get(from)!, figures.get(to)!, isOneWay ? 6 : 0);
    const label = text === '' ? null : freePlace(line, measure(text) + 8, [0, 13, -13], taken, room);
    if (label) taken.push(label);
    return { ...line, key: `${from} ${to} ${place}`, kind, isOneWay: isOneWay && kind !== 'wait', text, label };
  });
}
