/** The cards that only gossip has. */
import * as v from 'valibot';
import { Remark } from '../tone.ts';

/** The IDs of a cluster's small cards, which take as many lines as they need. */
export const Members = v.object({ kind: v.literal('members'), ids: v.array(v.string()) });
export type Members = v.InferOutput<typeof Members>;

/** Who passed a rumor on to whom, with a column for each round. */
export const RumorTree = v.object({
  kind: v.literal('rumor-tree'),
  /** A round's share is the part of all nodes that it has reached, from 0 to 1. */
  rounds: v.array(v.object({ name: v.string(), text: v.string(), share: v.number() })),
  /** A parent is the index of an earlier branch, or -1 for a root. */
  branches: v.array(v.object({ ...Remark.entries, note: v.string(), round: v.number(), parent: v.number() })),
});
export type RumorTree = v.InferOutput<typeof RumorTree>;
