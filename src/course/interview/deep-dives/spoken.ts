/**
 * A deep dive with a language model. The candidate answers in their own words, the model says which option that is, and
 * the candidate confirms it. The model is never told which option is right, and the usual rules check the answer.
 */
import * as v from 'valibot';
import type { DiveMove, DiveStep } from '../../../shared/contract/dives.ts';
import type { Dive } from '../../pack/deep-dives/dive.ts';
import { isQuoteFrom, numeralsIn } from '../evidence.ts';
import { ABOUT_QUOTES, quoted } from '../material.ts';
import { objectsIn } from '../replies.ts';
import type { Claims } from './claims.ts';
import { answerDive, type DiveContext } from './conversation.ts';
import { nextProbe } from './probes.ts';
import { NONE_OF_THESE, probeOf, said, stepOf, type DiveState } from './state.ts';

/** How many characters a model may add to a prepared probe. */
const LONGEST_LEAD_IN = 150;

const Reply = v.object({
  option: v.pipe(v.union([v.number(), v.string()]), v.transform(Number)),
  quote: v.string(),
  next: v.fallback(v.pipe(v.string(), v.trim()), ''),
});

/**
 * The step that a spoken dive shows. A choice is an open question until the candidate has answered it in their own
 * words.
 */
export function spokenStepOf(dive: Dive, state: DiveState): DiveStep | undefined {
  const step = stepOf(dive, state);
  const answer = currentAnswer(state);
  if (step?.kind === 'choice' && !answer) return { ...step, kind: 'open', options: [] };
  if (!step || !answer?.reading) return step;
  const { option, quote } = answer.reading;
  return step.options.some(({ id }) => id === option) ? { ...step, reading: { option, quote } } : step;
}

/**
 * The state of a spoken dive after the candidate's move.
 * @throws UserError like `answerDive`
 */
export function answerAloud(dive: Dive, state: DiveState, move: DiveMove, context: DiveContext): DiveState {
  const words = move.kind === 'say' ? move.text.trim() : '';
  if (words !== '' && spokenStepOf(dive, state)?.kind === 'open') {
    const heard = { ...state, spoken: [...(state.spoken ?? []), { probe: state.probe, words }] };
    return state.phase === 'open' ? answerDive(dive, heard, move, context) : said(heard, 'candidate', words);
  }
  if (move.kind === 'aloud' && stepOf(dive, state)?.kind === 'choice')
    return { ...state, spoken: [...(state.spoken ?? []), { probe: state.probe, words }] };
  const next = answerDive(dive, state, move, context);
  const reading = currentAnswer(state)?.reading;
  const isConfirmed = move.kind === 'pick' && move.id === reading?.option;
  const asked = next.probe === state.probe ? undefined : probeOf(dive, next)?.ask;
  if (!isConfirmed || asked === undefined || !isFaithful(reading.wording, asked)) return next;
  return { ...next, lines: next.lines.with(-1, { by: 'interviewer', text: reading.wording }) };
}

/**
 * The prompt that has a language model read the last answer. Undefined unless an answer waits to be read. It has
 * nothing of the rest of the interview, so it stays small.
 */
export function readingPrompt(dive: Dive, state: DiveState, claims: Claims): string | undefined {
  const answer = currentAnswer(state);
  const options = optionsOf(dive, state);
  if (!answer || options.length === 0) return undefined;
  const followUpAfter = (approach: string | undefined): string =>
    `Follow-up: ${nextProbe(dive, { ...state, approach }, claims)?.ask ?? 'none'}`;
  const isOpening = state.phase === 'approach';
  const lines = options.map(
    ({ id, text }, place) => `${place + 1}. ${text}${isOpening ? ` ${followUpAfter(id)}` : ''}`,
  );
  return `You interview a candidate about a system design. Say which option their answer amounts to, whether or not it is a good one. ${ABOUT_QUOTES}

You asked: ${probeOf(dive, state)?.ask ?? dive.opening}
${quoted(answer.words)}

${[...lines, ...(isOpening ? [] : [followUpAfter(state.approach)])].join('\n')}

Reply with one JSON object and nothing else: {"option": 0, "quote": "…", "next": "…"}
- "option" is 0 if the answer is vague, only names techniques, or fits several options or none.
- "quote" has the candidate's words that you go by, letter by letter.
- "next" is the follow-up in your own words, tied to what the candidate said. Keep its meaning and all of its numbers, add no number, and give no hint or judgment.`;
}

/**
 * The state with a language model's reading of the last answer. A reading without a true quote is dropped, and the
 * candidate picks an option as usual.
 */
export function withReading(dive: Dive, state: DiveState, reply: string): DiveState {
  const answer = currentAnswer(state);
  const { success, output } = v.safeParse(Reply, objectsIn(reply).at(-1));
  if (!answer || !success) return state;
  const option = optionsOf(dive, state)[output.option - 1];
  if (!option || !isQuoteFrom(answer.words, output.quote)) return state;
  const reading = { option: option.id, quote: output.quote.trim(), wording: output.next };
  return { ...state, spoken: state.spoken?.map((each) => (each === answer ? { ...answer, reading } : each)) };
}

function currentAnswer({ spoken, probe }: DiveState) {
  return spoken?.find((each) => each.probe === probe);
}

function optionsOf(dive: Dive, state: DiveState): DiveStep['options'] {
  return stepOf(dive, state)?.options.filter(({ id }) => id !== NONE_OF_THESE.id) ?? [];
}

/** The answer is checked against the prepared probe, so a wording with other numbers would make a right answer wrong. */
function isFaithful(wording: string, prepared: string): boolean {
  const numbersOf = (text: string): string => numeralsIn(text).toSorted().join(' ');
  const isAboutAsLong = wording.length >= prepared.length / 2 && wording.length <= prepared.length + LONGEST_LEAD_IN;
  return isAboutAsLong && numbersOf(wording) === numbersOf(prepared);
}
