/** Checks whether the routes that we chose for requests are plausible. A route that the drawing states isn't in doubt. */
import type { Design } from '../run/design.ts';
import { KINDS } from '../run/kinds.ts';
import type { Part } from '../run/part.ts';
import { planOf, findReachable, findReachableStores, type Plan } from '../run/plan.ts';
import type { RouteStep } from '../run/routes.ts';
import { capacityAt } from './capacity/capacity.ts';

/** Requests of one kind that a box divides evenly between different services, because nothing says otherwise. */
export interface EvenSplit {
  readonly fork: Part;
  readonly services: readonly Part[];
  readonly bottleneck: Part;
  /** Whether the bottleneck is saturated, and another split would relieve it. */
  readonly isDecisive: boolean;
}

/** From this utilization on, queueing alone can miss a goal. */
const SATURATED = 0.9;

const guessedKinds = ({ requests }: Plan): number[] =>
  [...requests.keys()].filter((kind) => requests[kind]!.way.length === 0);

const sendersOf = ({ parts }: Plan, kind: number): Part[] => parts.filter(({ shares }) => shares[kind]! > 0);

/** The routes of a fork whose shares the drawing leaves open. */
function openRoutes({ arrows, boxes }: Design, { box, routes }: Part, kind: number): readonly RouteStep[] {
  const isOpen = (to: number): boolean =>
    arrows.some(
      (arrow) =>
        arrow.from === box.id && arrow.to === boxes[to]!.id && arrow.job && arrow.settings.callShare === undefined,
    );
  return KINDS[box.kind].chooses ? routes[kind]!.filter(({ only, options }) => only && isOpen(options[0]!.to)) : [];
}

/** The boxes that get writes, of which none reaches a store, a queue or a provider. */
export function findUnstoredWrites(design: Design): readonly Part[] {
  const plan = planOf(design);
  const { parts, requests } = plan;
  const keeps = ({ behavior, box }: Part): boolean =>
    behavior === 'store' || behavior === 'queue' || box.kind === 'outside-service' || box.kind === 'language-model';
  const found = guessedKinds(plan)
    .filter((kind) => requests[kind]!.writes)
    .flatMap((kind) => {
      const isKept = (node: number): boolean =>
        [...findReachable(plan, kind, node)].some((each) => keeps(parts[each]!));
      const forks = parts.filter(
        ({ box, behavior, node }) =>
          behavior === 'users' || (KINDS[box.kind].chooses && behavior !== 'queue' && isKept(node)),
      );
      return forks.flatMap(({ box, routes }) =>
        routes[kind]!.flatMap(({ purpose, options }) => (purpose === 'call' ? options : []))
          .filter(({ to, waits }) => {
            const arrow = design.arrows.find((each) => each.from === box.id && each.to === parts[to]!.box.id);
            return waits && !isKept(to) && !arrow?.isCheck && arrow?.settings.callShare === undefined;
          })
          .map(({ to }) => parts[to]!),
      );
    });
  return [...new Set(found)];
}

/** The boxes at which reads end, if none of them reaches a store. */
export function unansweredReadsIn(design: Design): readonly Part[] {
  const plan = planOf(design);
  const reads = [...plan.requests.keys()].filter((kind) => !plan.requests[kind]!.writes);
  if (reads.some((kind) => sendersOf(plan, kind).some(({ node }) => findReachableStores(plan, kind, node).length > 0)))
    return [];
  const ends = guessedKinds(plan)
    .filter((kind) => reads.includes(kind))
    .flatMap((kind) =>
      sendersOf(plan, kind)
        .flatMap(({ node }) => [...findReachable(plan, kind, node)])
        .map((node) => plan.parts[node]!)
        .filter(({ routes }) => routes[kind]!.length === 0),
    );
  return [...new Set(ends)];
}

/** The even split that the load of the busiest box depends on, if there is one. */
export function findEvenSplit(design: Design): EvenSplit | undefined {
  const plan = planOf(design);
  const capacities = capacityAt(plan, 1);
  const utilizations = plan.parts.map(({ box }) => capacities.find(({ id }) => id === box.id)?.utilization ?? 0);
  const bottleneck = plan.parts[utilizations.indexOf(Math.max(...utilizations))]!;
  const saturated = [...utilizations.keys()].filter((node) => utilizations[node]! > SATURATED);
  const splits = guessedKinds(plan).flatMap((kind) =>
    plan.parts.flatMap((fork) => {
      const routes = openRoutes(design, fork, kind);
      const reaches = routes.map(({ options }) => options.flatMap(({ to }) => [...findReachable(plan, kind, to)]));
      const depends = (node: number): boolean => new Set(reaches.map((reach) => reach.includes(node))).size > 1;
      if (!depends(bottleneck.node)) return [];
      // Each route can take its even share, divided by the utilization of its busiest box.
      const room = reaches.reduce(
        (sum, reach) => sum + 1 / Math.max(0, ...reach.filter(depends).map((node) => utilizations[node]!)),
        0,
      );
      const isDecisive = saturated.length > 0 && saturated.every(depends) && room > routes.length;
      return { fork, services: routes.map(({ options }) => plan.parts[options[0]!.to]!), bottleneck, isDecisive };
    }),
  );
  return splits.find(({ isDecisive }) => isDecisive) ?? splits[0];
}
