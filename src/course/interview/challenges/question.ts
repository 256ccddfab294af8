/** A single question that is answered in words: the one on operations, or a challenge that we can't run. */
import * as v from 'valibot';
import { DiveLine, MarkedAnswer, type DiveMove, type DiveStep, type MarkedBy } from '../../../shared/contract/dives.ts';
import { transcriptOfLines } from '../deep-dives/marking.ts';
import { checkedMove } from '../deep-dives/moves.ts';
import { MADE_IT, MISSED_IT, appendLine, UNREAD } from '../deep-dives/state.ts';
import { ABOUT_QUOTES } from '../material.ts';
import { Words } from '../quotes.ts';
import { extractJsonObjects } from '../replies.ts';

export const OPERATIONS = {
  title: 'Operations',
  ask: "It's in production, and you're on call. What pages you, and how do you roll back a bad release?",
};

/** A copy of a question with its answer, so that a saved interview doesn't depend on its pack. */
export const OpenQuestion = v.object({
  kind: v.literal('question'),
  title: v.string(),
  /** The id of the challenge that it stands in for. Missing for the question on operations. */
  challenge: v.optional(v.string()),
  phase: v.picklist(['open', 'unread', 'points', 'done']),
  lines: v.array(DiveLine),
  answer: MarkedAnswer,
  /** Whether the marks and the strong answer wait for the review. */
  isWithholding: v.optional(v.boolean()),
});
export type OpenQuestion = v.InferOutput<typeof OpenQuestion>;

const Marks = v.object({
  points: v.optional(
    v.array(
      v.object({
        point: v.pipe(v.union([v.number(), v.string()]), v.transform(Number)),
        quote: v.fallback(v.string(), ''),
      }),
    ),
  ),
  reply: v.fallback(v.pipe(v.string(), v.trim()), ''),
  asks: v.fallback(v.boolean(), false),
});

/** @param solution plain text */
export function askInWords(title: string, question: string, solution: string, rubric: readonly string[]): OpenQuestion {
  const answer = { question, words: '', solution, points: rubric.map((text) => ({ text, isMade: false })) };
  return { kind: 'question', title, phase: 'open', lines: [{ by: 'interviewer', text: question }], answer };
}

/** Returns the step that the question shows, or undefined once its answer is marked. */
export function stepOfQuestion({ phase, answer: { question, points } }: OpenQuestion): DiveStep | undefined {
  if (phase === 'done') return undefined;
  if (phase === 'unread') return UNREAD;
  if (phase === 'points' && points.length === 1)
    return { kind: 'compare', question, options: [MADE_IT, MISSED_IT], canHint: false };
  const options = phase === 'points' ? points.map(({ text }, index) => ({ id: String(index), text })) : [];
  return { kind: phase, question, options, canHint: false };
}

/**
 * @param isSpoken whether a language model marks what is typed
 * @throws UserError if the move doesn't fit the step
 */
export function answerQuestion(open: OpenQuestion, made: DiveMove, isSpoken: boolean): OpenQuestion {
  const move = checkedMove(made, stepOfQuestion(open));
  if (move.kind === 'mark') return markPoints(open, move.points, 'self');
  if (move.kind === 'pick') return markPoints(open, move.id === MADE_IT.id ? [0] : [], 'self');
  if (move.kind === 'pass') {
    const stuck = appendLine(open, 'candidate', "I don't know.");
    return { ...(open.isWithholding ? stuck : withSolution(stuck)), phase: 'done' };
  }
  if (move.kind !== 'say') return withSolution(open);
  const answered = appendLine({ ...open, answer: { ...open.answer, words: move.text } }, 'candidate', move.text);
  return isSpoken ? { ...answered, phase: 'unread' } : withSolution(answered);
}

/**
 * The request to mark the answer. Undefined unless it waits for that.
 * @param background the drawing, and what the candidate said before
 */
export function pointsPrompt(
  { phase, lines, answer: { words, solution, points } }: OpenQuestion,
  background = '',
): string | undefined {
  if (phase !== 'unread') return undefined;
  return `You interview a candidate about the design of a distributed system. Mark their answer. Their design may differ from that of the strong answer, so a point also counts if they do the same for theirs. Naming a technique or a product isn't enough.

${[ABOUT_QUOTES, background].filter(Boolean).join('\n\n')}

# The conversation now
${transcriptOfLines(lines, [words])}

# A strong answer
${solution}

# Points
${points.map(({ text }, index) => `${index + 1}. ${text}`).join('\n')}

Reply with one JSON object and nothing else: {"points": [{"point": 1, "quote": "…"}], "reply": "…"}

- "points" has only those that the answer makes. Each "quote" has the words that make it, at least three, letter by letter.
- "reply" is what you say to the candidate, in one or two sentences. Don't grade them, list nothing that is missing, and ask nothing.
- If their last words ask what you mean, and give no answer, add "asks": true, and answer in "reply" without a hint.`;
}

/** A point counts with a true quote of its own. A reply that can't be used leaves the answer unread. */
export function withPointsMarked(open: OpenQuestion, reply: string): OpenQuestion {
  const { success, output } = v.safeParse(Marks, extractJsonObjects(reply).at(-1));
  if (open.phase !== 'unread' || !success) return open;
  if (output.asks)
    return output.reply === ''
      ? open
      : appendLine(
          { ...open, phase: 'open' as const, answer: { ...open.answer, words: '' } },
          'interviewer',
          output.reply,
        );
  if (!output.points) return open;
  const words = new Words([open.answer.words]);
  const byQuote = new Map(output.points.toReversed().map(({ point, quote }) => [words.find(quote), point - 1]));
  byQuote.delete(undefined);
  const told = output.reply === '' ? open : appendLine(open, 'interviewer', output.reply);
  const made = [...byQuote.values()];
  if (!open.isWithholding) return markPoints(withSolution(told), made, 'model');
  return { ...markPoints(told, made, 'model'), lines: told.lines };
}

function tellPoints({ points, markedBy }: MarkedAnswer): string {
  if (!markedBy) return 'You gave no answer.';
  const made = points.filter(({ isMade }) => isMade).length;
  if (points.length === 1) return made === 1 ? 'You made the point.' : 'You missed the point.';
  return `You made ${made} of ${points.length} points.`;
}

function withSolution(open: OpenQuestion): OpenQuestion {
  return appendLine({ ...open, phase: 'points' }, 'strong answer', open.answer.solution);
}

function markPoints(open: OpenQuestion, made: readonly number[], markedBy: MarkedBy): OpenQuestion {
  const points = open.answer.points.map(({ text }, index) => ({ text, isMade: made.includes(index) }));
  const answer = { ...open.answer, points, markedBy };
  return appendLine({ ...open, phase: 'done', answer }, 'interviewer', tellPoints(answer));
}
