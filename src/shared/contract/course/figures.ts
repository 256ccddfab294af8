/** Published figures as panels show them, and references to sources. */
import * as v from 'valibot';

/** The source of the rule that a step follows. */
export const Reference = v.object({ source: v.string(), section: v.string() });
export type Reference = v.InferOutput<typeof Reference>;

/**
 * Figures from one source, compared with the results of the simulation's model. All numbers are texts with their units.
 */
export const CheckedTable = v.object({
  title: v.string(),
  reference: Reference,
  /** The settings of the measurement. */
  setting: v.string(),
  /** A note for readers about the comparison; empty if there is none. */
  remark: v.string(),
  rows: v.array(
    v.object({
      what: v.string(),
      published: v.string(),
      measured: v.string(),
      /** The deviation relative to the published value; empty if that isn't a single number. */
      deviation: v.string(),
      tolerance: v.string(),
      within: v.boolean(),
      sample: v.string(),
    }),
  ),
});
export type CheckedTable = v.InferOutput<typeof CheckedTable>;
