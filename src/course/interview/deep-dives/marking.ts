/**
 * A deep dive with a language model, which marks each typed answer against the strong one. Credit needs a quote that we
 * find in the candidate's words, and whatever the model explains counts as help.
 */
import * as v from 'valibot';
import type { DiveLine } from '../../../shared/contract/dives.ts';
import type { Dive, Probe } from '../../pack/deep-dives/dive.ts';
import { ABOUT_QUOTES, quoted } from '../material.ts';
import { Words } from '../quotes.ts';
import { extractJsonObjects } from '../replies.ts';
import { aboutFollowUps, Anticipations, withAnticipations } from './anticipation.ts';
import { askOpen, withApproach, withCommonApproach, withoutApproach, type DiveContext } from './conversation.ts';
import { explanationOf, settleProbe } from './probes.ts';
import { approachesOf, giveHint, probeOf, appendLine, withReply, type DiveState } from './state.ts';

const BE_CONCRETE = 'Be concrete, please. What happens, step by step?';

/** On the open question, the dive's own pushback lets the candidate find a listed flaw without help. */
const REPLIES = {
  probe: 'For "wrong", say what goes wrong with their answer. For "vague", ask for what is missing.',
  approach:
    'For a weak approach from the list, only restate what they propose, because we ask about its flaw next. For any other "wrong", say what goes wrong. For "vague", ask how the things that they named work, without a hint.',
};

const optionalText = v.fallback(v.pipe(v.string(), v.trim()), '');
const Mark = v.object({
  verdict: v.pipe(v.string(), v.trim(), v.toLowerCase(), v.picklist(['right', 'wrong', 'vague'])),
  approach: v.fallback(v.pipe(v.union([v.number(), v.string()]), v.transform(Number)), 0),
  quote: optionalText,
  reply: optionalText,
  answered: Anticipations,
});
type Mark = v.InferOutput<typeof Mark>;

/** The request to mark the latest answer. Undefined unless one waits for that. */
export function markingPrompt(dive: Dive, state: DiveState): string | undefined {
  if (!state.isUnread) return undefined;
  const probe = probeOf(dive, state);
  return [
    "You interview a candidate about the design of a distributed system. Mark their last answer. Be strict about substance, and don't mind the wording.",
    ABOUT_QUOTES,
    `# The conversation\n${transcriptOfLines(state.lines, typedIn(state))}`,
    probe ? aboutProbe(probe) : aboutApproaches(dive, state),
    `- "quote" has the words of the last answer that you go by, at least three, letter by letter.
- "reply" is what you say to the candidate, in one or two sentences. For "right", say what was good and what is still missing, and ask nothing. ${probe ? REPLIES.probe : REPLIES.approach} Never give away a strong answer.`,
    aboutFollowUps(dive, state) ?? [],
  ]
    .flat()
    .join('\n\n');
}

/** The state after the model's reply. One that can't be used leaves the answer unread. */
export function withMark(dive: Dive, before: DiveState, reply: string, context: DiveContext): DiveState {
  const { success, output: mark } = v.safeParse(Mark, extractJsonObjects(reply).at(-1));
  if (!before.isUnread || !success) return before;
  const probe = probeOf(dive, before);
  const approach = probe || mark.verdict === 'vague' ? undefined : approachesOf(dive, before)[mark.approach - 1];
  const words = new Words(typedIn(before).slice(-1));
  const isQuoted = words.find(mark.quote) !== undefined;
  if (!isQuoted && (approach || mark.verdict === 'right')) return before;
  const isSound = mark.verdict === 'right' && approach?.unfit === undefined;
  const state = { ...withAnticipations(dive, before, isSound ? mark.answered : [], words), isUnread: false };
  if (probe) return afterProbe(dive, probe, state, mark, context);
  // A model that calls a sound approach wrong has heard a flawed version of it.
  const isFlawedVersion = mark.verdict === 'wrong' && approach?.unfit === undefined;
  // Praise for a weak approach would contradict the pushback that follows.
  const said = isSound || mark.verdict === 'wrong' ? mark.reply : '';
  if (approach && !isFlawedVersion) return withApproach(dive, approach, withReply(state, said), 'model', context);
  return afterUnlisted(dive, { ...state, markedBy: state.markedBy ?? 'model' }, mark, context);
}

/** All that the candidate has typed, which leaves out what they picked. */
export function typedIn({ ownWords, spoken = [] }: DiveState): string[] {
  const typed = spoken.flatMap(({ words }) => words || []);
  return ownWords === '' || typed.includes(ownWords) ? typed : [ownWords, ...typed];
}

/** Each question with its answer. Only what was typed is marked as the candidate's own words. */
export function transcriptOfLines(lines: readonly DiveLine[], typed: readonly string[]): string {
  const SPEAKERS = { interviewer: 'Interviewer', candidate: 'Picked or entered', 'strong answer': 'Shown afterward' };
  return lines
    .map(({ by, text }) =>
      by === 'candidate' && typed.includes(text) ? quoted(text) : quoted(`${SPEAKERS[by]}: ${text}`, '|'),
    )
    .join('\n\n');
}

function aboutApproaches(dive: Dive, state: DiveState): string {
  const approaches = approachesOf(dive, state).map(
    ({ says, unfit }, index) => `${index + 1}. ${says} (${unfit === undefined ? 'Strong.' : `Weak: ${unfit}`})`,
  );
  return `# Known approaches
${approaches.join('\n')}

Reply with one JSON object and nothing else: {"approach": 1, "verdict": "right", "quote": "…", "reply": "…"}

- "approach" is the number of the one that the candidate now proposes, or null. Never take the closest one: they have to describe the step that defines it, and naming its products isn't that.
- "verdict" is "right" if their approach solves the problem, whether or not it's listed, and "wrong" if it doesn't. It's "vague" if they only name techniques or products.`;
}

function aboutProbe(probe: Probe): string {
  const pitfalls = probe.kind === 'open' ? probe.pitfalls : [];
  return `# A strong answer
${explanationOf(probe)}

# Answers that don't count
${pitfalls.map(({ text, why }) => `- ${text} (${why})`).join('\n')}

Reply with one JSON object and nothing else: {"verdict": "right", "quote": "…", "reply": "…"}

- "verdict" is "right" if the answer makes the point of the strong one, or solves the problem just as well in another way. It's "vague" if it only names techniques, and otherwise "wrong".`;
}

/** As with a number, a wrong answer gets one more try. */
function afterProbe(dive: Dive, probe: Probe, state: DiveState, mark: Mark, { claims }: DiveContext): DiveState {
  const isRight = mark.verdict === 'right';
  if (isRight || state.isHinted) return settleProbe(dive, probe, state, isRight, claims, mark.reply);
  if (mark.reply === '') return giveHint(state, probe.hint);
  return giveHint(state, mark.reply, mark.verdict === 'wrong' ? `${mark.reply} Try again.` : mark.reply);
}

/** A request to be concrete isn't help. */
function afterUnlisted(dive: Dive, before: DiveState, { verdict, reply }: Mark, { claims }: DiveContext): DiveState {
  const { verdicts = [], rejected } = before;
  const state = { ...before, verdicts: [...verdicts, verdict] };
  if (verdict === 'vague')
    return verdicts.includes(verdict) ? withoutApproach(dive, state, claims) : askOpen(state, reply || BE_CONCRETE);
  const works = verdict === 'right' ? 'works' : "doesn't work";
  const opinion = `In the language model's opinion, that ${works}. ${reply}`.trim();
  const told = appendLine({ ...state, opinion }, 'interviewer', opinion);
  if (verdict === 'right') return withCommonApproach(dive, told, claims);
  if (verdicts.includes(verdict) || rejected.length > 0) return withoutApproach(dive, told, claims);
  return askOpen({ ...told, isHelped: true }, 'What would you do instead?');
}
