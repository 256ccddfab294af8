/** The words of one statement, and a cursor over them for the recursive descent. */
import { UserError } from '../../../shared/util/user-error.ts';

export interface Token {
  readonly kind: 'name' | 'parameter' | 'number' | 'text' | 'symbol';
  /** A name is in lower case, and a text has no quotation marks. */
  readonly value: string;
  readonly start: number;
}

const TOKEN =
  /(?<text>'(?:[^']|'')*'|"[^"]*")|(?<number>\d+(?:\.\d+)?)|(?<parameter>(?<![\w:'"])[:$@][a-z_]\w*(?:\.\w+)*)|(?<name>[a-z_]\w*(?:\.\w+)*|`\w+`)|[=!]==?|<>|[<>:+-]=|&&|\|\||\S/gi;

const SYNONYMS: Readonly<Record<string, string>> = {
  '==': '=',
  '===': '=',
  ':=': '=',
  '!==': '!=',
  '<>': '!=',
  '≠': '!=',
  '≤': '<=',
  '≥': '>=',
  '&&': 'and',
  '!': 'not',
};

function tokenOf({ 0: written, groups = {}, index: start }: RegExpExecArray): Token {
  if (groups['text']) return { kind: 'text', value: written.slice(1, -1).replaceAll("''", "'"), start };
  if (groups['number']) return { kind: 'number', value: written, start };
  if (groups['parameter']) return { kind: 'parameter', value: written.slice(1).toLowerCase(), start };
  if (groups['name']) return { kind: 'name', value: written.replaceAll('`', '').toLowerCase(), start };
  return { kind: 'symbol', value: SYNONYMS[written] ?? written, start };
}

export class Tokens {
  position = 0;
  /** The nearest form that works, for a message. */
  form: string;
  private readonly text: string;
  private readonly all: readonly Token[];

  constructor(text: string, form = '') {
    this.text = text;
    this.form = form;
    this.all = [...text.matchAll(TOKEN)].map(tokenOf);
  }

  /** The text that hasn't been read. */
  get rest(): string {
    return this.text.slice(this.peek()?.start ?? this.text.length);
  }

  peek(ahead = 0): Token | undefined {
    return this.all[this.position + ahead];
  }

  next(): Token {
    const token = this.peek() ?? this.fail();
    this.position++;
    return token;
  }

  /** The first of these phrases that comes next. */
  sees<Phrase extends string>(...phrases: readonly Phrase[]): Phrase | undefined {
    return phrases.find((phrase) =>
      phrase.includes(' ') ? phrase.split(' ').every((word, at) => this.is(word, at)) : this.is(phrase, 0),
    );
  }

  take<Phrase extends string>(...phrases: readonly Phrase[]): Phrase | undefined {
    const phrase = this.sees(...phrases);
    if (phrase) this.position += phrase.split(' ').length;
    return phrase;
  }

  expect<Phrase extends string>(...phrases: readonly Phrase[]): Phrase {
    return this.take(...phrases) ?? this.fail();
  }

  name(): string {
    return ['name', 'text', 'parameter'].includes(this.peek()?.kind ?? '')
      ? this.next().value.toLowerCase()
      : this.fail();
  }

  list<Item>(item: () => Item): Item[] {
    const items = [item()];
    while (this.take(',')) items.push(item());
    return items;
  }

  enclosed<Item>(item: () => Item): Item {
    this.expect('(');
    const result = item();
    this.expect(')');
    return result;
  }

  /** The position of a word ahead, at this depth of parentheses. */
  find(word: string): number | undefined {
    for (let ahead = 0, depth = 0; this.peek(ahead) && depth >= 0; ahead++) {
      if (depth === 0 && this.is(word, ahead)) return this.position + ahead;
      depth += Number(this.is('(', ahead)) - Number(this.is(')', ahead));
    }
    return undefined;
  }

  end(): void {
    if (this.peek()) this.fail();
  }

  fail(): never {
    const problem = this.peek() ? `Can't read "${this.rest}".` : `"${this.text}" is incomplete.`;
    throw new UserError(problem, `Write it like this: ${this.form}`);
  }

  private is(word: string, ahead: number): boolean {
    const token = this.peek(ahead);
    return token?.value === word && token.kind !== 'text' && token.kind !== 'parameter';
  }
}
