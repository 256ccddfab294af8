/** The load and the utilization of every box, calculated without a run. */
import type { Design } from '../../run/design.ts';
import type { Part } from '../../run/part.ts';
import { planOf, type Plan } from '../../run/plan.ts';
import { withPlainLabels } from '../words.ts';
import { hasPrimary, computeLimits, type Limit, type Loaded } from './limits.ts';
import { calculateTraffic } from './traffic.ts';

export type { Limit } from './limits.ts';

export interface BoxCapacity {
  readonly id: string;
  /** The reads per second. */
  readonly reads: number;
  readonly writes: number;
  /** The utilization of the box's tightest limit, not counting soft limits. Above 1 is overload. */
  readonly utilization: number;
  /**
   * How many servers this load needs, with one spare, or the box's own count where more don't help. For a box with a
   * primary, the count is per shard.
   */
  readonly servers: number;
  /** The box's limits, the tightest first. */
  readonly limits: readonly Limit[];
  /** The bytes by which a store grows each day, without its copies. */
  readonly storageGrowth: number;
}

/** The size of a write if the design gives none. */
export const RECORD_BYTES = 1_000;
const DAY = 86_400;

/**
 * The capacity of every box but the users, in the order of the design.
 * @throws UserError that says what is wrong with the design
 */
export function computeCapacity(design: Design): readonly BoxCapacity[] {
  return capacityAt(planOf(withPlainLabels(design)), 1);
}

/** Sizes, limits and runs all begin with a plan's own load. */
const atOwnLoad = new WeakMap<Plan, readonly BoxCapacity[]>();

/**
 * The capacity of each box at some load.
 * @param factor a multiple of the design's own load
 */
export function capacityAt(plan: Plan, factor: number): readonly BoxCapacity[] {
  if (factor !== 1) return calculate(plan, factor);
  if (!atOwnLoad.has(plan)) atOwnLoad.set(plan, calculate(plan, 1));
  return atOwnLoad.get(plan)!;
}

function calculate(plan: Plan, factor: number): readonly BoxCapacity[] {
  const all = loadedAt(plan, factor);
  return all.flatMap((box): BoxCapacity | [] => {
    const { part, traffic } = box;
    if (part.behavior === 'users') return [];
    const limits = computeLimits(box, all)
      .filter(({ utilization }) => utilization > 0)
      .toSorted((one, other) => other.utilization - one.utilization);
    const counts = limits.flatMap(({ servers }) => servers ?? []);
    return {
      id: part.box.id,
      reads: traffic.reads,
      writes: traffic.writes,
      utilization: limits.find(({ isSoft }) => !isSoft)?.utilization ?? 0,
      servers: counts.length > 0 ? Math.max(...counts) : countOf(part),
      limits,
      storageGrowth: part.behavior === 'store' ? DAY * (traffic.bytes.writes || traffic.writes * RECORD_BYTES) : 0,
    };
  });
}

/** Each part with its traffic and connections at a multiple of the design's load, by node. */
export function loadedAt(plan: Plan, factor: number): readonly Loaded[] {
  const traffic = calculateTraffic(plan, factor);
  return plan.parts.map((part) => ({ part, traffic: traffic[part.node]!, connections: factor * part.clients.count }));
}

/** The number in a label such as `API x8` or `PostgreSQL x3`. */
export function countOf(part: Part): number {
  return hasPrimary(part) ? 1 + part.settings.replicas : part.settings.servers;
}
