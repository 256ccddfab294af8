/**
 * The windows view: events on a time axis, the job that reads them, and a bar for each window's result. A line follows
 * each event from when it happened, through when it was read, to the window in which it counts.
 */
import * as v from 'valibot';
import { LogClient, LogLabel } from './log.ts';
import { Tone } from './tone.ts';

/** A time, in windows since the start of the first one that is shown. */
const position = v.number();

const Lane = v.object({ name: v.string(), node: v.exactOptional(v.number()), status: v.exactOptional(LogLabel) });
export type Lane = v.InferOutput<typeof Lane>;

const WindowReading = v.object({ at: position, readAt: position });
export type WindowReading = v.InferOutput<typeof WindowReading>;

const Window = v.object({
  /** When the window starts. */
  heading: v.string(),
  /** The events that really happened in it. */
  events: v.array(position),
  /** The number of those events, in words. */
  size: v.string(),
  /** What counts in it, from the bottom of its bar. An `active` part is still in the job. */
  parts: v.array(v.object({ tone: Tone, readings: v.array(WindowReading) })),
  /** The window's labels. Its result comes first, if it has one. */
  labels: v.array(LogLabel),
});
export type Window = v.InferOutput<typeof Window>;

export const WindowsView = v.object({
  kind: v.literal('windows'),
  now: position,
  /** The clients that can't send their events. */
  clients: v.array(LogClient),
  source: Lane,
  job: Lane,
  sink: Lane,
  windows: v.array(Window),
  /** The count that the bars' scale must reach. */
  peak: v.number(),
  dropped: v.array(WindowReading),
  outages: v.array(v.object({ from: position, until: position, text: v.string() })),
  watermark: v.exactOptional(v.object({ at: position, text: v.string() })),
  legend: v.string(),
});
export type WindowsView = v.InferOutput<typeof WindowsView>;
