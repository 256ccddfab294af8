/**
 * Checks the explicit formulas in a written answer, such as `100M a month / 2.6M s = 40/s`. A false correction is far
 * worse than a miss, so whatever may mean something else gets no objection.
 */
import { claimsEquality } from './formulas/claims.ts';
import { correctionOf } from './formulas/corrections.ts';
import { parseFormulas, type Formula, type EquationSide } from './formulas/parse.ts';
import { quantityAt } from './formulas/quantities.ts';
import { recalculate, type FormulaContext } from './formulas/recalculate.ts';

const SENTENCE_END = /[\n\r\u2028\u2029]|(?<!\b(?:approx|avg|max|min|vs|e\.g|i\.e))[.!?]\s/u;
/** How many characters around a formula are searched for what it leaves out. */
const REACH = 80;
/** These words hint at a factor that the formula doesn't have to state. */
const QUALIFIER =
  /\b(?:peak|burst|spike|replic|cop(?:y|ies)|redundan|compress|gzip|dedup|overhead|index|headroom|margin|spare|buffer|safe|growth|round|with|after|incl)/iu;
const LEEWAY = 4;
/** With these words, the result is about a difference or a rest, or the writer doesn't claim it. */
const NOT_THE_RESULT =
  /\b(?:more|less|fewer|extra|left|too|faster|slower|sav(?:ed|ings?)|increase|reduction|wrong|mistake)\b/iu;

/** Returns a message for each wrong step of a formula. */
export function wrongNumbers(answer: string): string[] {
  const messages = answer
    .split(SENTENCE_END)
    .map(tidy)
    .flatMap((sentence) => parseFormulas(sentence).flatMap((formula) => wrongSteps(formula, sentence)));
  return [...new Set(messages)];
}

/** Collapses whitespace, and removes Markdown's marks for bold text and code. */
function tidy(text: string): string {
  return text
    .replaceAll(/(?<=\d)\*\*(?=\d)/gu, '^')
    .replaceAll(/\*\*|`/gu, '')
    .replaceAll(/\s+/gu, ' ')
    .trim();
}

function wrongSteps(formula: Formula, sentence: string): string[] {
  const [first, last] = [formula[0]!, formula.at(-1)!];
  const before = sentence.slice(Math.max(0, first.start - REACH), first.start);
  const after = sentence.slice(last.end, last.end + REACH);
  const factors = numbersIn(`${before} ${after}`);
  // The steps in between may be shorthand: "500M / 100k = 500 / 100 = 5k".
  if (first.operators.length > 0 && recalculate(first, last, { factors: [], leeway: 1 }) === 'right') return [];
  return formula.slice(1).flatMap((right, index) => {
    const left = formula[index]!;
    const remark = sentence.slice(right.start, right.end) + (right === last ? after.split(/[,;]/u)[0] : '');
    if (NOT_THE_RESULT.test(remark)) return [];
    const context = { factors, leeway: QUALIFIER.test(`${before} ${remark}`) ? LEEWAY : 1 };
    const correction = correctionOfStep(left, right, context);
    return correction === undefined ? [] : [`“${sentence.slice(left.start, right.end)}”: ${correction}`];
  });
}

function correctionOfStep(left: EquationSide, right: EquationSide, context: FormulaContext): string | undefined {
  const [result] = right.operands;
  if ('operands' in result || !claimsEquality(left, result)) return undefined;
  // People calculate on from a result: "500M × 300 B = 150 GB × 365 = 55 TB".
  const [next] = right.operators;
  if (next && (next === '−' || left.operators.length === 0 || recalculate(left, right, context) === 'right'))
    return undefined;
  const mistake = recalculate(left, result, context);
  if (typeof mistake === 'string') return undefined;
  // There is no fraction of a server.
  const isRoundedUp =
    mistake.claim.units.length === 0 && result.nouns.length > 0 && mistake.claim.number <= 3 && mistake.ratio < 1;
  return isRoundedUp ? undefined : correctionOf(mistake, result.isPercent);
}

function numbersIn(text: string): number[] {
  const plain = text.replaceAll(/(?<=\d)x/gu, ' ');
  return [...plain.matchAll(/(?<![\p{L}\d.,])\d/gu)]
    .flatMap(({ index }) => quantityAt(plain, index)?.meanings ?? [])
    .map(({ number }) => number);
}
