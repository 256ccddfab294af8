/**
 * Strategies for assigning keys to nodes: the three that the Dynamo paper compares (section 6.2), and the naive one
 * that everybody tries first.
 */
import type { NodeId } from '../sim/process.ts';
import { Random } from '../sim/random.ts';
import { CIRCLE, findSuccessorIndex, findOwners, type Ring, type RingToken } from './ring.ts';

export interface PlacementOptions {
  /** How many nodes have a copy of each key. */
  readonly replicas: number;
  /** The number of tokens per node, if tokens are random. */
  readonly tokens: number;
  /** The number of equal partitions of the ring, if it has them. */
  readonly partitions: number;
  /** Determines the positions of random tokens. */
  readonly seed: number;
}

export interface RingStrategy {
  readonly title: string;
  /**
   * @param members in ascending order
   * @param before the previous tokens; none at first
   * @returns the tokens in order of position
   */
  place(members: readonly NodeId[], before: readonly RingToken[], options: PlacementOptions): readonly RingToken[];
  ringOf(tokens: readonly RingToken[], options: PlacementOptions): Ring;
}

/** A node's tokens depend only on the node, so all others keep theirs when one joins or leaves. */
function randomTokens(
  members: readonly NodeId[],
  _before: readonly RingToken[],
  { tokens, seed }: PlacementOptions,
): readonly RingToken[] {
  const tokensOf = (node: NodeId): RingToken[] => {
    const random = Random.fromSeed(seed).split(`tokens ${node}`);
    return Array.from({ length: tokens }, () => ({ at: random.uint32(), node }));
  };
  return members.flatMap(tokensOf).sort((one, other) => one.at - other.at);
}

function arcOfEachToken(tokens: readonly RingToken[], { replicas }: PlacementOptions): Ring {
  return tokens.map(({ at }, index) => ({ to: at, owners: findOwners(tokens, index, replicas) }));
}

const endOf = (partition: number, partitions: number): number => ((partition + 1) * CIRCLE) / partitions;

export const RANDOM_TOKENS: RingStrategy = { title: 'random tokens', place: randomTokens, ringOf: arcOfEachToken };

export const EQUAL_PARTITIONS: RingStrategy = {
  title: 'random tokens, equal partitions',
  place: randomTokens,
  ringOf: (tokens, { partitions, replicas }) =>
    Array.from({ length: partitions }, (_, partition) => {
      const to = endOf(partition, partitions);
      return {
        to,
        owners: findOwners(
          tokens,
          findSuccessorIndex(tokens, to, ({ at }) => at),
          replicas,
        ),
      };
    }),
};

export const EQUAL_SHARES: RingStrategy = {
  title: 'equal number of partitions',
  place(members, before, { partitions, seed }) {
    const random = Random.fromSeed(seed).split(`partitions of ${members.join()}`);
    const owners = Array.from({ length: partitions }, (_, partition) =>
      members.find((member) => member === before[partition]?.node),
    );
    const counts = new Map(members.map((member) => [member, owners.filter((owner) => owner === member).length]));
    const held = (member: NodeId): number => counts.get(member)!;
    const least = (): NodeId => members.reduce((one, other) => (held(other) < held(one) ? other : one));
    const most = (): NodeId => members.reduce((one, other) => (held(other) > held(one) ? other : one));
    const give = (partition: number, taker: NodeId): void => {
      const giver = owners[partition];
      if (giver !== undefined) counts.set(giver, held(giver) - 1);
      counts.set(taker, held(taker) + 1);
      owners[partition] = taker;
    };
    // The node with the fewest partitions takes those without an owner, and then some from the node with the most.
    for (const [partition, owner] of owners.entries()) if (owner === undefined) give(partition, least());
    while (held(most()) > held(least()) + 1) {
      const giver = most();
      give(random.pick(owners.flatMap((owner, partition) => (owner === giver ? [partition] : [])))!, least());
    }
    return owners.map((node, partition) => ({ at: endOf(partition, partitions), node: node! }));
  },
  ringOf: arcOfEachToken,
};

export const MODULO: RingStrategy = {
  title: 'hash modulo number of nodes',
  place: (members, _before, { partitions }) =>
    Array.from({ length: partitions }, (_, partition) => ({
      at: endOf(partition, partitions),
      node: members[partition % members.length]!,
    })),
  ringOf: arcOfEachToken,
};
