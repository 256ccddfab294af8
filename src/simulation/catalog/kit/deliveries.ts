/** The messages that nodes have received up to a moment. */
import { emptyRow, EVENT_CODES, type Envelope, type EventId, type TraceView } from '../../../engine/sim/trace.ts';
import type { TracedMoment } from './definition.ts';

export interface Delivered<Message> extends Envelope<Message> {
  readonly event: EventId;
}

/** Every frame asks, and a trace only grows, so each event is read once. */
const scans = new WeakMap<TraceView, { events: number; readonly deliveries: Delivered<unknown>[] }>();

export function deliveriesUntil<Message>({ trace, step }: TracedMoment<Message>): readonly Delivered<Message>[] {
  const scan = scans.get(trace) ?? { events: 0, deliveries: [] };
  scans.set(trace, scan);
  const end = trace.eventsUntil(step);
  const row = emptyRow();
  for (; scan.events < end; scan.events++) {
    trace.read(scan.events, row);
    if (row.code === EVENT_CODES.deliver)
      scan.deliveries.push({ ...(trace.at(scan.events).payload as Envelope), event: scan.events });
  }
  return scan.deliveries.filter(({ event }) => event < end) as Delivered<Message>[];
}
