/** The way of each operation to the target boxes: the one that the candidate walked, or else the one we propose. */
import type { Approach, ChallengePath } from '../../../shared/contract/challenge.ts';
import type { Link } from '../../../shared/util/legs.ts';
import { linksIn, PathFinder } from '../paths/paths.ts';
import { affirms } from '../../drawing/model/mentions.ts';
import { holdsData, type Component, type DesignModel } from '../../drawing/model/model.ts';
import type { Operation, Traffic } from './challenge.ts';
import { roleIn } from './roles.ts';

export interface Route<Of extends Operation = Traffic> {
  readonly traffic: Of;
  /** The ids of its boxes in order, as the candidate has named them or we propose them. A box can come again. */
  readonly visits: readonly string[];
  /** All of those boxes. Each comes after its caller. */
  readonly walked: readonly Stop[];
  /** Those that can decide a run: the target boxes, the way to them, and the caches beside it. */
  readonly stops: readonly Stop[];
  /** The arrows that it takes, including one that leads to a box again. */
  readonly hops: readonly Link[];
  /** A target box that it doesn't reach. */
  readonly missed: Component | undefined;
}

export interface Stop {
  readonly box: Component;
  /** Missing where the operation starts. */
  readonly caller?: Stop;
  /** Whether the drawing lacks the arrow from its caller. */
  readonly isUndrawn?: boolean;
  /** The queue, or the table that is polled, where the work last waited. Missing while a user waits for it. */
  readonly buffer?: Component | undefined;
}

/** @param proposal by default, the way that the labels suggest */
export function routeOf<Of extends Operation>(
  traffic: Of,
  all: readonly Operation[],
  targets: ReadonlyMap<string, Component>,
  model: DesignModel,
  { paths }: Approach,
  proposal?: readonly string[],
): Route<Of> {
  const goals = traffic.reaches.map((id) => targets.get(id)!);
  const filled = (traffic.fills ?? []).flatMap((id) => targets.get(id) ?? []);
  const start = traffic.from === undefined ? undefined : targets.get(traffic.from);
  const said = Object.hasOwn(paths, traffic.name) ? paths[traffic.name]!.filter((id) => model.components.has(id)) : [];
  const visits = said.length > 0 ? said : (proposal ?? propose(traffic, all, [...goals, ...filled], start, model));
  const walked = stopsAlong(visits, traffic, model);
  const needed = new Set(walked.filter(({ box }) => [...targets.values()].includes(box)).flatMap(chainTo));
  const isLookup = ({ box, caller }: Stop): boolean => isSideCache(traffic, box) && needed.has(caller!);
  const missed = goals.find((goal) => !walked.some(({ box }) => box === goal));
  const stops = missed ? walked : walked.filter((stop) => needed.has(stop) || isLookup(stop));
  return { traffic, visits, walked, stops, hops: hopsAlong(visits, walked, model), missed };
}

/** A route as the candidate sees it. */
export function pathOf({ traffic, visits, walked, hops }: Route<Operation>, rate?: number): ChallengePath {
  const undrawn = walked.find(({ isUndrawn }) => isUndrawn);
  return {
    operation: traffic.name,
    ...(rate !== undefined && { rate }),
    path: visits,
    hops,
    ...(undrawn && { undrawn: { from: undrawn.caller!.box.id, to: undrawn.box.id } }),
  };
}

/** The stops from the start through this one. */
export function chainTo(stop: Stop): readonly Stop[] {
  return stop.caller ? [...chainTo(stop.caller), stop] : [stop];
}

export function isCacheFor({ hitRate, cachedBy }: Operation, box: Component): boolean {
  const role = roleIn(box);
  return hitRate !== undefined && (role === 'cache' || role === 'cdn') && (cachedBy?.includes(role) ?? true);
}

/** Whether an in-process cache may answer an operation. */
export function mayCopyLocally({ traffic: { hitRate, cachedBy } }: Route): boolean {
  return hitRate !== undefined && (cachedBy?.includes('local copy') ?? true);
}

/** A CDN only helps requests that pass through it. */
export function isSideCache(traffic: Operation, box: Component): boolean {
  return box.role !== 'cdn' && isCacheFor(traffic, box);
}

function propose(
  traffic: Operation,
  all: readonly Operation[],
  goals: readonly Component[],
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
  const visits = goals.flatMap((goal, place) => {
    const before = goals[place - 1];
    const shortest = fromStart.chainTo(goal.id);
    // A worker that also writes to a table gets its work from the queue in front of it.
    const isFetched = !model.connections.some(({ from, to }) => from === shortest.at(-2) && to === goal.id);
    const feeders = model.connections.flatMap(({ from, to }) => (to === goal.id ? model.components.get(from)! : []));
    const queues = isFetched ? feeders.filter(({ role }) => role === 'queue') : [];
    const ways = [
      before && passesOn(before) ? finderIn(model, before).chainTo(goal.id) : [],
      ...(named.some(({ id }) => shortest.includes(id)) ? [] : named.map((via) => through(via, goal))),
      ...queues.map((queue) => through(queue, goal, finderIn(model, start))),
      shortest,
      traffic.does === 'reads' ? finderIn(bothWays(model), start).chainTo(goal.id) : [],
    ];
    return ways.find((way) => way.length > 0) ?? [];
  });
  const cachesOf = (id: string): readonly string[] =>
    model.connections.flatMap(({ from, to }) => {
      const box = model.components.get(to)!;
      return from === id && isSideCache(traffic, box) && !visits.includes(to) ? to : [];
    });
  // The way to a further box begins where it branches off.
  const branching = visits.filter(
    (id, place) => visits.indexOf(id) === place || !visits.slice(0, place).includes(visits[place + 1] ?? id),
  );
  return branching.flatMap((id, place) =>
    id === branching[place - 1]
      ? []
      : place < branching.length - 1 && branching.indexOf(id) === place
        ? [id, ...cachesOf(id)]
        : id,
  );
}

/**
 * Each box is called by the latest one before it that has an arrow to it, or else by one that it fetches from. If none
 * has, the arrow is missing, and so is one behind a CDN or a gateway, where a path only ends if it returns from there.
 */
function stopsAlong(visits: readonly string[], { does }: Operation, model: DesignModel): readonly Stop[] {
  const fetches = linksIn(does === 'reads' ? bothWays(model) : model);
  const stops = new Map<string, Stop>();
  for (const [place, id] of visits.entries()) {
    if (stops.has(id)) continue;
    const box = model.components.get(id)!;
    const earlier = visits.slice(0, place).map((each) => stops.get(each)!);
    const last = earlier.at(-1);
    if (!last) {
      stops.set(id, { box });
      continue;
    }
    const possible = ['cdn', 'gateway'].includes(last.box.role) ? [last] : earlier;
    const callerBy = (links: readonly Link[]): Stop | undefined =>
      possible.findLast((stop) => links.some(({ from, to }) => from === stop.box.id && to === id));
    const drawn = callerBy(model.connections) ?? callerBy(fetches);
    // Stores don't call each other.
    const caller =
      drawn ?? (holdsData(box.role) ? possible.findLast((stop) => !holdsData(stop.box.role)) : last) ?? last;
    const buffer = does === 'writes' && buffers(caller.box) ? caller.box : caller.buffer;
    stops.set(id, { box, caller, buffer, ...(!drawn && { isUndrawn: true }) });
  }
  return [...stops.values()];
}

/** Going back to a caller is no hop, but going on to an earlier box along another arrow is. */
function hopsAlong(visits: readonly string[], walked: readonly Stop[], { connections }: DesignModel): readonly Link[] {
  const stopAt = (id: string | undefined): Stop | undefined => walked.find(({ box }) => box.id === id);
  return visits.flatMap((to, place) => {
    const { caller, buffer } = stopAt(to)!;
    if (visits.indexOf(to) === place) return caller ? { from: caller.box.id, to, waits: buffer !== caller.box } : [];
    const last = stopAt(visits[place - 1])!;
    const isDrawn = connections.some((arrow) => arrow.from === last.box.id && arrow.to === to);
    const isNew = last !== caller && last.caller?.box.id !== to;
    return isDrawn && isNew ? { from: last.box.id, to, waits: !buffers(last.box) } : [];
  });
}

function passesOn({ role }: Component): boolean {
  return ['server', 'gateway', 'queue', 'pub/sub'].includes(role);
}

/** Whether it stores a write and answers, before anybody takes the work from there. */
function buffers({ role, words }: Component): boolean {
  return holdsData(role) || affirms(words.slice(0, 1), ['temporal', 'step functions', 'camunda', 'workflow engine']);
}

/** Without the arrows of boxes that act by themselves, unless they are named for the operation or there are no clients. */
function withoutJobs(model: DesignModel, { words }: Operation): DesignModel {
  const { components, connections } = model;
  const isClient = (id: string): boolean =>
    components.get(id)!.role === 'client' || affirms(components.get(id)!.words.slice(0, 1), words);
  if (!connections.some(({ from }) => isClient(from))) return model;
  return {
    ...model,
    connections: connections.filter(({ from }) => isClient(from) || connections.some(({ to }) => to === from)),
  };
}

/** People also draw the way that data flows, which is against the way of a read. */
function bothWays(model: DesignModel): DesignModel {
  const reversed = model.connections.map((arrow) => ({ ...arrow, from: arrow.to, to: arrow.from }));
  return { ...model, connections: [...model.connections, ...reversed] };
}
