/** Sorts a flow's lines into its setup, its operations and its invariants, and reads the operations' headings. */
import { UserError } from '../../../shared/util/user-error.ts';
import type { Value } from '../engine/values.ts';
import { evaluateConstant } from './constants.ts';
import type { Emitter } from './emitter.ts';
import { INVARIANT } from './invariants.ts';
import { indentOf, joinContinuedLines, maskNestedText, OPENER, splitAt, type SourceLine } from './outline.ts';
import { DECLARATION } from './schema.ts';

export interface Section extends SourceLine {
  readonly body: SourceLine[];
}

export interface Sections {
  readonly declarations: SourceLine[];
  /** The box of each "tables in db". */
  readonly homes: SourceLine[];
  /** The statements above the first heading. */
  readonly preamble: SourceLine[];
  readonly operations: Section[];
  readonly invariants: SourceLine[];
}

const BRACED_HEADING = /^(\w+(?:\(.*\))?(?: x\d)?(?:,? (?:on|of) \w+)*) ?\{$/;
const FUNCTION = /^(?:async )?(?:def|func|function) (?=\w+\()/;
const HOME = /^tables in /i;
const NO_HEADING = /^begin\b/i;
/** Inside an operation, these are meant as blocks, and must not become operations that race with it. */
const FOREIGN_BLOCK = /^(?:retry|with)\b/i;

/** Whether a "finally:" belongs to a "try:" of the operation. At the level of the headings, it begins invariants. */
function endsTry(source: SourceLine, operation: Section | undefined, headingIndent: number): boolean {
  const indent = indentOf(source);
  if (!/^ *finally:/i.test(source.text) || indent <= headingIndent) return false;
  const opener = operation?.body.findLast((each) => indentOf(each) <= indent);
  return opener !== undefined && indentOf(opener) === indent && /^ *(?:try|catch|except)\b/i.test(opener.text);
}

export function parseSections(lines: readonly SourceLine[]): Sections {
  const sections: Sections = { declarations: [], homes: [], preamble: [], operations: [], invariants: [] };
  let body = sections.preamble;
  /** A "finally:" whose conditions follow on lines of their own. */
  let list: SourceLine | undefined;
  let headingIndent = 0;
  for (const source of joinContinuedLines(lines)) {
    const { line } = source;
    const text = source.text.trim().replace(FUNCTION, '').replace(BRACED_HEADING, '$1:');
    const [head, inline] = splitAt(text, /:(?: |$)/);
    const isHeading =
      inline === '' ||
      (inline !== undefined && /^(?!redis)\w+(?:\(~*\))?(?: x\d)?$|^consumer /i.test(maskNestedText(head)));
    if (list && indentOf(source) <= indentOf(list)) list = undefined;
    if (list) sections.invariants.push({ text: `${list.text.trim()} ${text}`, line, doubt: source.doubt });
    else if (endsTry(source, sections.operations.at(-1), headingIndent)) body.push(source);
    else if (INVARIANT.test(text) && inline === '') list = source;
    else if (INVARIANT.test(text)) sections.invariants.push({ ...source, text });
    else if (HOME.test(text)) sections.homes.push({ text: text.replace(HOME, ''), line });
    else if (DECLARATION.test(text) && (body === sections.preamble || indentOf(source) <= headingIndent))
      sections.declarations.push({ text, line });
    else if (sections.operations.length > 0 && indentOf(source) > headingIndent && FOREIGN_BLOCK.test(text))
      body.push(source);
    else if (isHeading && !OPENER.test(head) && !NO_HEADING.test(head)) {
      const isSetup = /^(?:setup|init|initially)$/i.test(head);
      headingIndent = indentOf(source);
      body = isSetup ? sections.preamble : [];
      if (!isSetup) sections.operations.push({ text: head, line, body });
      if (inline) body.push({ ...source, text: inline });
    } else body.push(source);
  }
  return sections;
}

/** The name in a heading, such as "pay" in "pay x2 on api". */
export const nameInHeading = (heading: string): string => /^consumer of \w+|^\w+/.exec(heading)?.[0] ?? '';

export interface Heading {
  readonly name: string;
  readonly service: string | undefined;
  /** What a consumer consumes, as written. */
  readonly source: string | undefined;
  readonly count: number | undefined;
  /** For each parameter, its value in each request. A single value is for all. */
  readonly parameters: ReadonlyMap<string, readonly Value[]>;
  readonly isSingleWriter: boolean;
  /** Whether the operation runs once everything else has finished. */
  readonly isLast: boolean;
  /** Whether the operation's requests race only with each other. */
  readonly isSeparate: boolean;
}

export function readHeading(out: Emitter, written: string): Heading {
  if (/\bevery (?:\d|second|minute|hour|day)/i.test(written))
    throw new UserError(
      'A flow has no clock, so nothing runs on a schedule.',
      'Write "sweep:" for one run at any time, "sweep, afterward:" for one at the end, or "consumer of outbox:" for a relay.',
    );
  let rest = written;
  const take = (pattern: RegExp): string | undefined => {
    const match = pattern.exec(rest);
    rest = rest.replace(pattern, '').trim();
    return match?.[1] ?? match?.[0];
  };
  const count = take(/,? \(?[x×*] ?(\d+)\b\)?/i) ?? (take(/,? twice\b/i) && '2');
  const parameters = readParameters(out, take(/ ?\((.*)\)/) ?? '');
  const [isSingleWriter, isLast, isSeparate] = [/,? single writer/i, /,? afterwards?/i, /,? separately/i].map(
    (flag) => take(flag) !== undefined,
  );
  const box = out.assembly.boxes.named(/ (?:on|in) ((?:(?! on ).)+)$/i.exec(rest)?.[1] ?? '');
  const service =
    box && !['queue', 'log', 'pub-sub'].includes(box.kind) && take(/ (?:on|in) (?:(?! on ).)+$/i) ? box.id : undefined;
  // Without a queue, these words are only names.
  const isName = /^(?:subscribe|consume)$/i.test(rest) && out.assembly.boxes.fitting('publish').length === 0;
  const source = !isName && /(?:^| )(?:consumer|consumes?|on|subscribe)(?: (?:of |from |to )?(.*))?$/i.exec(rest);
  const name = rest.toLowerCase();
  return {
    name,
    service,
    source: source ? (source[1] ?? '') : undefined,
    count: count ? Number(count) : undefined,
    parameters,
    isSingleWriter: isSingleWriter!,
    isLast: isLast!,
    isSeparate: isSeparate!,
  };
}

function readParameters(out: Emitter, text: string): Heading['parameters'] {
  if (text.trim() === '') return new Map();
  const parser = out.parser(text, `${out.operation}(amount = 10 | 20) x2:`);
  const { tokens } = parser;
  const parameters = tokens.list((): [string, Value[]] => {
    const name = tokens.name();
    const values: Value[] = [];
    if (tokens.take('=', ':'))
      do values.push(evaluateConstant(parser.sum()));
      while (tokens.take('|', 'or'));
    else if (!out.lookUp(name))
      throw new UserError(
        `The parameter ${name} has no value.`,
        `Write "${name} = 1", or "${name} = 1 | 2" for one in each request.`,
      );
    return [name, values];
  });
  tokens.end();
  return new Map(parameters.filter(([, values]) => values.length > 0));
}
