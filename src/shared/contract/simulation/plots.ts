/** The state and the methods of the plots panel. */
import * as v from 'valibot';
import type { PanelContract } from '../messaging/protocol.ts';
import { ScenarioReport } from './scenario.ts';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

/**
 * One of the runs shown: its point and its seed. The point is as in `nodes 5, loss 10%`, and empty if nothing varies.
 */
export const PlottedRun = v.object({ point: v.string(), seed: count });
export type PlottedRun = v.InferOutput<typeof PlottedRun>;

export const PlotsState = v.object({
  title: v.string(),
  /** The progress of the present runs; null if there are none. */
  progress: v.nullable(v.object({ done: count, total: count })),
  /** The results of the latest runs; null until there are any. */
  report: v.nullable(ScenarioReport),
  /** The number of runs in a complete result. A stopped one has fewer. */
  expected: count,
  /** The points and seeds of the runs shown; null if there are none, or if the scenario can no longer be read. */
  trials: v.nullable(v.object({ points: v.array(v.string()), seeds: v.object({ first: count, last: count }) })),
  /** Whether the scenario has changed since. */
  hasChanged: v.boolean(),
  /** Why the latest runs failed. */
  complaint: v.nullable(v.string()),
});
export type PlotsState = v.InferOutput<typeof PlotsState>;

const nothing = v.object({});

export const plotsContract = {
  state: PlotsState,
  methods: {
    /** Runs the scenario in its present state. */
    run: { params: nothing, result: PlotsState },
    /** Stops the runs, and shows the results so far. */
    stop: { params: nothing, result: PlotsState },
    /** Opens a run in a simulation panel next to this one, with the scenario's text at the time of the run. */
    openRun: { params: PlottedRun, result: v.null() },
    /** Asks where to save the picture. */
    saveSvg: { params: nothing, result: v.null() },
  },
} as const satisfies PanelContract;
export type PlotsContract = typeof plotsContract;
