/** The card that only the caching simulation has. */
import * as v from 'valibot';

/** The reads that missed a key, and the queries that the database got for it. */
export const Misses = v.object({ kind: v.literal('misses'), reads: v.number(), queries: v.number() });
export type Misses = v.InferOutput<typeof Misses>;

/** No more reads and queries than this are drawn. */
export const MAX_MISSES = 160;
