/** How a router's cache of the partition map warms up, if all tables are equally busy. */
import { DYNAMODB_ROUTE_CACHE } from '#engine/building-blocks/aws-facts.ts';
import { exp } from '#engine/sim/math.ts';

/** The hit rate of a warm cache. It is below 1 because partitions move now and then. */
export const WARM = DYNAMODB_ROUTE_CACHE.hitRate;

/** The hit rate after a second in which this many misses were looked up. Several of them may be for the same table. */
export function hitRateAfter(hitRate: number, lookups: number, tables: number): number {
  const unknown = tables * (1 - hitRate);
  const learned = unknown * (1 - exp(-lookups / unknown));
  return Math.min(WARM, hitRate + learned / tables);
}
