/** The arrows that only carry writes on to a store, so that no read gets its data through them. */
import { affirms } from '../../drawing/model/mentions.ts';
import { holdsData, type Component, type DesignModel } from '../../drawing/model/model.ts';

interface Read {
  readonly name: string;
  readonly does: string;
}

/**
 * A store that a read's path only reaches through its feeder, the box that carries writes to it. In API → Kafka →
 * Indexer → Search index, Kafka feeds the index, so a search needs an arrow of its own.
 */
export interface Fed {
  readonly feeder: Component;
  readonly store: Component;
}

/**
 * Finds the queue, or the database with a change stream, through which a read would have to get a store's data.
 * @param hops the calls of the path, each after the one that leads to its caller
 */
export function findFeed(
  operation: Read,
  store: Component,
  hops: readonly { readonly from: string; readonly to: string }[],
  model: DesignModel,
): Fed | undefined {
  if (operation.does !== 'reads' || !holdsData(store.role) || isQueue(store)) return undefined;
  /** The feeder behind which each box lies, or null if a read can call it. */
  const feeders = new Map<string, Component | null>();
  for (const { from, to } of hops) {
    const [caller, callee] = [model.components.get(from)!, model.components.get(to)!];
    const feeder = feeders.get(from) ?? (onlyFeeds(caller, callee, operation, model) ? caller : null);
    if (feeders.get(to) !== null) feeders.set(to, feeder);
  }
  const feeder = feeders.get(store.id);
  return feeder ? { feeder, store } : undefined;
}

/** A read can wait its turn in a queue whose arrow names it, or from which arrows lead back to its sender. */
function onlyFeeds(from: Component, to: Component, { name }: Read, model: DesignModel): boolean {
  if (!isQueue(from)) return from.role === 'database' && to.role === 'server';
  const { components, connections } = model;
  const incoming = connections.filter((arrow) => arrow.to === from.id);
  if (incoming.some(({ words }) => affirms(words, [name]))) return false;
  const onward = new Set([from.id]);
  for (const id of onward)
    for (const arrow of connections) {
      const next = components.get(arrow.to)!;
      if (arrow.from === id && (isQueue(next) || !holdsData(next.role))) onward.add(next.id);
    }
  return !incoming.some((arrow) => onward.has(arrow.from));
}

function isQueue({ role }: Component): boolean {
  return role === 'queue' || role === 'pub/sub';
}
