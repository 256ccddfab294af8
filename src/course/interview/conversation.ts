/** A design interview as a conversation: what was said, as a language model gets it. */
import * as v from 'valibot';
import { Level, Said } from '../../shared/contract/questions.ts';
import { quoted } from './material.ts';

/** The state that survives a window reload. */
export const SavedConversation = v.object({
  model: v.string(),
  level: Level,
  said: v.array(Said),
  probed: v.optional(v.string()),
});
export type SavedConversation = v.InferOutput<typeof SavedConversation>;

/**
 * The candidate's turn, as a message to the model.
 * @param wrongNumbers the mistakes that our own checks found in the numbers
 */
export function candidateMessage({ text, sketch }: Said, wrongNumbers: readonly string[]): string {
  return [
    quoted(sketched(text, sketch)),
    ...wrongNumbers.map((wrong) => `(Calculated for you: ${wrong} Let the candidate find the mistake.)`),
  ].join('\n');
}

export function runMessage({ text }: Said): string {
  return `(This ran, and is open beside the interview.)\n${quoted(text, '|')}`;
}

/** The note that follows the instructions if the model doesn't get the whole conversation. */
export const PARTS_LEFT_OUT =
  '(The interview began long ago, and some of its earlier turns are left out. Go on from the last one.)';

/** The note at the end of the conversation if the model has no room for the tools. */
export const NO_EXPERIMENTS = "(Simulations can't run right now. Go on without one.)";

/**
 * The turns that a model gets: all of them, then fewer and fewer, down to the last one. Runs go first, because they are
 * long and the interviewer has said what mattered in them. Then the oldest turns go.
 */
export function* fewerTurns<Turn extends Pick<Said, 'from'>>(said: readonly Turn[]): Generator<readonly Turn[]> {
  const earlier = said.slice(0, -1);
  let kept = said;
  yield kept;
  for (const turn of earlier.toSorted((left, right) => Number(right.from === 'run') - Number(left.from === 'run')))
    yield (kept = kept.filter((each) => each !== turn));
}

/** Everything that the candidate has said, as their answer. */
export function answerOf(said: readonly Said[]): string {
  return said
    .filter(({ from }) => from === 'candidate')
    .map(({ text }) => text)
    .join('\n\n')
    .trim();
}

/** The candidate's latest drawing; empty if there is none. */
export function designOf(said: readonly Said[]): string {
  return said.findLast(({ sketch }) => sketch !== '')?.sketch ?? '';
}

/**
 * The conversation as a text for a reviewer. The candidate's words are marked as in a written answer, and the
 * interviewer's as somebody else's. The drawings and their runs are left out, because the reviewer gets the last one
 * anyway.
 */
export function transcriptOf(said: readonly Said[]): string {
  return said
    .filter(({ changes }) => changes === undefined)
    .map((one) => (one.from === 'candidate' ? quoted(one.text) : quoted(`${NAMES[one.from]}: ${one.text}`, '|')))
    .join('\n\n');
}

const NAMES = { interviewer: 'Interviewer', run: 'What a simulation showed' } as const;

function sketched(text: string, sketch: string): string {
  return sketch === '' ? text : `${text}\n\`\`\`mermaid\n${sketch}\n\`\`\``.trim();
}
