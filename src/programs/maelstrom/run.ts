/** Runs a program written for Maelstrom, judges what its clients saw, and keeps the run for a panel. */
import type { Coverage } from '../../engine/scene/coverage.ts';
import type { Micros } from '../../engine/sim/time.ts';
import { coverageOf } from './coverage.ts';
import type { StartDriver } from './driver.ts';
import { LiveRun, type Recorded } from './live-run.ts';
import type { Order } from './order.ts';
import type { Clock, Launch } from '../runtime/program.ts';
import { computeStatistics, type Statistics } from './statistics.ts';

/** A recorded run of a program, with its statistics and coverage. */
export interface MaelstromResult extends Recorded {
  readonly statistics: Statistics;
  readonly coverage: Coverage;
}

export interface RunOptions {
  /** Stops the run. */
  readonly signal?: AbortSignal;
  /** Called now and then with the time that has passed. */
  readonly progress?: (time: Micros) => void;
  /** Drives the steps of the run. By default, the order's schedule does. */
  readonly begin?: StartDriver;
}

/**
 * Runs a Maelstrom program under a workload, and returns its record and statistics.
 * @throws ProgramError if the program doesn't start as it should
 */
export async function runProgram(
  order: Order,
  launch: Launch,
  clock: Clock,
  { signal, progress, begin }: RunOptions = {},
): Promise<MaelstromResult> {
  const recorded = await new LiveRun(order, launch, clock, begin).run(signal, progress);
  return {
    ...recorded,
    statistics: computeStatistics(recorded.operations, recorded.messages, order.workload),
    coverage: coverageOf(recorded, order.workload),
  };
}
