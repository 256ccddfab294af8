/**
 * What interviewers probe for in a story: your own part, numbers, and what went wrong. These checks only match English
 * words. They choose a follow-up question, and never say whether a story is good.
 */
import { splitSentences } from '../interview/coverage.ts';

export interface Probe {
  readonly isMet: boolean;
  /** What the word check found in the story. */
  readonly finding: string;
  /** Asks for what is missing, or else goes deeper. */
  readonly followUp: string;
}

const LONGEST_QUOTE = 25;
const MIN_WORDS = 3;

/** Matches a word. "I/O" and "i.e." each count as one. */
const WORD = /[\p{L}\p{N}]+(?:['’/.-][\p{L}\p{N}]+)*/gu;
const I = /^i(?:['’](?:d|m|ve|ll))?$/iu;
const WE = /^we(?:['’](?:d|re|ve|ll))?$/iu;

/** Digits in names such as p99, S3 and us-east-1 measure nothing. */
const DIGITS = /(?<![\p{L}\p{N}.,]|\p{L}-)\d+(?:[.,]\d+)*/gu;
const YEAR_OR_VERSION = /\b(?:in|since|until|during|early|late|Q[1-4](?: of)?) (?:19|20)\d\d\b|\bversion \d[\d.]*/giu;
/** Dictation spells small numbers out. "One" is mostly a pronoun. */
const SPELLED =
  /\b(?:(?:zero|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|(?:thir|four|fif|six|seven|eigh|nine)teen|(?:twen|thir|for|fif|six|seven|eigh|nine)ty|hundred|thousand|[mb]illion)\b[ -]?)+|\b(?:one|an?) (?:percent|second|minute|hour|day|week|month)\b/giu;
/** These words state a change without a second number. */
const RATIO =
  /\b(?:half|halved|doubled|tripled|twice|tenfold|by a (?:third|quarter))\b|\d[x×](?!\w)|\bby \S+ ?(?:%|percent)/iu;

const SETBACK =
  /\b(?:mistakes?|(?:went|was|were|got \w+) wrong|(?:under|over)estimated|overlooked|misjudged|(?:I|we) (?:missed|forgot|broke|failed|wrongly)|should(?:n['’]t| not)? have|learn(?:ed|t)|lessons?|hindsight|looking back|differently|backfired|(?:roll|rolled) (?:it )?back|did(?:n['’]t| not) (?:work|expect|anticipate)|regret|next time)\b/iu;
const CHANGE = /\b(?:differently|next time|since then|ever since|now I|I now|I would|should(?:n['’]t| not)? have)\b/iu;
const DENIAL =
  /\bnothing\b.{0,20}\b(?:wrong|differently)|\b(?:no|without(?: any| a)?) (?:mistakes?|regrets?)\b|n['’]t (?:do|change) anything|^(?:nothing|none|no|not really|n\/a)(?: really| much)?\W*$/iu;

export function ownership(text: string): Probe {
  const [own, shared] = [countOf(I, text), countOf(WE, text)];
  const finding = `"I" ${times(own)}, "we" ${times(shared)}.`;
  if (own > 0 && own >= shared) {
    const followUp = 'Which of those decisions was the hardest, and which alternative did you reject?';
    return { isMet: true, finding, followUp };
  }
  const vague = sentences(text).find((sentence) => countOf(WE, sentence) > 0);
  const followUp = vague
    ? `You said ${quoted(vague)} Which part of that did you do yourself?`
    : 'What did you do yourself, and what did others do?';
  return { isMet: false, finding, followUp };
}

/** Probes for a measured change, which takes two numbers or a ratio. */
export function numbers(text: string): Probe {
  const [first] = sentences(text).filter(hasNumber);
  if (first === undefined)
    return {
      isMet: false,
      finding: 'No number.',
      followUp: 'How did you measure it? What was the number before, and after?',
    };
  if (quantitiesIn(text) < 2 && !RATIO.test(text))
    return {
      isMet: false,
      finding: 'One number, and nothing to compare it with.',
      followUp: `You said ${quoted(first)} Compared with what?`,
    };
  const followUp = `You said ${quoted(first)} How did you measure that, and how do you know that your work caused it?`;
  return { isMet: true, finding: quoted(first), followUp };
}

export function setback(text: string): Probe {
  const admitted = sentences(text).find((sentence) => SETBACK.test(sentence) && !isDenial(sentence));
  return admitted === undefined
    ? {
        isMet: false,
        finding: 'No words about a mistake or a lesson.',
        followUp: 'What went wrong along the way, and what was your part in it?',
      }
    : {
        isMet: true,
        finding: quoted(admitted),
        followUp: `You said ${quoted(admitted)} When did that last change how you work?`,
      };
}

export function change(text: string): Probe {
  const named = sentences(text).find((sentence) => CHANGE.test(sentence) && !isDenial(sentence));
  return named === undefined
    ? {
        isMet: false,
        finding: 'No words about what you would do differently.',
        followUp: 'If you started over today, what would you do differently?',
      }
    : { isMet: true, finding: quoted(named), followUp: `You said ${quoted(named)} What does that cost?` };
}

/** Whether an answer names something, and doesn't just deny or dodge the question. */
export function namesSomething(text: string): boolean {
  return !isDenial(text) && (text.match(WORD)?.length ?? 0) >= MIN_WORDS;
}

export function saysI(text: string): boolean {
  return countOf(I, text) > 0;
}

export function hasNumber(text: string): boolean {
  return quantitiesIn(text) > 0 || RATIO.test(text);
}

export function isDenial(text: string): boolean {
  return DENIAL.test(text);
}

export function sentences(text: string): string[] {
  return splitSentences(text).map((sentence) => sentence.text);
}

/** Cuts a text off after some words. Dictated text may have no punctuation, so one sentence can be a whole answer. */
export function shortened(text: string, mostWords: number): string {
  const words = text.trim().split(/\s+/u);
  return words.length > mostWords ? `${words.slice(0, mostWords).join(' ')}…` : words.join(' ');
}

function quoted(sentence: string): string {
  return `“${shortened(sentence, LONGEST_QUOTE).replace(/(?<![.!?…])$/u, '.')}”`;
}

function countOf(pattern: RegExp, text: string): number {
  return (text.match(WORD) ?? []).filter((word) => pattern.test(word)).length;
}

function quantitiesIn(text: string): number {
  // "3 million" is one number.
  const rest = text.replaceAll(YEAR_OR_VERSION, '').replaceAll(/(?<=\d) (?:thousand|[mb]illion)\b/giu, '');
  return (rest.match(DIGITS)?.length ?? 0) + (rest.match(SPELLED)?.length ?? 0);
}

function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}
