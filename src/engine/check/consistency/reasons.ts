/**
 * Builds a reason that can be drawn from a cycle of arrows. It includes the arrows from which derived ones follow, down
 * to session order and reads-from.
 */
import type { Registers } from './registers.ts';
import type { RelationEdge, Relation } from './relation.ts';
import type { OrderEdge, ViolationReason } from './verdict.ts';

/** A cycle, and the arrows that its derived arrows follow from. */
export interface OrderConflict {
  readonly cycle: readonly RelationEdge[];
  readonly support: readonly RelationEdge[];
}

/**
 * A shortened cycle, with the arrows that support it.
 * @param cycle arrows that are in the relation or follow from it
 */
export function buildConflict(relation: Relation, cycle: readonly RelationEdge[]): OrderConflict {
  const short = mergeSessionEdges(rotateCycle(cycle));
  const found = new Map(short.map((arrow) => [nameOf(arrow), arrow]));
  const queue = [...short];
  for (const arrow of queue) {
    for (const next of findSupport(relation, arrow)) {
      if (found.has(nameOf(next))) continue;
      found.set(nameOf(next), next);
      queue.push(next);
    }
  }
  return { cycle: short, support: queue.slice(short.length) };
}

/** Rotates a cycle so that it doesn't begin in the middle of a session. */
function rotateCycle(cycle: readonly RelationEdge[]): readonly RelationEdge[] {
  const start = cycle.findIndex(({ kind }, index) => kind !== 'session' || cycle.at(index - 1)!.kind !== 'session');
  return [...cycle.slice(start), ...cycle.slice(0, start)];
}

/** Merges consecutive arrows of a session into one. */
function mergeSessionEdges(way: readonly RelationEdge[]): RelationEdge[] {
  const short: RelationEdge[] = [];
  for (const arrow of way) {
    const last = short.at(-1);
    if (arrow.kind === 'session' && last?.kind === 'session') short[short.length - 1] = { ...last, to: arrow.to };
    else short.push(arrow);
  }
  return short;
}

/** The arrows of a path through the relation. */
export function findPath(relation: Relation, from: number, to: number, below?: number): readonly RelationEdge[] {
  return mergeSessionEdges((relation.way(from, to, below) ?? []).map((number) => relation.at(number)));
}

function findSupport(relation: Relation, { from, to, kind, via, since }: RelationEdge): readonly RelationEdge[] {
  if (via === undefined) return [];
  if (kind === 'overwritten')
    return [...findPath(relation, from, via, since), { from: to, to: via, kind: 'reads-from' }];
  return [{ from: via, to: from, kind: 'reads-from' }, ...findPath(relation, via, to, since)];
}

function nameOf({ from, to, kind }: RelationEdge): string {
  return `${from} ${kind} ${to}`;
}

/**
 * Turns a conflict into the reason why a history violates a model.
 * @param process the process whose view is impossible
 */
export function reasonOf(
  registers: Registers,
  pattern: string,
  message: string,
  { cycle, support }: OrderConflict,
  process?: number,
): ViolationReason {
  const id = (event: number) => registers.events[event]!.id;
  const edgeOf = ({ from, to, kind, via }: RelationEdge): OrderEdge => ({
    from: id(from),
    to: id(to),
    kind,
    ...(via === undefined ? {} : { via: id(via) }),
  });
  const events = new Set([...cycle, ...support].flatMap(({ from, to, via = from }) => [from, to, via]));
  return {
    pattern,
    message,
    operations: [...events].map(id).sort((one, other) => one - other),
    edges: cycle.map(edgeOf),
    support: support.map(edgeOf),
    ...(process === undefined ? {} : { process }),
  };
}
