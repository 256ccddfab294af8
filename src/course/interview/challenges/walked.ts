/** The stored result of a walk-through. Home and the plan read it, so it imports nothing that assesses a design. */
import * as v from 'valibot';

const WalkedJob = v.object({
  id: v.string(),
  /** A phrase that completes "Which box …?" */
  does: v.string(),
  /**
   * A job is `drawn` if its box's kind or label shows it, and `claimed` if only the candidate says so. It stays `open`
   * if they name no box, and is `missing` if they say that none does it, or name one that can't.
   */
  standing: v.picklist(['drawn', 'claimed', 'unusual', 'open', 'missing']),
  /** The name of its box. */
  box: v.optional(v.string()),
  /** The id of its box. Earlier versions didn't store it. */
  boxId: v.optional(v.string()),
  /** Whether its box can't do it, as a load balancer can't. Without this, an `unusual` box is only a doubt. */
  isUnfit: v.optional(v.boolean()),
  remedy: v.string(),
  /** What an interviewer asks about an unusual box. */
  followUp: v.optional(v.string()),
  topic: v.optional(v.string()),
});
export type WalkedJob = v.InferOutput<typeof WalkedJob>;

const WalkthroughFlaw = v.object({
  id: v.string(),
  headline: v.string(),
  /** What users notice. */
  details: v.string(),
  followUp: v.string(),
  remedy: v.string(),
  /** The id of the job that nothing does. */
  job: v.optional(v.string()),
  /** The id of the box that it's about. Earlier versions stored neither this nor `isAboutSize`. */
  boxId: v.optional(v.string()),
  /** Whether it only costs money. */
  isAboutSize: v.optional(v.boolean()),
});
export type WalkthroughFlaw = v.InferOutput<typeof WalkthroughFlaw>;

/** What a walk-through has shown. It is complete in itself, so a stored review stays as it was when the pack changes. */
export const Walked = v.object({ jobs: v.array(WalkedJob), flaws: v.array(WalkthroughFlaw) });
export type Walked = v.InferOutput<typeof Walked>;
