/**
 * Learners make up their own messages. A candidate that wins with a single answer shows what a vote looks like, and
 * several such elections show what each number in it stands for.
 */
import type { Election, Sending } from './history.ts';
import { textOf } from './messages.ts';

/** @returns the term in which this message votes for its receiver, or undefined if it isn't certain to be a vote */
export type Ballot = (sent: Sending) => number | undefined;

/** With fewer terms than this, a number could match a term or a server by chance. */
const ENOUGH_TERMS = 4;
const NUMBER = /\d+/g;

/**
 * Infers what a vote looks like from the elections that were won with a single answer.
 * @returns undefined if the votes have no term, or differ in a way that the term and the two servers don't explain
 */
export function inferBallot(elections: readonly Election[]): Ballot | undefined {
  const samples = elections.flatMap(({ term, answers: [answer, other] }) =>
    answer && !other ? [{ term, ...read(answer.sent) }] : [],
  );
  if (new Set(samples.map(({ term }) => term)).size < ENOUGH_TERMS) return undefined;
  type Sample = (typeof samples)[number];
  const { form, numbers } = samples[0]!;
  const byTerm = ({ term }: Sample): number => term;
  const meanings = numbers.map((constant, index) =>
    [byTerm, ({ from }: Sample) => from, ({ to }: Sample) => to, () => constant].filter((meaning) =>
      samples.every((sample) => meaning(sample) === sample.numbers[index]),
    ),
  );
  const placeOfTerm = meanings.findIndex((each) => each.includes(byTerm));
  if (placeOfTerm < 0 || meanings.some(({ length }) => length === 0) || samples.some((each) => each.form !== form))
    return undefined;
  const [beginning = ''] = form.split('#');
  return (sent) => {
    const text = textOf(sent);
    // Most messages are no votes, and finding their numbers would take a large part of a case's time.
    if (!text.startsWith(beginning)) return undefined;
    const message = read(sent, text);
    if (message.form !== form) return undefined;
    const vote = { ...message, term: message.numbers[placeOfTerm]! };
    const fits = meanings.every((each, index) => each.every((meaning) => meaning(vote) === vote.numbers[index]));
    return fits ? vote.term : undefined;
  };
}

function read(
  sent: Sending,
  text = textOf(sent),
): { form: string; numbers: readonly number[]; from: number; to: number } {
  const { from, to } = sent.message;
  return { form: text.replace(NUMBER, '#'), numbers: (text.match(NUMBER) ?? []).map(Number), from, to };
}
