/** The settings, progress and result of a search for a violation. */
import * as v from 'valibot';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

export const SearchOrder = v.object({
  method: v.picklist(['breadth-first', 'walk']),
  /** The simulation's bounds that differ from their defaults. */
  bounds: v.record(v.string(), v.number()),
  /** Limits at which the search stops without a result: worlds, seconds, and megabytes of stored worlds. */
  worlds: v.pipe(count, v.minValue(1), v.maxValue(100_000_000)),
  seconds: v.pipe(count, v.minValue(1), v.maxValue(3_600)),
  megabytes: v.pipe(count, v.minValue(1), v.maxValue(2_000)),
  /** The seed for random walks. */
  seed: v.pipe(count, v.maxValue(4_294_967_295)),
});
export type SearchOrder = v.InferOutput<typeof SearchOrder>;

export const SearchProgress = v.object({
  /** Worlds visited. In a breadth-first search, they are all different. */
  worlds: count,
  /** Steps that led to a world, known or new. */
  steps: count,
  /** Worlds not expanded yet, and the number of steps from the first world; 0 for random walks. */
  frontier: count,
  depth: count,
  /** How many random walks have begun; 0 for a breadth-first search. */
  walks: count,
  bytes: count,
  seconds: v.pipe(v.number(), v.minValue(0)),
});
export type SearchProgress = v.InferOutput<typeof SearchProgress>;

export const SearchJob = v.variant('status', [
  v.object({ status: v.literal('running'), order: SearchOrder, progress: SearchProgress }),
  v.object({
    status: v.literal('ended'),
    order: SearchOrder,
    progress: SearchProgress,
    outcome: v.picklist(['violated', 'clear', 'undecided', 'failed']),
    headline: v.string(),
    /** The findings, the coverage, and what remains unknown, in sentences. */
    details: v.array(v.string()),
    /** Whether there is a run with the violation to open. */
    hasRun: v.boolean(),
  }),
]);
export type SearchJob = v.InferOutput<typeof SearchJob>;
