/** The ways in which people ask how the last statement went, as expressions. */
import { UserError } from '#shared/util/user-error.ts';
import { FAILURES, type FlowFailure } from '../engine/program.ts';
import { replaceUnquoted, unquoted } from './outline.ts';

const VIOLATIONS: readonly FlowFailure[] = ['constraint', 'duplicate', 'not null', 'foreign key'];

/** Asking whether a statement failed isn't meant to handle the loss of the whole transaction. */
const OF_STATEMENT = FAILURES.filter((each) => each !== 'disconnected');

const SUBJECT = '(?:(?!(?:not|and|or)\\b)\\w+[ .]){0,2}';
const CHANGED = '(?: (?:was|were))?(?: (?:updated|affected|changed|matched|inserted|deleted|found|returned|exists?))?';

const phrase = (pattern: string): RegExp => new RegExp(`(?<![\\w.:]|[=<>] )(?:${pattern})(?![\\w.(])`, 'i');

/** Asking for an error also catches it. */
const PHRASES: readonly (readonly [RegExp, meaning: string, catches: readonly FlowFailure[]])[] = [
  [phrase('serialization[ _]?(?:failure|error|conflict)|40001'), "(_error = 'serialization')", ['serialization']],
  [phrase('deadlock(?:[ _]?detected)?|40P01'), "(_error = 'deadlock')", ['deadlock']],
  [
    phrase('duplicate(?:[ _]?key)?(?: error)?|unique(?: constraint)?[ _]?violation|already exists'),
    '(rows = 0)',
    ['duplicate'],
  ],
  [phrase('foreign[ _]?key[ _]?(?:violation|error)'), "(_error = 'foreign key')", ['foreign key']],
  [phrase('check[ _]?violation'), "(_error = 'constraint')", ['constraint']],
  [phrase('lock[ _]?not[ _]?available'), "(_error = 'locked')", ['locked']],
  [
    phrase('connection[ _]?(?:lost|error|reset)'),
    "(_error in ('disconnected', 'commit unknown'))",
    ['disconnected', 'commit unknown'],
  ],
  [phrase('TransactionConflict\\w*'), "(_error = 'serialization')", ['serialization']],
  [phrase('conflict'), '(rows = 0)', ['duplicate', 'constraint', 'serialization']],
  [
    phrase('constraint[ _]?violation|integrity[ _]?error|ConditionalCheckFailed\\w*|TransactionCanceled\\w*'),
    '(rows = 0)',
    VIOLATIONS,
  ],
  [phrase(`${SUBJECT}declined?`), "(_error = 'declined')", ['declined']],
  [phrase(`${SUBJECT}(?:timeout|time[sd] out)`), "(_error = 'timeout')", ['timeout']],
  [phrase(`${SUBJECT}(?:fail(?:ed|s|ure)|aborted)`), '(rows = 0)', OF_STATEMENT],
  [phrase('(?:client)?error|exception'), '(_error is not null)', FAILURES],
  [phrase(`${SUBJECT}(?:succeeded|succeeds|success|ok)`), '(rows > 0)', OF_STATEMENT],
  [
    phrase(
      `(?:(?:updated|affected) )?(?:(?:no|zero|0) rows?|nothing)${CHANGED}|(?:cache )?miss|^(?:missing|empty|none)$|lock not acquired|^not set`,
    ),
    '(rows = 0)',
    [],
  ],
  [phrase(`(?:1|one) row${CHANGED}`), '(rows = 1)', []],
  [
    phrase(
      'rows? (?:updated|affected|changed|matched|inserted|deleted|found|count|exists)|(?:affected|updated) rows|cache hit|lock acquired',
    ),
    'rows',
    [],
  ],
];

const MYSQL_SERIALIZATION: (typeof PHRASES)[number] = [PHRASES[0]![0], "(_error = 'deadlock')", ['deadlock']];

/**
 * Matches a test of an error's code, such as `e.name === "…"`, `e.code == '…'` and boto3's `e.response["Error"]["Code"]
 * == "…"`.
 */
const CODE_TEST =
  /\b(?:e|err|error|ex|exc)\.(?:name|type|code|pgcode|sqlstate|response\[['"]Error['"]\]\[['"]Code['"]\]) ?(!?)=+ ?['"](\w+)['"]/g;
const CODES = new Map<string, FlowFailure>([
  ['ConditionalCheckFailedException', 'constraint'],
  ['TransactionCanceledException', 'constraint'],
  ['23505', 'duplicate'],
  ['23514', 'constraint'],
  ['40001', 'serialization'],
  ['40P01', 'deadlock'],
  ['55P03', 'locked'],
  ['ER_DUP_ENTRY', 'duplicate'],
  ['ER_LOCK_DEADLOCK', 'deadlock'],
  ['card_declined', 'declined'],
  ['StripeCardError', 'declined'],
]);

/** The exceptions of drivers and SDKs, and our words for them. */
const EXCEPTIONS: readonly (readonly [RegExp, string])[] = [
  [/\b\w+ instanceof /, ''],
  [/\b(?:\w+\.)+(?=[A-Z]\w*(?:Exception|Error|Violation|Failure|Detected|Available)\b)/, ''],
  [/\b(?:DuplicateKey|UniqueViolation|UniqueConstraint)(?:Exception|Error)\b/, 'duplicate'],
  [/\b(?:DataIntegrity|SQLIntegrityConstraint)ViolationException\b/, 'constraint violation'],
  [/\b(?:Stripe)?Card(?:Declined)?(?:Exception|Error)\b/, 'declined'],
  [/\bWatchError\b/, 'serialization failure'],
  [/\bTimeout(?:Exception|Error)\b/, 'timeout'],
  [/\b(?:SQL|Runtime)Exception\b/, 'exception'],
];

/** Rewrites `result.status == 'succeeded'` as `result`, for the result of a call to a provider. */
export function withoutStatusTest(text: string, result: string | undefined): string {
  if (result === undefined) return text;
  const test = new RegExp(`\\b${result}\\.status ?(!?)=+ ?['"](?:(succe\\w+|ok|paid)|declined|failed)['"]`, 'gi');
  return text.replace(test, (_, not: string, success?: string) => (!not === !success ? `(not ${result})` : result));
}

function withoutErrorCodes(text: string, variables: ReadonlySet<string>, isMySql: boolean): string {
  return text.replace(CODE_TEST, (test, not: string, code: string) => {
    if (variables.has(/^[\w.]+/.exec(test)![0])) return test;
    // MySQL reports a deadlock with the SQLSTATE of a serialization failure.
    if (isMySql && code === '40001' && test.includes('.sqlstate')) return `(_error ${not}= 'deadlock')`;
    if (CODES.has(code) && (isMySql ? /^\d/ : /^ER_/).test(code))
      throw new UserError(
        `"${code}" is ${isMySql ? "PostgreSQL's" : "MySQL's"} error code, so this test is never true here.`,
        `For a duplicate, compare with ${isMySql ? "'ER_DUP_ENTRY'" : "'23505'"}.`,
      );
    if (CODES.has(code)) return `(_error ${not}= '${CODES.get(code)}')`;
    throw new UserError(
      `The race finder doesn't know the error code "${code}".`,
      'Write "catch" with "duplicate", "serialization failure", "deadlock", "declined" or "timeout".',
    );
  });
}

/** The words before "failed" and its like, such as "charge" in "if charge failed". */
export function subjectsIn(condition: string): readonly string[] {
  const outcome = /\b(\w+)[ .](?:declined?|timeout|time[sd] out|fail(?:ed|s|ure)|aborted|succee?(?:ded|ds|ss)|ok)\b/gi;
  return Array.from(unquoted(condition).matchAll(outcome), ([, subject]) => subject!.toLowerCase());
}

export interface FlowCondition {
  readonly text: string;
  readonly catches: readonly FlowFailure[];
}

/**
 * Reads a condition that may be in plain words, and the failures that it catches.
 * @param variables which keep their own meaning
 * @param isMySql whether a deadlock counts as a serialization failure, as MySQL's SQLSTATE says
 */
export function readCondition(written: string, variables: ReadonlySet<string>, isMySql: boolean): FlowCondition {
  let text = withoutErrorCodes(written, variables, isMySql).replace(/['"]Item['"] (not )?in (\w+)/g, '($1$2.item)');
  if (/[A-Z]/.test(text)) for (const [name, words] of EXCEPTIONS) text = replaceUnquoted(text, name, words);
  if (text === 'err != nil' && !variables.has('err')) text = 'error';
  const catches: FlowFailure[] = [];
  for (const [pattern, meaning, failures] of isMySql ? [MYSQL_SERIALIZATION, ...PHRASES] : PHRASES) {
    const match = pattern.exec(unquoted(text));
    if (!match || variables.has(match[0].toLowerCase())) continue;
    text = text.slice(0, match.index) + meaning + text.slice(match.index + match[0].length);
    catches.push(...failures);
  }
  return { text, catches };
}
