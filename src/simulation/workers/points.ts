/** Runs a scenario at all of its points with all of its seeds. */
import { splitIntoBatches, mergeBatchResults, sharesOf, WHOLE, type BatchResult } from '../scenario/batch.ts';
import type { PointTally } from '../scenario/findings.ts';
import type { SweepPoint } from '../scenario/sweep.ts';
import type { WorkerPool } from './worker-pool.ts';

/** How many seeds a thread gets at a time. */
const BATCH = 5;

/**
 * Runs all seeds of each point of a sweep, and tallies the results.
 * @param pool has the points' scenes in the same order. If it is stopped, the result covers the finished runs
 * @param onProgress receives the number of finished runs
 * @returns the results for each point, in the same order
 * @throws Error with a message for users if a run exceeds its limits
 */
export async function tallyPoints(
  pool: Pick<WorkerPool, 'carryOut'>,
  points: readonly SweepPoint[],
  onProgress?: (done: number) => void,
): Promise<readonly PointTally[]> {
  const results: BatchResult[] = [];
  let done = 0;
  const shares = sharesOf(
    points.map(({ scene }) => scene.seeds),
    WHOLE,
  );
  await pool.carryOut(splitIntoBatches(shares, BATCH), (result) => {
    results.push(result);
    done += result.done;
    onProgress?.(done);
  });
  const tallies = mergeBatchResults(points.length, results);
  return points.map(({ name }, index) => ({ point: name, tally: tallies[index]! }));
}
