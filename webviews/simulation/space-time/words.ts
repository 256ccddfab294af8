/** The diagram in words. */
import type { Reach } from './causality.ts';
import type { Columns } from './columns.ts';
import { MARKS } from './marks.ts';
import { formatMoment } from '../time.ts';

/**
 * Describes the selected event and its causal reach.
 * @param title as in the event list; null while it is unknown
 */
export function describeSelected(columns: Columns, event: number, title: string | null, reach: Reach | null): string {
  return `${nameOf(columns, event, title)}; ${describeReach(reach)}.`;
}

export function nameOf(columns: Columns, event: number, title: string | null): string {
  const name = title ?? (columns.labelOf(event) || MARKS[columns.markOf(event)]!.word);
  return `Event ${event}, ${name}, at ${formatMoment(columns.timeOf(event))}`;
}

export function describeReach(reach: Reach | null): string {
  if (reach === null) return 'it happens in the network, so no node knows about it directly';
  return `past: ${countOf(reach.pastCount)}; future: ${countOf(reach.futureCount)}`;
}

export function countOf(events: number): string {
  return events === 1 ? '1 event' : `${events} events`;
}
