/** How a load balancer chooses the server for a request. */
import type { NodeId } from '../sim/process.ts';
import type { Random } from '../sim/random.ts';
import { ownersOf, type Ring } from './ring.ts';
import { RANDOM_TOKENS } from './ring-strategies.ts';

export const POLICIES = [
  'round robin',
  'random',
  'two random choices',
  'least connections',
  'consistent hashing',
] as const;
export type Policy = (typeof POLICIES)[number];

/** With this many tokens per server, their shares of the ring are nearly equal. */
const TOKENS = 100;

export interface BalancingInput {
  /** The servers to choose from, in ascending order. There is at least one. */
  readonly servers: readonly NodeId[];
  /** The server that got the last request. */
  readonly last: NodeId;
  readonly key: number;
  /** Contains all servers that the balancer knows, healthy or not. */
  readonly ring: Ring;
  readonly random: Random;
  /** The number of requests that a server hasn't answered yet. */
  loadOf(server: NodeId): number;
}

export function choose(policy: Policy, { servers, last, key, ring, random, loadOf }: BalancingInput): NodeId {
  switch (policy) {
    case 'round robin':
      return orderRoundRobin(servers, last)[0]!;
    case 'random':
      return random.pick(servers)!;
    case 'two random choices':
      return leastLoaded(
        drawDistinctNumbers(Math.min(2, servers.length), servers.length, random).map((index) => servers[index]!),
        loadOf,
      );
    case 'least connections':
      return leastLoaded(orderRoundRobin(servers, last), loadOf);
    case 'consistent hashing':
      return ownersOf(ring, key).find((owner) => servers.includes(owner))!;
  }
}

/** The servers in round-robin order, starting after the one that got the last request. */
function orderRoundRobin(servers: readonly NodeId[], last: NodeId): readonly NodeId[] {
  const next = servers.findIndex((server) => server > last);
  return next > 0 ? [...servers.slice(next), ...servers.slice(0, next)] : servers;
}

/** The candidate with the lowest load; the first one if there are several. */
export function leastLoaded<Item>(candidates: readonly Item[], loadOf: (candidate: Item) => number): Item {
  return candidates.reduce((best, other) => (loadOf(other) < loadOf(best) ? other : best));
}

/** Distinct random numbers in [0, bound). */
export function drawDistinctNumbers(count: number, bound: number, random: Random): readonly number[] {
  const drawn: number[] = [];
  while (drawn.length < count) {
    const number = random.integer(bound);
    if (!drawn.includes(number)) drawn.push(number);
  }
  return drawn;
}

export function buildRing(servers: readonly NodeId[]): Ring {
  const options = { replicas: servers.length, tokens: TOKENS, partitions: 0, seed: 0 };
  return RANDOM_TOKENS.ringOf(RANDOM_TOKENS.place(servers, [], options), options);
}
