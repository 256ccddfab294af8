/** The settings, the progress and the results of a simulation's exploration. */
import * as v from 'valibot';
import { CheckedTable, Reference } from '../course/figures.ts';
import { ParameterView } from './parameters.ts';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
const micros = count;
const share = v.pipe(v.number(), v.minValue(0), v.maxValue(1));

/** Values of the exploration's parameters. */
export const ExplorationOrder = v.object({ values: v.record(v.string(), v.number()) });
export type ExplorationOrder = v.InferOutput<typeof ExplorationOrder>;

/** Values that don't go together, each reported at a parameter; empty if the measurement has started. */
export const MeasuringRefusal = v.object({
  complaints: v.array(v.object({ parameter: v.string(), message: v.string() })),
});
export type MeasuringRefusal = v.InferOutput<typeof MeasuringRefusal>;

/** The progress. Results aren't part of every state; the panel requests them when they have changed. */
export const ExplorationJob = v.object({
  /** The title of the panel's tab: `Timing`. */
  tab: v.string(),
  /** A number that changes whenever a measurement is added or removed. */
  revision: count,
  /** The trials of the measurement in progress; null if there is none. */
  running: v.nullable(v.object({ done: count, total: count })),
  /** Why the latest measurement failed; null if it didn't. */
  failure: v.nullable(v.string()),
});
export type ExplorationJob = v.InferOutput<typeof ExplorationJob>;

export const TrialChoice = v.object({ id: count, which: v.picklist(['median', 'slowest']) });
export type TrialChoice = v.InferOutput<typeof TrialChoice>;

/** A measured figure, with the result of the formula if there is one. */
const Fact = v.object({ what: v.string(), measured: v.string(), margin: v.string(), computed: v.string() });

export const MeasurementView = v.object({
  id: count,
  /** A label that is unique among the stored measurements. */
  label: v.string(),
  /** The settings and the sample. */
  setting: v.string(),
  /** Quantiles at equal distances, from the shortest time to the longest. */
  curve: v.pipe(v.array(micros), v.minLength(2)),
  /** The share of trials that finished. For the others, the curve shows how long they were given. */
  ended: share,
  /** Published figures: this share of the trials takes no longer than this time. */
  points: v.array(v.object({ share, time: micros, label: v.string(), meaning: v.string() })),
  /** One cell per column. */
  cells: v.array(v.string()),
  published: v.array(CheckedTable),
  facts: v.object({
    title: v.string(),
    rows: v.array(Fact),
    /** A note for readers about the formula, or why there is none. */
    remark: v.string(),
    reference: v.nullable(Reference),
  }),
  /** Trials that can be opened as runs, or why none can. */
  trials: v.object({
    offers: v.array(v.object({ which: TrialChoice.entries.which, label: v.string() })),
    reason: v.nullable(v.string()),
  }),
});
export type MeasurementView = v.InferOutput<typeof MeasurementView>;

export const ExplorationView = v.object({
  title: v.string(),
  /** A description of a trial and of what is measured. */
  measured: v.string(),
  /** The label of the curve's axis, as in `elections finished`. */
  over: v.string(),
  /** The plural for trials. */
  many: v.string(),
  parameters: v.array(ParameterView),
  presets: v.array(v.object({ group: v.string(), label: v.string(), values: v.record(v.string(), v.number()) })),
  /** How many measurements are kept. After that, the oldest is dropped. */
  kept: count,
  columns: v.array(v.string()),
  /** The measurements, from the oldest to the latest. */
  measurements: v.array(MeasurementView),
});
export type ExplorationView = v.InferOutput<typeof ExplorationView>;
