/** The card that only the failure detectors have. */
import * as v from 'valibot';
import { Remark } from '../tone.ts';

const span = { from: v.number(), until: v.number() };

/** Suspicion over time, as a share of its threshold, below the heartbeats that reset it. */
export const Suspicion = v.object({
  kind: v.literal('suspicion'),
  ...span,
  name: v.string(),
  threshold: v.string(),
  points: v.array(v.tuple([v.number(), v.number()])),
  ticks: v.array(v.number()),
  bands: v.array(v.object({ ...span, ...Remark.entries })),
  /** When the value last reached the threshold. */
  crossing: v.exactOptional(v.object({ at: v.number(), text: v.string() })),
});
export type Suspicion = v.InferOutput<typeof Suspicion>;
