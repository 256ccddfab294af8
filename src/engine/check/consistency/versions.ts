/**
 * Derives the order of a key's writes from what was read. A read returns the last write that it sees, so that write
 * overwrote all others that the read sees.
 */
import type { Meter } from './meter.ts';
import type { Pasts } from './pasts.ts';
import { buildConflict, findPath, type OrderConflict } from './reasons.ts';
import { INITIAL, OPEN, type ReadSources } from './registers.ts';
import type { RelationEdge, Relation } from './relation.ts';

const BYTES_OF_AN_ARROW = 100;

/** The reads that count, and the writes that they returned. */
export interface Readings {
  readonly reads: readonly number[];
  readonly sources: ReadSources;
}

/** The arrows form a cycle; `isInitial` if a read found nothing although it sees a write. */
export interface VersionCycle {
  readonly conflict: OrderConflict;
  readonly isInitial: boolean;
}

/**
 * Draws the arrows between writes once, for reads that see what leads to them in the given relation. The new arrows
 * don't make any read see more: they are the order in which a replica applies whichever writes reach it.
 * @param applied records which write comes before which other
 */
export function drawOnce(
  readings: Readings,
  relation: Relation,
  seen: Pasts,
  applied: Pasts,
  meter: Meter,
): VersionCycle | undefined {
  const order = relation.order();
  if (!order) return findCycle(relation);
  seen.compute(relation, order, meter);
  applied.copy(seen, meter);
  const given = relation.count;
  const contradiction = drawRound(readings, relation, seen, applied, () => given, meter);
  return contradiction ?? (relation.order() ? undefined : findCycle(relation));
}

/**
 * Draws arrows between writes until nothing changes. Here reads and writes share one order, so each new arrow can make
 * a read see more writes.
 * @param given the past of each event in the given relation, if already known
 */
export function drawAll(
  readings: Readings,
  relation: Relation,
  pasts: Pasts,
  meter: Meter,
  given?: Pasts,
): VersionCycle | undefined {
  for (let known = given; ; known = undefined) {
    if (known) pasts.copy(known, meter);
    else {
      const order = relation.order();
      if (!order) return findCycle(relation);
      pasts.compute(relation, order, meter);
    }
    const before = relation.count;
    const contradiction = drawRound(readings, relation, pasts, pasts, () => relation.count, meter);
    if (contradiction || relation.count === before) return contradiction;
  }
}

/**
 * Draws one round of arrows between writes.
 * @param since the number of arrows that existed when a read's past was computed
 */
function drawRound(
  { reads, sources }: Readings,
  relation: Relation,
  seen: Pasts,
  applied: Pasts,
  since: () => number,
  meter: Meter,
): VersionCycle | undefined {
  for (const read of reads) {
    const source = sources[read]!;
    const initial = initialConflict(relation, seen, read, source, since(), meter);
    if (initial) return initial;
    if (source === OPEN || source === INITIAL) continue;
    for (const rival of seen.rivals(read, source, applied, meter)) {
      if (applied.has(source, rival)) continue;
      drawArrow(relation, { from: rival, to: source, kind: 'overwritten', via: read, since: since() }, meter);
      applied.join(source, rival);
    }
  }
  return undefined;
}

export function drawArrow(relation: Relation, arrow: RelationEdge, meter: Meter): void {
  relation.add(arrow);
  meter.hold(BYTES_OF_AN_ARROW * relation.count);
}

/**
 * Builds the conflict for a read that found nothing although it sees a write.
 * @param below only arrows with smaller numbers count as a way to see it
 */
export function initialConflict(
  relation: Relation,
  pasts: Pasts,
  read: number,
  source: number,
  below: number,
  meter: Meter,
): VersionCycle | undefined {
  const [write] = source === INITIAL ? pasts.rivals(read, undefined, pasts, meter) : [];
  if (write === undefined) return undefined;
  return {
    conflict: buildConflict(relation, [
      ...findPath(relation, write, read, below),
      { from: read, to: write, kind: 'read-before' },
    ]),
    isInitial: true,
  };
}

export function findCycle(relation: Relation): VersionCycle {
  return {
    conflict: buildConflict(
      relation,
      (relation.cycle() ?? []).map((number) => relation.at(number)),
    ),
    isInitial: false,
  };
}
