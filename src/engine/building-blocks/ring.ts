/**
 * A ring of hashes (Karger et al., 1997). Positions run from 0 to 2^32 and start over. Nodes own positions on the ring,
 * called tokens. A key belongs to the first token at or after its own position, and its replicas to the next different
 * nodes.
 */
import type { NodeId } from '../sim/process.ts';
import { Random } from '../sim/random.ts';

export const CIRCLE = 4_294_967_296;

export interface RingToken {
  readonly at: number;
  readonly node: NodeId;
}

/** The keys between the end of the previous arc and a position. */
interface Arc {
  readonly to: number;
  /** The first node is asked first. */
  readonly owners: readonly NodeId[];
}

/** The arcs of a hash ring, in ascending order. Keys after the last arc belong to the first one. */
export type Ring = readonly Arc[];

/** The number of keys. They are numbered from 0. */
export const KEYS = 1_000;

const hashes = Random.fromSeed(0).split('keys');
const POSITIONS: readonly number[] = Array.from({ length: KEYS }, () => hashes.uint32());

/**
 * The first different nodes that a walk along the ring meets.
 * @param first the index of the token at which the walk starts
 */
export function findOwners(tokens: readonly RingToken[], first: number, replicas: number): readonly NodeId[] {
  const owners: NodeId[] = [];
  for (let step = 0; step < tokens.length && owners.length < replicas; step++) {
    const { node } = tokens[(first + step) % tokens.length]!;
    if (!owners.includes(node)) owners.push(node);
  }
  return owners;
}

/**
 * Finds a position's successor on the ring by binary search.
 * @param sorted by position
 * @returns the index of the first item at or after the position; 0 if there is none
 */
export function findSuccessorIndex<Item>(
  sorted: readonly Item[],
  position: number,
  positionOf: (item: Item) => number,
): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (positionOf(sorted[middle]!) < position) low = middle + 1;
    else high = middle;
  }
  return low === sorted.length ? 0 : low;
}

export function ownersOf(ring: Ring, key: number): readonly NodeId[] {
  return ring[findSuccessorIndex(ring, POSITIONS[key]!, ({ to }) => to)]?.owners ?? [];
}

/** Servers ask for their keys at almost every step, and a ring never changes. */
const knownKeys = new WeakMap<Ring, (readonly number[])[]>();

export function keysOf(ring: Ring, node: NodeId): readonly number[] {
  const known = knownKeys.get(ring) ?? [];
  knownKeys.set(ring, known);
  return (known[node] ??= [...POSITIONS.keys()].filter((key) => ownersOf(ring, key).includes(node)));
}

/** Tells whether a key is one of these. Servers ask that at most steps, and a `Set` takes ten times as long to fill. */
export function isAmong(keys: readonly number[]): (key: number) => boolean {
  const flags = new Uint8Array(KEYS);
  for (const key of keys) flags[key] = 1;
  return (key) => flags[key] === 1;
}

/** The share of the ring of which each node keeps a copy. */
export function sharesOf(ring: Ring): ReadonlyMap<NodeId, number> {
  const shares = new Map<NodeId, number>();
  ring.forEach(({ to, owners }, index) => {
    const from = index === 0 ? ring.at(-1)!.to - CIRCLE : ring[index - 1]!.to;
    for (const owner of owners) shares.set(owner, (shares.get(owner) ?? 0) + (to - from) / CIRCLE);
  });
  return shares;
}

/**
 * The mean load divided by the highest; 1 if all nodes own the same share (Dynamo paper, section 6.2, "load balancing
 * efficiency").
 */
export function balanceOf(ring: Ring): number {
  const shares = [...sharesOf(ring).values()];
  return shares.reduce((sum, share) => sum + share, 0) / shares.length / Math.max(...shares);
}
