/** Published figures as data: the source's value for each quantity, and the reproduction that measures it. */
import * as v from 'valibot';
import { PublishedClaim, ClaimUnit } from './claim.ts';

export const PublishedRow = v.object({
  /** The row's id, which is unique among all rows. */
  id: v.string(),
  what: v.string(),
  unit: ClaimUnit,
  claim: PublishedClaim,
  /** The reproduction that measures the quantity, and its name there. */
  reproduction: v.string(),
  quantity: v.string(),
});
export type PublishedRow = v.InferOutput<typeof PublishedRow>;

export const PublishedTable = v.object({
  /** The number of the section in the report, such as `1.2`. A section has the tables of one model. */
  section: v.string(),
  /** The type of its simulation, or the name of a model without a panel. */
  model: v.string(),
  title: v.string(),
  source: v.string(),
  /** The section, table or figure in the source. */
  place: v.string(),
  year: v.number(),
  /** Everything needed to repeat the measurement. */
  setting: v.string(),
  /** A note for readers about the comparison; empty if there is none. */
  remark: v.string(),
  rows: v.array(PublishedRow),
});
export type PublishedTable = v.InferOutput<typeof PublishedTable>;
