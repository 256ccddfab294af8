/**
 * The log view: rows of records that share their columns, so that a column shows who has a record and what each made
 * of it. A row is a log, a replica or a reader.
 */
import * as v from 'valibot';
import { Tone } from './tone.ts';

const index = v.pipe(v.number(), v.integer(), v.minValue(0));

/** A word or two in large type, and a few more in small type. */
export const LogLabel = v.object({ text: v.string(), detail: v.exactOptional(v.string()), tone: Tone });
export type LogLabel = v.InferOutput<typeof LogLabel>;

export const LogRecord = v.object({
  ...LogLabel.entries,
  column: index,
  /** An `open` record isn't final yet, and a `void` one was rejected, skipped or deleted. */
  state: v.exactOptional(v.picklist(['open', 'void'])),
  /** Plain records with the same number get the same color, such as the entries of one term. */
  hue: v.exactOptional(index),
  /** How full a batch is. */
  fill: v.exactOptional(v.pipe(v.number(), v.minValue(0), v.maxValue(1))),
});
export type LogRecord = v.InferOutput<typeof LogRecord>;

/** A bracket below a row, from the start of one column to the start of another. If they're the same, it's a cursor. */
export const LogMarker = v.object({ from: index, to: index, text: v.string(), tone: Tone });
export type LogMarker = v.InferOutput<typeof LogMarker>;

const LogRow = v.object({
  name: v.string(),
  node: v.exactOptional(index),
  /** The row's role, or the fault that it has. */
  status: v.exactOptional(LogLabel),
  /** Whether it's the log that the other rows write or follow. */
  isSource: v.exactOptional(v.boolean()),
  /** Whether the row's node has crashed. */
  isDown: v.exactOptional(v.boolean()),
  records: v.array(LogRecord),
  markers: v.array(LogMarker),
  /** What its records amount to. */
  result: v.exactOptional(LogLabel),
});
export type LogRow = v.InferOutput<typeof LogRow>;

/** From one row to another: a record is copied within its column, or a log splits where the column starts. */
const LogArrow = v.object({
  kind: v.picklist(['copy', 'split']),
  from: index,
  to: index,
  column: index,
  tone: Tone,
  /** The text in a capsule beside a copy. */
  text: v.exactOptional(v.string()),
  /** Whether this copy never happened. */
  isMissed: v.exactOptional(v.boolean()),
  /** The message of a copy that is on its way. */
  flight: v.exactOptional(
    v.object({
      message: v.exactOptional(index),
      sentAt: v.number(),
      arrivesAt: v.number(),
      isDelayed: v.exactOptional(v.boolean()),
    }),
  ),
});
export type LogArrow = v.InferOutput<typeof LogArrow>;

/** A producer or a user, with its last few requests (`detail`) and their outcomes (`text`). */
export const LogClient = v.object({ name: v.string(), node: index, requests: v.array(LogLabel) });
export type LogClient = v.InferOutput<typeof LogClient>;

export const LogView = v.object({
  kind: v.literal('log'),
  clients: v.array(LogClient),
  /** What the headings of the columns count, such as `Offset`. */
  axis: v.string(),
  /** The headings, which may be empty. */
  columns: v.array(v.string()),
  rows: v.array(LogRow),
  arrows: v.array(LogArrow),
  /** How to read the picture. It may be empty. */
  legend: v.string(),
});
export type LogView = v.InferOutput<typeof LogView>;
