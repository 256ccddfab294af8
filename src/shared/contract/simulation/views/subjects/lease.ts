/** The lanes that only a lease's board has. */
import * as v from 'valibot';
import { Remark, Tone } from '../tone.ts';

const span = { from: v.number(), until: v.number() };

/** What nodes did over time, each in a lane to the right of its card. Messages run between the lanes. */
export const Timeline = v.object({
  from: v.number(),
  /** The duration that sets the scale. A longer stretch in which nothing happens is shortened to it. */
  unit: v.number(),
  /** The lane's bars. Each shows the first of its texts that fits. One without an end grows with the clock. */
  bars: v.array(
    v.object({ node: v.number(), ...span, until: v.nullable(v.number()), tone: Tone, texts: v.array(v.string()) }),
  ),
  /**
   * An arrow runs from one node's lane at `from` to another's at `until`. One that takes no time marks a moment, and
   * isn't a message.
   */
  arrows: v.array(v.object({ sender: v.number(), receiver: v.number(), ...span, ...Remark.entries })),
});
export type Timeline = v.InferOutput<typeof Timeline>;
