/** The meanings of color, which all views share. */
import * as v from 'valibot';

/**
 * A tone only stresses what a text or a sign already says. `active` is happening now, and `rival` is a second party
 * that is active at the same time.
 */
export const Tone = v.picklist(['plain', 'active', 'rival', 'good', 'warning', 'bad']);
export type Tone = v.InferOutput<typeof Tone>;

/** A few words with a tone. */
export const Remark = v.object({ text: v.string(), tone: Tone });
export type Remark = v.InferOutput<typeof Remark>;
