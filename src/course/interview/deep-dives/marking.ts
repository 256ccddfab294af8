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
import {
  askOpen,
  withApproach,
  withCommonApproach,
  withoutApproach,
  withoutLastAnswer,
  withoutRecall,
  type DiveContext,
} from './conversation.ts';
import { explanationOf, settleProbe } from './probes.ts';
import { approachesOf, giveHint, probeOf, appendLine, withReply, type DiveState } from './state.ts';

const BE_CONCRETE = 'Be concrete, please. What happens, step by step?';

const REPLIES = {
  right: 'For "right", say briefly what convinced you, without listing what is missing, and ask nothing.',
  probe: 'For "wrong", say what goes wrong with their answer, and ask them to try again.',
  lastTry: 'For "wrong", say what goes wrong with their answer, and ask nothing.',
  approach: 'For "wrong", say what goes wrong, and ask what they would do instead.',
  vague: 'For "vague", ask how the things that they named work, without a hint.',
  question:
    'If their last words ask what you mean or about the scenario, and give no answer, the verdict is "question". Then answer it without a hint. If they give up or want to skip it, the verdict is "skips".',
};

const optionalText = v.fallback(v.pipe(v.string(), v.trim()), '');
const Mark = v.object({
  verdict: v.pipe(v.string(), v.trim(), v.toLowerCase(), v.picklist(['right', 'wrong', 'vague', 'question', 'skips'])),
  approach: v.fallback(v.pipe(v.union([v.number(), v.string()]), v.transform(Number)), 0),
  quote: optionalText,
  reply: optionalText,
  answered: Anticipations,
});
type Mark = v.InferOutput<typeof Mark>;

/**
 * The request to mark the latest answer. Undefined unless one waits for that.
 * @param background the drawing, and what the candidate said before the dive
 */
export function markingPrompt(dive: Dive, state: DiveState, background = ''): string | undefined {
  if (!state.isUnread) return undefined;
  const probe = probeOf(dive, state);
  const task = state.isRecalling
    ? 'Mark what they have already said about your next question'
    : 'Mark their last answer';
  const isLastTry = probe ? state.isHinted : state.rejected.length > 0 || state.verdicts?.includes('wrong');
  const wrong = isLastTry ? REPLIES.lastTry : probe ? REPLIES.probe : REPLIES.approach;
  const parts = state.isRecalling
    ? [
        `# Your next question\n${state.opening ?? dive.opening}`,
        aboutApproaches(dive, state),
        '- If they have described no approach to it, "approach" is null and "verdict" is "vague".\n- "quote" has the sentence in which they describe it, letter by letter. Leave "reply" empty.',
      ]
    : [
        `# The conversation now\n${transcriptOfLines(state.lines, typedIn(state))}`,
        probe ? aboutProbe(probe) : aboutApproaches(dive, state),
        `- ${REPLIES.question}
- "quote" has the words of the last answer that you go by, at least three, letter by letter.
- "reply" is what you say to the candidate, in one or two sentences. ${REPLIES.right} ${wrong} ${REPLIES.vague} Never ask what they have drawn or said, and never give away a strong answer.`,
        aboutFollowUps(dive, state),
      ];
  return [
    `You interview a candidate about the design of a distributed system. ${task}. Be strict about substance, and don't mind the wording.`,
    ABOUT_QUOTES,
    background,
    ...parts,
  ]
    .filter(Boolean)
    .join('\n\n');
}

/**
 * The state after the model's reply. One that can't be used leaves the answer unread.
 * @param earlier what the candidate said before the dive
 */
export function withMark(
  dive: Dive,
  before: DiveState,
  reply: string,
  context: DiveContext,
  earlier: readonly string[] = [],
): DiveState {
  const { success, output: mark } = v.safeParse(Mark, extractJsonObjects(reply).at(-1));
  if (before.isRecalling)
    return (success && withRecall(dive, before, mark, context, earlier)) || withoutRecall(dive, before);
  if (!before.isUnread || !success) return before;
  const probe = probeOf(dive, before);
  if (mark.verdict === 'question' || (probe?.kind === 'number' && mark.verdict !== 'skips'))
    return mark.reply === '' ? before : withReply(withoutLastAnswer(before), mark.reply);
  if (mark.verdict === 'skips') {
    const state = withoutLastAnswer(before);
    return probe
      ? settleProbe(dive, probe, state, false, context.claims)
      : withoutApproach(dive, state, context.claims);
  }
  const approach = probe || mark.verdict === 'vague' ? undefined : approachesOf(dive, before)[mark.approach - 1];
  const words = new Words(typedIn(before).slice(-1));
  const isQuoted = words.find(mark.quote) !== undefined;
  if (!isQuoted && (approach || mark.verdict === 'right')) return before;
  const isSound = mark.verdict === 'right' && approach?.unfit === undefined;
  // The flaw that was held back would follow the model's reply as a second voice. The review has it.
  const { objection: _, ...state } = {
    ...withAnticipations(dive, before, isSound ? mark.answered : [], words),
    isUnread: false,
  };
  if (probe) return afterProbe(dive, probe, state, mark, context);
  // A model that calls a sound approach wrong has heard a flawed version of it.
  const isFlawedVersion = mark.verdict === 'wrong' && approach?.unfit === undefined;
  // The dive's own pushback answers a weak approach, so that the candidate can find its flaw without help.
  if (approach && !isFlawedVersion)
    return withApproach(dive, approach, withReply(state, isSound ? mark.reply : ''), 'model', context);
  return afterUnlisted(dive, { ...state, markedBy: state.markedBy ?? 'model' }, mark.verdict, mark.reply, context);
}

/** Starts from a listed approach that the candidate has described before. Undefined if they haven't. */
function withRecall(
  dive: Dive,
  before: DiveState,
  mark: Mark,
  context: DiveContext,
  earlier: readonly string[],
): DiveState | undefined {
  const approach = approachesOf(dive, before)[mark.approach - 1];
  const quote = new Words(earlier).find(mark.quote);
  if (!approach || quote === undefined || mark.verdict !== (approach.unfit === undefined ? 'right' : 'wrong'))
    return undefined;
  const state = { ...before, isRecalling: false, isUnread: false, isInferred: true, ownWords: quote };
  return withApproach(
    dive,
    approach,
    appendLine(state, 'interviewer', `Earlier you said, “${quote}”`),
    'model',
    context,
  );
}

/** All that the candidate has typed, which leaves out what they picked. */
export function typedIn({ ownWords, spoken = [] }: DiveState): string[] {
  const typed = spoken.flatMap(({ words }) => words || []);
  return ownWords === '' || typed.includes(ownWords) ? typed : [ownWords, ...typed];
}

/** Each question with its answer. Only what was typed is marked as the candidate's own words. */
export function transcriptOfLines(lines: readonly DiveLine[], typed: readonly string[]): string {
  const SPEAKERS = {
    interviewer: 'Interviewer',
    candidate: 'Picked, entered or asked',
    'strong answer': 'Shown afterward',
  };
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

/** As with a number, a wrong answer gets one more try. A first request to be concrete isn't help. */
function afterProbe(dive: Dive, probe: Probe, state: DiveState, mark: Mark, { claims }: DiveContext): DiveState {
  const { verdict, reply } = mark;
  if (verdict === 'vague' && state.attempts.length === 1) return withReply(state, reply || BE_CONCRETE);
  if (verdict !== 'wrong' || state.isHinted) {
    // Whatever the model asks about an answer that is still vague would get no answer.
    return settleProbe(dive, probe, state, verdict === 'right', claims, verdict === 'vague' ? '' : reply);
  }
  return reply === '' ? giveHint(state, probe.hint) : giveHint(state, reply, reply);
}

function afterUnlisted(
  dive: Dive,
  before: DiveState,
  verdict: 'right' | 'wrong' | 'vague',
  reply: string,
  { claims }: DiveContext,
): DiveState {
  const { verdicts = [], rejected } = before;
  const state = { ...before, verdicts: [...verdicts, verdict] };
  if (verdict === 'vague')
    return verdicts.includes(verdict) ? withoutApproach(dive, state, claims) : askOpen(state, reply || BE_CONCRETE);
  const works = verdict === 'right' ? 'works' : "doesn't work";
  const judged = { ...state, opinion: `In the language model's opinion, that ${works}. ${reply}`.trim() };
  if (verdict === 'right') return withCommonApproach(dive, withReply(judged, reply), claims);
  if (verdicts.includes(verdict) || rejected.length > 0) return withoutApproach(dive, withReply(judged, reply), claims);
  return askOpen({ ...judged, isHelped: true }, reply || 'What would you do instead?');
}
