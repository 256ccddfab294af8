/** A conversation has no fields for its estimates. A language model finds them in the text, and our code checks them. */
import { UserError } from '../../shared/util/user-error.ts';
import { checkEstimates } from '../practice/estimates.ts';
import { numeralsIn } from './evidence.ts';
import { ABOUT_QUOTES, quoted, type Answered } from './material.ts';
import { Words } from './quotes.ts';
import type { Claims } from './review-reply.ts';

type Spoken = Pick<Answered, 'question' | 'answer' | 'transcript'>;

/** The prompt that asks for nothing but the estimates, for the feedback on their stage. */
export function estimatesPrompt(spoken: Spoken): string {
  return `Find the estimates of a candidate in a system design interview. ${ABOUT_QUOTES}

${quoted(spoken.answer)}

Reply with one JSON object and nothing else.${askForEstimates([spoken])}`;
}

/** A line for the prompt of a review; empty if the estimates had fields. */
export function askForEstimates(answers: readonly Spoken[]): string {
  const wanted = spokenIn(answers).map(({ estimate: { id, ask, unit } }) => `${id} (${ask}${unit && `, in ${unit}`})`);
  if (wanted.length === 0) return '';
  return `\n- Add "estimates": [{"id": "…", "number": "…", "quote": "…"}] with the candidate's last result for each of these, right or wrong: ${wanted.join('; ')}. Copy "number" from the quote, such as "2.5k". Leave out what they didn't say, or said in another unit.`;
}

/** The numbers that the candidate really said, by the id of the estimate. */
export function estimatesFound(answers: readonly Spoken[], claimed: Claims['estimates']): Record<string, string> {
  const found = spokenIn(answers).flatMap(({ estimate, answer }) => {
    const { number = '', quote = '' } = claimed.findLast(({ id }) => id === estimate.id) ?? {};
    const isSaid = quote.includes(number) && numeralsIn(quote).includes(numeralsIn(number)[0] ?? '');
    if (!isSaid || new Words([answer]).find(quote) === undefined) return [];
    try {
      checkEstimates([estimate], [number], new Map());
      return [[estimate.id, number] as const];
    } catch (error) {
      if (error instanceof UserError) return [];
      throw error;
    }
  });
  return Object.fromEntries(found);
}

function spokenIn(answers: readonly Spoken[]) {
  return answers
    .filter(({ transcript }) => transcript !== undefined)
    .flatMap(({ question, answer }) => question.estimates.map((estimate) => ({ estimate, answer })));
}
