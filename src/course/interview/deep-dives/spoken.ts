/**
 * A deep dive with a language model. The candidate answers in their own words, the model says which options those are,
 * and the candidate confirms one. The model is never told which option is right, and the usual rules check the answer.
 */
import * as v from 'valibot';
import type { DiveMove, DiveReading, DiveStep } from '../../../shared/contract/dives.ts';
import type { Dive } from '../../pack/deep-dives/dive.ts';
import { ABOUT_QUOTES, quoted } from '../material.ts';
import { Words } from '../quotes.ts';
import { objectsIn } from '../replies.ts';
import { answerDive, askWhich, type DiveContext } from './conversation.ts';
import { acceptOpinion } from './probes.ts';
import { NONE_OF_THESE, probeOf, said, stepOf, type DiveState } from './state.ts';

/** The option for an answer that the dive doesn't foresee. No other has this id, because ids have no spaces. */
const MY_OWN = { id: 'my own answer', text: "My own answer, which isn't among the prepared ones" };

const Position = v.optional(v.pipe(v.union([v.number(), v.string()]), v.transform(Number)));
/** Models also call an option a choice. */
const Found = v.object({ option: Position, choice: Position, quote: v.string() });
const Other = v.object({ quote: v.string(), works: v.boolean(), why: v.pipe(v.string(), v.trim(), v.nonEmpty()) });

/**
 * The step that a spoken dive shows. A choice is an open question until the candidate has answered it in their own
 * words.
 */
export function spokenStepOf(dive: Dive, state: DiveState): DiveStep | undefined {
  const step = stepOf(dive, state);
  const answer = currentAnswer(state);
  if (step?.kind === 'choice' && !answer) return { ...step, kind: 'open', options: [] };
  // After a wrong pick, the words no longer say what the candidate means.
  if (!step?.options.length || !answer?.readings || wrongPicksIn(state) > 0) return step;
  const readings = answer.readings.map(({ option = MY_OWN.id, quote }) => ({ option, quote }));
  const isOwn = readings.some(({ option }) => option === MY_OWN.id);
  return { ...step, options: isOwn ? [...step.options, MY_OWN] : step.options, readings };
}

/**
 * The state of a spoken dive after the candidate's move.
 * @throws UserError like `answerDive`
 */
export function answerAloud(dive: Dive, state: DiveState, move: DiveMove, context: DiveContext): DiveState {
  const words = move.kind === 'say' ? move.text.trim() : '';
  const step = spokenStepOf(dive, state);
  if (words !== '' && step?.kind === 'open') {
    const heard = said(withAnswer(state, words), 'candidate', words);
    return state.phase === 'open' ? askWhich({ ...heard, ownWords: words }) : heard;
  }
  if (move.kind === 'aloud' && stepOf(dive, state)?.kind === 'choice') return withAnswer(state, words);
  const isOwn = move.kind === 'pick' && move.id === MY_OWN.id && step?.options.includes(MY_OWN);
  return isOwn ? afterOwnAnswer(dive, state, context) : answerDive(dive, state, move, context);
}

/**
 * The prompt that has a language model read the last answer, or look for one before the dive has asked. Undefined
 * unless there is something to read.
 * @param earlier all that the candidate said before this dive
 */
export function readingPrompt(dive: Dive, state: DiveState, earlier: string): string | undefined {
  const { words, options, isAhead } = toRead(dive, state, earlier);
  if (words === '' || options.length === 0) return undefined;
  const task = isAhead
    ? 'Before you ask your next question, say whether they have already answered this very question, well or badly.'
    : 'Say which options their answer amounts to, whether or not they are good ones.';
  return `You interview a candidate about a system design. ${task} ${ABOUT_QUOTES}

The question: ${probeOf(dive, state)?.ask ?? state.opening ?? dive.opening}
${quoted(words)}

${options.map(({ text }, place) => `${place + 1}. ${text}`).join('\n')}

Reply with one JSON object and nothing else: {"options": [{"option": 1, "quote": "…"}], "other": null}
- "options" has each option that the candidate proposes, the main one first. It is empty if they are vague, only name techniques, or ${isAhead ? "haven't spoken about this" : 'propose none of these'}.
- "quote" has the candidate's words that you go by, at least three, letter by letter.${
    isAhead
      ? ''
      : '\n- "other" is for a concrete answer that is none of the options: {"quote": "…", "works": true, "why": "…"}. Be strict, and give the reason in one sentence.'
  }`;
}

/** The state with a language model's reading. What has no true quote is dropped, and the candidate picks as usual. */
export function withReading(dive: Dive, state: DiveState, reply: string, earlier: string): DiveState {
  const { words, options, isAhead } = toRead(dive, state, earlier);
  const readings = readingsIn(reply, new Words([words]), options);
  const answer = currentAnswer(state);
  if (!isAhead)
    return { ...state, spoken: state.spoken?.map((each) => (each === answer ? { ...each, readings } : each)) };
  const known = readings.filter(({ option }) => option !== undefined);
  if (known.length === 0) return state;
  const spoken = [...(state.spoken ?? []), { probe: state.probe, words: '', readings: known }];
  const answered: DiveState = { ...state, phase: state.phase === 'open' ? 'approach' : state.phase, spoken };
  return said(answered, 'interviewer', "You've told me that already, so let me check that I have it right.");
}

/** `isAhead`: the question has only just been asked, so the words are all that was said before it. */
function toRead(dive: Dive, state: DiveState, earlier: string) {
  const isAhead = spokenStepOf(dive, state)?.kind === 'open';
  const options = stepOf(dive, state.phase === 'open' ? { ...state, phase: 'approach' } : state)?.options ?? [];
  const before = [earlier, ...(state.spoken ?? []).map((each) => each.words)].join('\n').trim();
  const words = isAhead ? (state.isHinted ? '' : before) : (currentAnswer(state)?.words ?? '');
  return { words, options: options.filter(({ id }) => id !== NONE_OF_THESE.id), isAhead };
}

function readingsIn(reply: string, words: Words, options: DiveStep['options']): DiveReading[] {
  const object = objectsIn(reply).at(-1) ?? {};
  const found = new Map<string, DiveReading>();
  for (const entry of [object, object['options'], object['choices']].flat()) {
    const { success, output } = v.safeParse(Found, entry);
    const option = success ? options[(output.option ?? output.choice ?? 0) - 1]?.id : undefined;
    const quote = success ? words.find(output.quote) : undefined;
    if (option !== undefined && quote !== undefined) found.set(option, { option, quote });
  }
  const { other } = object;
  if (found.size > 0 || !v.is(Other, other)) return [...found.values()];
  const quote = words.find(other.quote);
  return quote === undefined ? [] : [{ quote, opinion: { isRight: other.works, why: other.why.trim() } }];
}

/** Nothing can check such an answer, so the model's opinion is labeled, and never counts against the candidate. */
function afterOwnAnswer(dive: Dive, state: DiveState, context: DiveContext): DiveState {
  const answer = currentAnswer(state)!;
  const { quote, opinion } = answer.readings![0]!;
  const text = `In the language model's opinion, which nothing has checked, that ${opinion!.isRight ? 'works' : "doesn't work"}: ${opinion!.why}`;
  if (state.phase === 'approach') {
    const told = said({ ...state, opinion: text }, 'interviewer', text);
    return answerDive(dive, told, { kind: 'pick', id: NONE_OF_THESE.id }, context);
  }
  if (opinion!.isRight) return acceptOpinion(dive, state, quote, text, context.claims);
  const spoken = state.spoken?.map((each) => (each === answer ? { ...each, readings: undefined } : each));
  return said({ ...state, spoken }, 'interviewer', `${text} Which of these would you choose?`);
}

function wrongPicksIn({ phase, rejected, attempts }: DiveState): number {
  return (phase === 'approach' ? rejected : attempts).length;
}

function withAnswer(state: DiveState, words: string): DiveState {
  return { ...state, spoken: [...(state.spoken ?? []), { probe: state.probe, words }] };
}

function currentAnswer({ spoken, probe }: DiveState) {
  return spoken?.find((each) => each.probe === probe);
}
