/** Tells comments from code. `//` also divides in Python, and `--` decrements in JavaScript. */

export interface CodeWithoutComments {
  readonly text: string;
  /** What was cut off as a comment, although it's code if its first word is a number or a variable. */
  readonly doubt?: string | undefined;
}

const MARK = /(?:^|\s)(#|--(?!>)|\/\/)/g;
/** Prose has two words in a row, or signs that no expression has. */
const PROSE = /[\w)\]~] (?:[\w~]|\([a-z]+ [a-z])|[!?$]$|\.$|\b\d+(?!e\d)[a-z]/i;
/** An arrow, a range, a missing operand, "is" before an adjective and "if" without "else" belong to no expression. */
const INCOMPLETE = /[-=]>|→|\.\.|[-+*/%<>=&|]$|\bis (?!(?:not )?(?:none|null|nil|true|false)\b)|\bif (?!.* else )/i;
/** The word after a keyword, which is prose unless the flow knows it, as in "1 or more". */
const AFTER_KEYWORD = /\b(?:and|or|not|else) (?!(?:not|none|null|nil|true|false)\b)([a-z_]\w*)\b(?![(.])/gi;
const KEYWORD = / (?:if|else|and|or|not|is|where|using|ex|px)(?= )| nx\b/gi;
/** A declaration of JavaScript, Java or Go, where `//` never divides. */
const DECLARATION = /^ *(?:const|let|var|final|int|long|boolean|String) \w|:=|\bawait .*;$/;
const CALCULATION =
  /^ *(?:(?:local )?[\w, ]+[+-]?=(?!=)|(?:if|elif|while|finally|always|sometimes|return (?!\d{3}\b))\b)/;
/** A call, an insert or a returned number is a whole statement, so nothing would use a quotient after it. */
const WHOLE_STATEMENT = /^ *(?:(?:await )?[\w.]+\(.*\)|insert .*\)|\w+)$|\b(?:return|reply) \d+$/i;
/** A line that ends in a keyword or a status has no number to divide. */
const NO_DIVIDEND =
  /\b(?:(?:return|reply) (?:\d{3}|ok)|rollback|commit|for (?:update|share)|skip locked|nowait|null|true|false)$/i;
/** A query that ends by picking a fixed row or the client's. A database has no `//`, so a name after it is a comment. */
const PICKS_ROW = /\b(?:select|update|delete)\b.*\b(?:where (?:.* )?[\w.]+ ?= ?(?:\d+|:?user)|limit \d+)$/i;

/** What the other lines of a flow say about a `//`. */
export interface CommentContext {
  /** Whether `//` divides where an expression that begins with this word follows it. */
  divides(divisor: string): boolean;
  mentions(word: string): boolean;
}

function isExpression(text: string, flow: CommentContext): boolean {
  return (
    !PROSE.test(text.replace(KEYWORD, ' +').trim()) &&
    !INCOMPLETE.test(text.trim()) &&
    [...text.matchAll(AFTER_KEYWORD)].every(([, word]) => flow.mentions(word!))
  );
}

/**
 * The line without its comment. After `//`, whatever isn't a whole expression is a comment.
 * @param bare the line with its quoted texts blanked out
 */
export function withoutRemark(line: string, bare: string, flow: CommentContext): CodeWithoutComments {
  for (const { 0: spaced, 1: mark, index } of bare.matchAll(MARK)) {
    const [before, after] = [bare.slice(0, index).trimEnd(), bare.slice(index + spaced.length)];
    const text = line.slice(0, index);
    if (mark === '--' && /^[a-z_][\w.]*;?$/i.test(after) && before === '') return { text, doubt: `--${after}` };
    const divisor = /^ ?[(:-]*(\w+)/.exec(after)?.[1];
    const operand = after.split(/ #| \/\/|:(?: |$)/)[0]!;
    if (mark !== '//' || !/[\w)\]]$/.test(before) || !divisor || !isExpression(operand, flow)) return { text };
    const isInsideCall = before.split('(').length > before.split(')').length;
    if (!isInsideCall && (NO_DIVIDEND.test(before) || (PICKS_ROW.test(before) && /^ ?[a-z_]\w*$/i.test(after))))
      return { text };
    const isCalculation = isInsideCall || CALCULATION.test(before);
    if (isCalculation && flow.divides(divisor) && !DECLARATION.test(before)) continue;
    const isComment = DECLARATION.test(before) || (!isCalculation && WHOLE_STATEMENT.test(before));
    return { text, doubt: isComment ? undefined : `//${operand}` };
  }
  return { text: line };
}
