/** What a click on a node offers besides faults: commands in the story's words, so that nobody has to type one. */
import * as v from 'valibot';

export const Offer = v.object({ label: v.string(), command: v.string() });
export type Offer = v.InferOutput<typeof Offer>;

/** An amount that can change while the run goes on, such as the load. Its steps go from the least to the most. */
export const Dial = v.object({
  title: v.string(),
  steps: v.array(Offer),
  /** The step that is closest to the present amount. */
  chosen: v.pipe(v.number(), v.integer(), v.minValue(0)),
});
export type Dial = v.InferOutput<typeof Dial>;

export const Offers = v.object({ requests: v.exactOptional(v.array(Offer)), dials: v.exactOptional(v.array(Dial)) });
export type Offers = v.InferOutput<typeof Offers>;
