/** A good answer often covers a follow-up before it's asked. A language model notices that, and we check its quote. */
import * as v from 'valibot';
import type { Dive, Probe } from '../../pack/deep-dives/dive.ts';
import type { Words } from '../quotes.ts';
import { approachOf, type DiveState } from './state.ts';

const Anticipation = v.object({ id: v.string(), quote: v.string() });
/** The follow-ups that a model takes as answered. A bad entry costs only that entry. */
export const Anticipations = v.fallback(v.array(v.fallback(v.nullable(Anticipation), null)), []);

/** The part of a marking request that asks about the later follow-ups. Undefined if none is left. */
export function aboutFollowUps(dive: Dive, state: DiveState): string | undefined {
  const later = listLater(dive, state).map(({ id, ask, answer }) => `- ${id}: ${ask} (A strong answer: ${answer})`);
  if (later.length === 0) return undefined;
  return `# Follow-ups that we may ask next
${later.join('\n')}

If the last answer already makes the point of some, add them to the JSON object, and we won't ask them: "answered": [{"id": "…", "quote": "…"}]. Each needs a quote of its own. Touching on the subject isn't enough.`;
}

/**
 * Notes the follow-ups for which the model has a true quote of their own.
 * @param words the candidate's last answer
 */
export function withAnticipations(
  dive: Dive,
  state: DiveState,
  claimed: v.InferOutput<typeof Anticipations>,
  words: Words,
): DiveState {
  const later = listLater(dive, state);
  const anticipated = [...(state.anticipated ?? [])];
  for (const claim of claimed.filter((each) => each !== null)) {
    const quote = words.find(claim.quote);
    if (
      quote !== undefined &&
      later.some(({ id }) => id === claim.id) &&
      !anticipated.some((each) => each.quote === quote)
    )
      anticipated.push({ probe: claim.id, quote });
  }
  return anticipated.length === 0 ? state : { ...state, anticipated };
}

/** Until the approach is known, the follow-ups on any sound one may come. Sums are always asked, as code checks them. */
function listLater(dive: Dive, state: DiveState): Extract<Probe, { kind: 'open' }>[] {
  const approaches = [approachOf(dive, state) ?? dive.approaches.filter(({ unfit }) => unfit === undefined)].flat();
  const settled = [state, ...state.answers, ...(state.anticipated ?? [])].map(({ probe }) => probe);
  const byId = new Map(approaches.flatMap(({ probes }) => probes).map((probe) => [probe.id, probe]));
  return [...byId.values()].filter((probe) => probe.kind === 'open').filter(({ id }) => !settled.includes(id));
}
