/** What a playground adds to its saved session: the reader's choices, and the actions since. */
import * as v from 'valibot';
import { PlayInput } from '../../shared/contract/playground.ts';
import { Action } from '../../shared/contract/simulation.ts';

export const Acted = v.object({
  at: v.number(),
  action: Action,
  /** The action in words. */
  name: v.string(),
  /** The names of the nodes, by their ids in the action. */
  nodes: v.array(v.string()),
  /** Only for an action on a message. */
  message: v.exactOptional(v.object({ from: v.number(), to: v.number(), type: v.string() })),
});
export type Acted = v.InferOutput<typeof Acted>;

export const SavedPlay = v.object({ input: PlayInput, acted: v.array(Acted) });
export type SavedPlay = v.InferOutput<typeof SavedPlay>;
