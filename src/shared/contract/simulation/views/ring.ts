/** The ring view: who owns which arc of a hash ring, which arcs have changed hands, and each server's load. */
import * as v from 'valibot';
import { Remark } from './tone.ts';

/** An index in `servers`. */
const server = v.pipe(v.number(), v.integer(), v.minValue(0));
const share = v.pipe(v.number(), v.minValue(0), v.maxValue(1));
const load = v.pipe(v.number(), v.minValue(0));

const RingServer = v.object({
  node: v.number(),
  name: v.string(),
  /** What it stores, such as "212 keys". */
  holds: v.string(),
  /** What it has kept since the start, taken over, and given away. An equal share is 1. */
  kept: load,
  gained: load,
  lost: load,
  /** What the server has taken over and given away, in words, such as "took 40". It may be empty. */
  change: v.string(),
  remark: v.nullable(Remark),
});
export type RingServer = v.InferOutput<typeof RingServer>;

/** Positions run clockwise from the top, and an arc may pass the top. Its keys have moved if it has a former owner. */
const Arc = v.object({ from: share, length: share, owner: server, formerOwner: v.nullable(server) });
export type Arc = v.InferOutput<typeof Arc>;

export const RingView = v.object({
  kind: v.literal('ring'),
  servers: v.array(RingServer),
  arcs: v.array(Arc),
  tokens: v.array(v.object({ at: share, owner: server })),
  /** For the middle of the ring: a few words in large type, and some more below them. */
  headline: v.string(),
  detail: v.string(),
  legend: v.string(),
});
export type RingView = v.InferOutput<typeof RingView>;
