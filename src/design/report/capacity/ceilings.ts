/** The limits of a design that more servers don't lift: what an interviewer means by "what breaks first". */
import type { Design } from '../../run/design.ts';
import type { Part } from '../../run/part.ts';
import { planOf, type Plan } from '../../run/plan.ts';
import { about, duration, requestRate } from '../words.ts';
import { capacityAt } from './capacity.ts';
import type { Ceiling } from './ceiling.ts';
import { findDelays, type Delay } from './delays.ts';
import type { Limit } from './limits.ts';
import { tellOversized } from './oversized.ts';
import { leavesPartitionsOpen } from './sizing.ts';
import { assumedSkewOf, isOfOneKey, withHotSpot } from './skew.ts';
import { loadOf } from './traffic.ts';

const MAX_OF_A_SORT = 3;
const MIN_FACTOR = 1e-9;
const PRECISION = 1e-4;
const OF_A_FLEET: readonly Ceiling['resource'][] = ['cpu', 'threads', 'bandwidth', 'connections'];

const ADVICE: Readonly<Record<Limit['resource'], readonly [title: string, advice: string]>> = {
  primary: ['The single primary', 'Shard it, or send it less.'],
  partitions: ['The partition count', 'Add partitions.'],
  bulkhead: ['The bulkhead', 'Raise it, or make the calls faster.'],
  'hot key': ['The hot key', 'Split the key, or cache its reads and batch its writes.'],
  'row lock': ['The hot row', 'Split the row, or batch its updates.'],
  'message groups': ['The order of messages', 'Use a message group for each key that needs an order.'],
  quota: ['A rate limit', 'Raise it, or design around it.'],
  prefix: ['The rate of one prefix', 'Spread the keys over more prefixes, and ramp up so that it has time to scale.'],
  provider: ['The provider', 'Ask for a higher limit, or call it less.'],
  bandwidth: ['Bandwidth', 'Serve the bytes from a CDN or an object store.'],
  connections: ['The number of connections', 'Hold fewer of them open.'],
  cpu: ['The size of the fleet', 'Do less work for each request.'],
  threads: ['The size of the fleet', 'Do less work for each request.'],
};

/**
 * A goal that is missed at any load; then the limits that the load has already passed, or else the first one that it
 * will reach; and last, the quotas on the way there. A provider's limit that we only assumed doesn't hide the design's
 * own.
 * @param drawn with plain labels
 * @param design the same, with the counts that its load needs
 */
export function findCeilings(drawn: Design, design: Design): readonly Ceiling[] {
  const plan = planOf(design);
  const own = loadOf(plan);
  const horizon = own * maxLoadFactorOf(own);
  const needed = findNeededBoxes(plan);
  const replicas = plan.parts.flatMap((part) => part.replicas.map((node) => plan.parts[node]!.box.id));
  // A replica or a feed fills up together with its primary, and the primary is the one to name.
  const rankOf = ({ id }: Ceiling): number => Number(replicas.includes(id!) || !needed.has(id!));
  const all = capacityAt(plan, 1)
    .flatMap(({ id, limits }) => {
      const part = plan.parts.find(({ box }) => box.id === id)!;
      const isOpen = leavesPartitionsOpen(drawn.boxes[part.node]!);
      const lasting = limits.filter(({ remedy }) => remedy !== 'servers' && !(isOpen && remedy === 'shards'));
      const found = [tightest(lasting.filter(({ isSoft }) => !isSoft)), lasting.find(({ isSoft }) => isSoft)];
      return found.flatMap((limit) => {
        const factor = limit ? factorAt(plan, id, limit) : Infinity;
        return limit && factor < Infinity ? ceilingOf(plan, part, limit, factor) : [];
      });
    })
    // Every fleet ends somewhere, so one that ends beyond any real load says nothing about the design.
    .filter(({ resource, load }) => load <= horizon || !OF_A_FLEET.includes(resource))
    .toSorted((one, other) => (isTie(one, other) ? rankOf(one) - rankOf(other) : one.load - other.load));
  const firm = all.filter(({ isSoft }) => !isSoft).filter(({ load }, index) => index === 0 || load <= own);
  const reach = Math.max(own, Math.min(horizon, firm[0]?.load ?? Infinity));
  const soft = all.filter(({ isSoft, load }) => isSoft && load <= reach);
  const provider = soft.find(({ resource, id }) => resource === 'provider' && needed.has(id!));
  const first = all.filter((ceiling) => ceiling === provider || firm.includes(ceiling));
  const quotas = soft.filter(({ resource, load }) => resource !== 'provider' || load <= own);
  return [
    ...plan.parts.flatMap(ceilingOfPayload),
    ...findDelays(design, plan).slice(0, 1).map(ceilingOfDelay),
    ...withHotSpot(first.slice(0, MAX_OF_A_SORT), all, plan),
    ...quotas.filter((ceiling) => ceiling !== provider).slice(0, MAX_OF_A_SORT),
  ];
}

function isTie(one: Ceiling, other: Ceiling): boolean {
  return Math.abs(one.load / other.load - 1) < 1e-9;
}

/** The ids of those whose refusal fails a request or holds up a queue. A call that nobody waits for does neither. */
function findNeededBoxes({ parts }: Plan): ReadonlySet<string> {
  const needed = new Set(parts.filter(({ behavior }) => behavior === 'users' || behavior === 'queue'));
  for (const { routes } of needed)
    for (const { to, waits } of routes.flat().flatMap(({ options }) => options)) if (waits) needed.add(parts[to]!);
  return new Set([...needed].map(({ box }) => box.id));
}

/** How many times the load a run goes up to: a million requests a second, and at least 10×. */
export function maxLoadFactorOf(load: number): number {
  return Math.max(10, 1_000_000 / load);
}

/** Picks the limit to report. If one key makes most of the load on its partition, more partitions would hardly help. */
function tightest(limits: readonly Limit[]): Limit | undefined {
  const [first] = limits;
  return (
    limits.find(({ remedy, utilization }) => remedy === 'redesign' && utilization >= 0.9 * first!.utilization) ?? first
  );
}

/**
 * The factor by which the load has to change to reach a limit. That takes a binary search where traffic doesn't grow in
 * step with the load: behind a write-behind cache, and behind a rate limit that may be refusing requests.
 */
function factorAt(plan: Plan, id: string, limit: Limit): number {
  const isReached = limit.utilization >= 1;
  const bends = ({ behavior, settings }: Part): boolean =>
    settings.writeBehind || (isReached && behavior === 'server' && settings.rateLimit < Infinity);
  const inStep = 1 / limit.utilization;
  if (!plan.parts.some(bends)) return inStep;
  const fills = (factor: number): boolean =>
    capacityAt(plan, factor)
      .find((box) => box.id === id)!
      .limits.some(
        ({ resource, remedy, utilization }) =>
          resource === limit.resource && remedy === limit.remedy && utilization >= 1,
      );
  let [low, high] = isReached ? [MIN_FACTOR, 1] : [1, maxLoadFactorOf(loadOf(plan))];
  if (!isReached && !fills(high)) return Infinity;
  if (fills(inStep * (1 + PRECISION)) && !fills(inStep * (1 - PRECISION))) return inStep;
  while (high / low > 1 + PRECISION) {
    const middle = Math.sqrt(low * high);
    if (fills(middle)) high = middle;
    else low = middle;
  }
  return high;
}

function ceilingOf(plan: Plan, { box, settings }: Part, limit: Limit, factor: number): Ceiling {
  const { resource, statement, isSoft = false } = limit;
  const load = factor * loadOf(plan);
  const [usual, advice] = ADVICE[resource];
  const isSharded = resource === 'primary' && settings.servers > 1;
  const name = isSoft && resource === 'quota' ? 'A quota' : isSharded ? 'The shard count' : usual;
  const sentences = [
    statement,
    ...(isOfOneKey(limit) ? assumedSkewOf(plan) : []),
    isSharded ? 'Add shards, or send it less.' : advice,
    ...(isSoft && resource === 'provider'
      ? [`Runs only enforce a limit that you state, as in: %% ${box.id}: rate limit 100 a second`]
      : []),
  ];
  const title = `${name}, at about ${requestRate(Number(load.toPrecision(2)))} (${about(factor)}× the load)`;
  return { resource, id: box.id, load, isSoft, title, details: sentences.join(' ') };
}

function ceilingOfPayload(part: Part): Ceiling | [] {
  const statement = tellOversized(part);
  if (!statement) return [];
  const details = `${statement} Put the payload in an object store, and pass its key.`;
  return {
    resource: 'payload',
    id: part.box.id,
    load: 0,
    isSoft: false,
    title: 'A payload limit, at any load',
    details,
  };
}

function ceilingOfDelay({ goal, request, mean, cause, spent }: Delay): Ceiling {
  const common = { load: 0, isSoft: false };
  const took = (where: string): string =>
    `"${request}" requests take about ${duration(mean)} on average, of which ${duration(spent)} is spent ${where}. That is too long for the goal "${goal}".`;
  if (cause === 'distance') {
    const details = `${took('between regions')} Keep a request within one region.`;
    return { resource: 'distance', ...common, title: 'The distance between regions, at any load', details };
  }
  const { id, label, kind } = cause.box;
  const isProvider = kind === 'outside-service' || kind === 'language-model';
  return {
    resource: isProvider ? 'provider' : 'slow work',
    id,
    ...common,
    title: `${isProvider ? 'The provider' : 'Slow work'}, at any load`,
    details: `${took(`in ${label}`)} Answer without waiting for that work, or change the goal.`,
  };
}
