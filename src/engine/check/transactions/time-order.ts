/** Real-time order with only as many edges as there are vertices. */
import { NO_OPERATION, type GraphBuilder } from './graph.ts';

/** The beginning or end of something at a vertex. */
export interface VertexMoment {
  readonly time: number;
  readonly vertex: number;
  /** The index of the operation behind an edge to or from the vertex. */
  readonly operation?: number;
}

/**
 * Relates everything that has ended to everything that begins later. Something that begins at the exact time of an end
 * doesn't come after it. There is a relay wherever a beginning follows an end, and each relay leads to the next.
 */
export function relateInTime(
  ends: readonly VertexMoment[],
  beginnings: readonly VertexMoment[],
  graph: GraphBuilder,
  kind: number,
): void {
  const waiting = [...ends].sort(byTime);
  let ended = 0;
  let last: number | undefined;
  for (const { time, vertex, operation } of [...beginnings].sort(byTime)) {
    if (ended < waiting.length && waiting[ended]!.time < time) {
      const relay = graph.addRelay();
      if (last !== undefined) graph.add(last, relay, kind);
      for (; ended < waiting.length && waiting[ended]!.time < time; ended++)
        graph.add(waiting[ended]!.vertex, relay, kind, waiting[ended]!.operation);
      last = relay;
    }
    if (last !== undefined) graph.add(last, vertex, kind, NO_OPERATION, operation);
  }
}

function byTime(a: VertexMoment, b: VertexMoment): number {
  return a.time - b.time || a.vertex - b.vertex;
}
