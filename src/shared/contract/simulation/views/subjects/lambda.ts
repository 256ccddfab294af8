/** The card that only Lambda has. */
import * as v from 'valibot';
import { Remark } from '../tone.ts';

/** Invocations as bars on one scale, each divided into the stages that it spent its time in. */
export const Latencies = v.object({
  kind: v.literal('latencies'),
  /** The duration that fills a bar. */
  scale: v.number(),
  bars: v.array(
    v.object({
      ...Remark.entries,
      caption: v.string(),
      total: v.string(),
      stages: v.array(v.object({ ...Remark.entries, duration: v.number() })),
    }),
  ),
});
export type Latencies = v.InferOutput<typeof Latencies>;
