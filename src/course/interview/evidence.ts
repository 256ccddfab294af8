/** A language model proposes a sentence for each point. This checks all that code can check about that sentence. */
import { wrongNumbers } from './arithmetic.ts';
import { sentencesOf } from './coverage.ts';
import type { Answered } from './material.ts';

/** The candidate's sentence, or why the proposed one doesn't count. */
export type Finding = { readonly sentence: string } | { readonly objection: string };

/** Quotes with fewer words occur in every answer. */
const SHORTEST_QUOTE = 3;
/** A quote may run into the next sentence, as when a candidate asks a question and answers it. */
const LONGEST_QUOTE = 2;

const VERB = '(?:do|does|did|is|are|can|could|should|will|would|must)';
/** People in a hurry leave out the question mark. */
const QUESTION = new RegExp(
  `\\?["'”’)*_]*$|^\\W*(?:how (?:many|much|long|often)(?: \\w+){0,2} ${VERB} |${VERB} (?:we|you|i|there) )[^.:]*$`,
  'iu',
);
const WANTS_QUESTION = /\basks?\b/iu;
const WANTS_NUMBER = /^(?:Estimates|Computes)\b|\b(?:as a number|in numbers)\b/u;
const NUMBER =
  /\d|\b(?:one|two|three|four|five|six|seven|eight|nine|ten|\w+teen|\w+nty|thirty|forty|fifty|half|hundred|thousand|\w+illion)s?\b/iu;

/** Whether the text has these words, and they are enough to say something. */
export function isQuoteFrom(text: string, quote: string): boolean {
  const [all, words] = [plain(text), plain(quote)];
  return (
    words !== '' && (all === words || (words.split(' ').length >= SHORTEST_QUOTE && ` ${all} `.includes(` ${words} `)))
  );
}

/** The numbers in a text as they are written, with their scales: `1,500` or `2.5 million`. */
export function numeralsIn(text: string): string[] {
  return text.match(/\d+(?:[,.]\d+)*(?: (?:[mb]|tr)illion)?/gu) ?? [];
}

/** The sentences of some answers. Each of them is evidence for one point at most. */
export class Evidence {
  private readonly sentences: readonly string[];
  private readonly plainSentences: readonly string[];
  private readonly used = new Set<number>();

  constructor(steps: readonly Answered[]) {
    // A conversation is one answer to all of its questions.
    const answers = new Set(steps.map(({ answer, numbers }) => [answer, ...numbers].join('\n')));
    this.sentences = [...answers].flatMap(sentencesOf).map(({ text }) => text);
    this.plainSentences = this.sentences.map(plain);
  }

  /** @param point its line of the rubric */
  take(point: string, quote: string): Finding {
    const quoted = this.sentencesWith(quote);
    const fit = quoted.find((place) => this.objectionTo(place, point) === undefined);
    if (fit !== undefined) {
      this.used.add(fit);
      return { sentence: this.sentences[fit]! };
    }
    const [first] = quoted;
    if (first === undefined) return { objection: "The model's quote isn't in your answer." };
    return { objection: `The model quoted “${this.sentences[first]}” ${this.objectionTo(first, point)}` };
  }

  private objectionTo(place: number, point: string): string | undefined {
    const sentence = this.sentences[place]!;
    if (QUESTION.test(sentence) && !WANTS_QUESTION.test(point)) return "A question doesn't make this point.";
    if (wrongNumbers(sentence).length > 0) return 'A number in it is wrong.';
    if (WANTS_NUMBER.test(point) && !NUMBER.test(sentence)) return 'This point needs a number.';
    return this.used.has(place) ? 'That sentence already counts for another point.' : undefined;
  }

  /** The positions of the sentences that the quote is taken from. */
  private sentencesWith(quote: string): number[] {
    const words = plain(quote);
    const texts = this.plainSentences;
    if (words.split(' ').length < SHORTEST_QUOTE && !texts.includes(words)) return [];
    const start = ` ${texts.join(' ')} `.indexOf(` ${words} `);
    if (start === -1) return [];
    const sentenceAt = (offset: number): number => {
      let end = 0;
      return texts.findIndex((text) => (end += text.length + 1) > offset);
    };
    return [...texts.keys()].slice(sentenceAt(start), sentenceAt(start + words.length - 1) + 1).slice(0, LONGEST_QUOTE);
  }
}

/** Letters and digits only, because models change quotation marks, dashes and spaces. */
function plain(text: string): string {
  return (
    text
      .normalize('NFKC')
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu) ?? []
  ).join(' ');
}
