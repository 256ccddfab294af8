/** A sequence diagram: lifelines side by side, and what happened on and between them, from top to bottom. */
import * as v from 'valibot';
import { Remark } from './tone.ts';

const position = v.pipe(v.number(), v.integer(), v.minValue(0));

const LaneState = v.picklist(['up', 'waiting', 'paused', 'down']);
export type LaneState = v.InferOutput<typeof LaneState>;

const Lane = v.object({
  name: v.string(),
  /** The lane's node, or null if the lane doesn't stand for exactly one node. */
  node: v.nullable(position),
  /** What it holds now, shown at the foot of its lifeline. */
  status: v.nullable(Remark),
});
export type Lane = v.InferOutput<typeof Lane>;

/** A message between two lanes, which are given by their indexes. */
const SequenceArrow = v.object({
  from: position,
  to: position,
  fate: v.picklist(['in-flight', 'delayed', 'arrived', 'lost']),
  /** Its id, by which it can be dropped while it hasn't arrived. */
  message: v.exactOptional(position),
  sentAt: v.number(),
  arrivesAt: v.number(),
  /** The id of the row in which an overtaken message left. That row may be gone. */
  leftIn: v.exactOptional(position),
});
export type SequenceArrow = v.InferOutput<typeof SequenceArrow>;

/** A change of state, written on a lifeline. */
const LifelineMark = v.object({
  ...Remark.entries,
  lane: position,
  /** A logical timestamp. Where there is room, it stands on the lifeline, and the text beside it. */
  stamp: v.exactOptional(position),
  /** An earlier event with no causal path to this one, by its lane and timestamp. */
  concurrentWith: v.exactOptional(v.object({ lane: position, stamp: position })),
});
export type LifelineMark = v.InferOutput<typeof LifelineMark>;

const SequenceRow = v.object({
  /** The row's id, which never decreases from one row to the next. */
  id: position,
  /** What the arrows carry. They share their fate, unless some are still in flight, and their sender or receiver. */
  label: v.nullable(Remark),
  arrows: v.array(SequenceArrow),
  /** The changes of state in this row, at most one for each lane. */
  marks: v.array(LifelineMark),
  /** A line across all lanes, under the rest. With the tone `bad`, this row did the damage. */
  remark: v.nullable(Remark),
  /** The id of the first row that repeats, if this row stands for repetitions. */
  repeatsFrom: v.exactOptional(position),
  /** When there is too little room, minor rows go first and key rows last. */
  weight: v.picklist(['minor', 'normal', 'key']),
  /** Each lane's state from this row on. */
  states: v.array(LaneState),
});
export type SequenceRow = v.InferOutput<typeof SequenceRow>;

export const SequenceView = v.object({ kind: v.literal('sequence'), lanes: v.array(Lane), rows: v.array(SequenceRow) });
export type SequenceView = v.InferOutput<typeof SequenceView>;
