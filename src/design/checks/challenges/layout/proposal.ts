/** The path that we propose for an operation, from the arrows and labels of the drawing. */
import { findFeed } from '../../paths/feeds.ts';
import { PathFinder } from '../../paths/paths.ts';
import { affirms } from '../../../drawing/model/mentions.ts';
import { isOrigin, type Component, type DesignModel } from '../../../drawing/model/model.ts';
import { isCacheFor, isSideCache } from './caches.ts';
import type { ChallengeOperation } from '../challenge.ts';
import { areCopies, replicates, findTier } from './peers.ts';
import { roleIn } from './roles.ts';

/** Proposes a path, as the ids of its boxes in order. */
export function propose(
  traffic: ChallengeOperation,
  all: readonly ChallengeOperation[],
  targets: ReadonlyMap<string, Component>,
  model: DesignModel,
): readonly string[] {
  const start = traffic.from === undefined ? undefined : targets.get(traffic.from);
  const tiers = [...traffic.reaches, ...(traffic.fills ?? [])]
    .flatMap((id) => targets.get(id) ?? [])
    .map((box) => findTier(box, targets, model));
  const goals = tiers.map((tier) => chooseEntry(tier, traffic, model));
  const visits = wayThrough(goals, traffic, all, start, model);
  // A box that calls one of three replicas calls the others too, unless they replicate each other.
  return visits.flatMap((id, index) => {
    const [box, caller] = [model.components.get(id)!, visits[index - 1]];
    const peers = tiers.find((_, each) => goals[each] === box)?.filter((peer) => !visits.includes(peer.id)) ?? [];
    const called = peers.filter(
      (peer) =>
        !areCopies(box, peer, model) && model.connections.some(({ from, to }) => from === caller && to === peer.id),
    );
    return [id, ...called.map((peer) => peer.id)];
  });
}

/**
 * Picks the box at which an operation enters a tier. Writes go to the primary, and reads to a replica that a service
 * calls.
 */
function chooseEntry(tier: readonly Component[], { does }: ChallengeOperation, model: DesignModel): Component {
  const isCalled = ({ id }: Component): boolean =>
    model.connections.some(({ from, to }) => to === id && passesOn(model.components.get(from)!));
  const isReplica = (box: Component): boolean => tier.some((other) => replicates(other, box, model));
  return tier.find((box) => isCalled(box) && isReplica(box) === (does === 'reads')) ?? tier[0]!;
}

function wayThrough(
  goals: readonly Component[],
  traffic: ChallengeOperation,
  all: readonly ChallengeOperation[],
  start: Component | undefined,
  model: DesignModel,
): readonly string[] {
  const operations = all.map(({ name, does, words }) => ({ name, does, words, share: 1 }));
  const finderIn = (drawing: DesignModel, from: Component | undefined): PathFinder =>
    new PathFinder(drawing, operations[all.indexOf(traffic)]!, operations, from);
  // A sweeper or a reconciler may be nearer to the box, but the traffic comes from clients.
  const fromClients = finderIn(withoutJobs(model, traffic), start);
  const fromStart = goals.every((goal) => fromClients.costOf(goal) < Infinity) ? fromClients : finderIn(model, start);
  // "Fan-out worker" is on the way of a post, although the API has a shorter one to the same box.
  const named = [...model.components.values()].filter((box) =>
    box.role === 'cdn' ? isCacheFor(traffic, box) : passesOn(box) && affirms(box.words.slice(0, 1), traffic.words),
  );
  const through = (via: Component, goal: Component, finder = fromStart): readonly string[] => {
    const [there, onward] = [finder.chainTo(via.id), finderIn(model, via).chainTo(goal.id).slice(1)];
    const isDetour =
      onward.slice(0, -1).some((id) => !passesOn(model.components.get(id)!)) || onward.some((id) => there.includes(id));
    return there.length === 0 || onward.length === 0 || isDetour ? [] : [...there, ...onward];
  };
  const visits = goals.flatMap((goal, index) => {
    const before = goals[index - 1];
    const shortest = fromStart.chainTo(goal.id);
    // A worker that also writes to a table gets its work from the queue in front of it.
    const isFetched = !model.connections.some(({ from, to }) => from === shortest.at(-2) && to === goal.id);
    const feeders = model.connections.flatMap(({ from, to }) => (to === goal.id ? model.components.get(from)! : []));
    const queues = isFetched ? feeders.filter(({ role }) => role === 'queue') : [];
    const onward = before ? finderIn(model, before).chainTo(goal.id) : [];
    const ways = [
      before && (passesOn(before) || (traffic.does === 'writes' && isFeed(onward, model))) ? onward : [],
      ...(named.some(({ id }) => shortest.includes(id)) ? [] : named.map((via) => through(via, goal))).filter(
        (way) => !isPolled(way, model) || isPolled(shortest, model),
      ),
      ...queues.map((queue) => through(queue, goal, finderIn(model, start))),
      shortest,
      traffic.does === 'reads' ? finderIn(withReversedArrows(model), start).chainTo(goal.id) : [],
    ];
    const hopsOf = (way: readonly string[]) => way.slice(1).map((to, at) => ({ from: way[at]!, to }));
    // A gateway sends a request one way, so it doesn't reach a further box on another operation's route.
    const forks = ({ from, to }: Record<'from' | 'to', string>): boolean =>
      before !== undefined &&
      model.components.get(from)!.role === 'gateway' &&
      fromStart.isForeignStep(from, to) &&
      !fromStart.chainTo(before.id).includes(to);
    const possible = ways.filter((way) => way.length > 0 && !hopsOf(way).some(forks));
    return possible.find((way) => !findFeed(traffic, goal, hopsOf(way), model)) ?? possible[0] ?? [];
  });
  const cachesOf = (id: string): readonly string[] =>
    model.connections.flatMap(({ from, to }) => {
      const box = model.components.get(to)!;
      return from === id && isSideCache(traffic, box) && !visits.includes(to) ? to : [];
    });
  // The way to a further box begins where it branches off.
  const branching = visits.filter(
    (id, index) => visits.indexOf(id) === index || !visits.slice(0, index).includes(visits[index + 1] ?? id),
  );
  return branching.flatMap((id, index) =>
    id === branching[index - 1]
      ? []
      : index < branching.length - 1 && branching.indexOf(id) === index
        ? [id, ...cachesOf(id)]
        : id,
  );
}

/** Whether a way goes against an arrow, from a store to the box that polls it. */
function isPolled(way: readonly string[], { connections }: DesignModel): boolean {
  return way.slice(1).some((id, index) => !connections.some(({ from, to }) => from === way[index] && to === id));
}

/** Whether a way carries a store's changes on to another box, as change data capture does. */
function isFeed(way: readonly string[], model: DesignModel): boolean {
  return !isPolled(way, model) && way.slice(1, -1).every((id) => passesOn(model.components.get(id)!));
}

function passesOn(box: Component): boolean {
  return ['server', 'gateway', 'queue', 'pub/sub'].includes(roleIn(box));
}

/**
 * Removes the arrows of boxes that act by themselves, unless they are named for the operation or there are no clients.
 */
function withoutJobs(model: DesignModel, { words }: ChallengeOperation): DesignModel {
  const { components, connections } = model;
  const isClient = (id: string): boolean =>
    isOrigin(components.get(id)!) || affirms(components.get(id)!.words.slice(0, 1), words);
  if (!connections.some(({ from }) => isClient(from))) return model;
  return {
    ...model,
    connections: connections.filter(({ from }) => isClient(from) || connections.some(({ to }) => to === from)),
  };
}

/** Adds the reverse of every arrow. People also draw the way that data flows, which is against the way of a read. */
export function withReversedArrows(model: DesignModel): DesignModel {
  const reversed = model.connections.map((arrow) => ({ ...arrow, from: arrow.to, to: arrow.from }));
  return { ...model, connections: [...model.connections, ...reversed] };
}
