/** A design at work, as the whiteboard shows it. */
import * as v from 'valibot';

const text = v.string();
const ends = { from: text, to: text };

/** How a goal stands: what was measured up to a moment. */
export const GoalReading = v.object({
  /** The operation or the box that the goal is about. */
  subject: text,
  /** The measurement in words, such as `p99 6.8 s`. */
  text,
  /** Whether the goal is met, or null while that is undecided. */
  isMet: v.nullable(v.boolean()),
});
export type GoalReading = v.InferOutput<typeof GoalReading>;

const PartState = v.picklist(['idle', 'busy', 'waiting', 'hot', 'down']);
export type PartState = v.InferOutput<typeof PartState>;

/** The parts of a box: many like ones as cells, such as nodes or messages, or a few named ones as rows. */
const Interior = v.variant('kind', [
  v.object({ kind: v.literal('cells'), cells: v.array(PartState), caption: text }),
  v.object({ kind: v.literal('rows'), rows: v.array(v.object({ text, state: PartState })) }),
]);
export type Interior = v.InferOutput<typeof Interior>;

/** The load on every box and arrow at one moment. */
export const Snapshot = v.object({
  boxes: v.array(
    v.object({
      id: text,
      /** A summary that fits into the box: `42% · 1.2k/s`. */
      text,
      /** The box's load in more detail, in sentences. */
      details: text,
      /** The box's load relative to its capacity. Above 1 is overload. Null if it has no limit. */
      utilization: v.nullable(v.number()),
      /** A few words on what is wrong with it, such as `down` or `4.2k queued`. */
      trouble: v.optional(text),
      /** How it differs from the drawing in other ways, such as `scaled to 8`. */
      change: v.optional(text),
      interior: v.optional(Interior),
    }),
  ),
  /** The calls per second on each arrow. */
  flows: v.array(v.object({ ...ends, rate: v.number() })),
  caption: text,
  /** How each goal of a challenge stands. */
  goals: v.optional(v.array(GoalReading)),
});
export type Snapshot = v.InferOutput<typeof Snapshot>;

/** The path of a kind of request, like a trace. */
export const RequestTrace = v.object({
  name: text,
  summary: text,
  boxes: v.array(text),
  /** The time spent in each box. */
  remarks: v.array(text),
  hops: v.array(v.object(ends)),
});
export type RequestTrace = v.InferOutput<typeof RequestTrace>;

export const BoxFault = v.picklist(['crash', 'slow', 'empty']);
export type BoxFault = v.InferOutput<typeof BoxFault>;

/** A run, with a snapshot for each second. */
/** A measured value with its name in a sentence, such as "the backlog at SQS" and "12,000". */
const Figure = v.object({ name: text, value: text });
export type Figure = v.InferOutput<typeof Figure>;

export const Playback = v.object({
  /** The cause, what it leads to, and what users notice, each with its boxes and the second that shows it best. */
  chain: v.array(v.object({ text, boxes: v.array(text), second: v.number() })),
  /** Says how the run differs from the drawing. Empty if it doesn't. */
  note: text,
  seconds: v.array(Snapshot),
  /** The seconds in which requests count toward the goals, if not all do. */
  counted: v.optional(v.tuple([v.number(), v.number()])),
  /** The boxes that fill up with the work which the bottleneck can't take, such as the queue in front of it. */
  backedUp: v.optional(v.array(text)),
  /** The requests that fail without missing a goal, such as `90% of “pay” requests`. */
  shed: v.optional(text),
  /** What went wrong in numbers, the most telling first. */
  figures: v.optional(v.array(Figure)),
});
export type Playback = v.InferOutput<typeof Playback>;
