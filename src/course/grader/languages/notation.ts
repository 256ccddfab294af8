/** Writes values as a language does. */
import { LEFT_OUT, type LiteralEntry, type Literal } from './literals.ts';
import { findRecordType, hasFields, isSameName, type RecordType } from './records.ts';

/** The text before a value's parts, between them, and after them. */
type Brackets = readonly [open: string, separator: string, close: string];

export interface Notation {
  readonly quote: string;
  /** The language's own word for each of JavaScript's. */
  readonly words: Readonly<Record<string, string>>;
  readonly list: Brackets;
  readonly set: Brackets;
  readonly emptySet?: string;
  readonly map: Brackets;
  /** Whether the language prints keys that are words without quotes. */
  readonly hasBareKeys?: boolean;
  /** The separator between a key and its value. */
  readonly entry: string;
  /** The brackets that follow the name of a record's type. */
  readonly record: Brackets;
  /** The separator between a field and its value. */
  readonly field: string;
}

/** What the learner's program declares. */
export interface Declared {
  readonly records: readonly RecordType[];
  /** The constants of enums that stand for strings. */
  readonly constants: readonly string[];
}

const WIDTH = 80;

export class LiteralWriter {
  private readonly notation: Notation;
  private readonly declared: Declared;

  constructor(notation: Notation, declared: Declared) {
    this.notation = notation;
    this.declared = declared;
  }

  /** @param mayWrap whether a long value takes several lines */
  write(value: Literal, mayWrap: boolean): string {
    const { notation } = this;
    switch (value.kind) {
      case 'word':
        return Object.hasOwn(notation.words, value.text)
          ? notation.words[value.text]!
          : value.text.replace(/^(-?\d+)n$/, '$1');
      case 'string':
        return this.declared.constants.find((name) => isSameName(name, value.text)) ?? this.quoted(value.text);
      case 'list':
      case 'set': {
        if (value.kind === 'set' && value.items.length === 0 && notation.emptySet) return notation.emptySet;
        const items = value.items.map((item) => this.write(item, mayWrap));
        return enclose(notation[value.kind], items, mayWrap);
      }
      case 'object':
        return this.record(value.entries, mayWrap) ?? this.map(value.entries, true, mayWrap);
      case 'map':
        return this.map(value.entries, false, mayWrap);
    }
  }

  /** Writes an object as one of the program's record types. Returns undefined if the program has no type for it. */
  private record(entries: readonly LiteralEntry[], mayWrap: boolean): string | undefined {
    const { records } = this.declared;
    // In a message between nodes, the field `kind` names the type.
    const kind = entries.find(([key]) => textOf(key) === 'kind');
    const keysOf = (some: readonly LiteralEntry[]): readonly string[] =>
      some.map(([key]) => textOf(key)).filter((key) => key !== LEFT_OUT);
    const others = entries.filter((entry) => entry !== kind);
    const named = records.find((each) => isSameName(each.name, textOf(kind?.[1])) && hasFields(each, keysOf(others)));
    const own = named ? others : entries;
    // A name alone, as in `{ term, command }`, describes a value in part.
    const type =
      named ??
      findRecordType(
        records,
        keysOf(own),
        own.some(([, value]) => !value || isCut(value)),
      );
    if (!type) return undefined;
    const parts = own.map(([key, value]) => {
      const field = type.fields.find((name) => isSameName(name, textOf(key))) ?? textOf(key);
      return value ? `${field}${this.notation.field}${this.write(value, mayWrap)}` : field;
    });
    return type.name + enclose(this.notation.record, parts, mayWrap);
  }

  private map(entries: readonly LiteralEntry[], hasTextKeys: boolean, mayWrap: boolean): string {
    const parts = entries.map(([key, value]) => {
      if (!value) return textOf(key);
      const isBare = this.notation.hasBareKeys && /^[\w-]+$/.test(textOf(key));
      const name = isBare ? textOf(key) : hasTextKeys ? this.quoted(textOf(key)) : this.write(key, false);
      return `${name}${this.notation.entry}${this.write(value, mayWrap)}`;
    });
    return enclose(this.notation.map, parts, mayWrap);
  }

  private quoted(text: string): string {
    const { quote } = this.notation;
    const escaped = text.replace(/\\.|['"]/g, (found) => {
      const letter = found.at(-1)!;
      return letter === quote ? `\\${quote}` : /['"]/.test(letter) ? letter : found;
    });
    return quote + escaped + quote;
  }
}

/** Whether a value's text may have been cut off within it. */
function isCut(value: Literal): boolean {
  const last = 'items' in value ? value.items.at(-1) : 'entries' in value ? value.entries.at(-1)?.at(-1) : undefined;
  return last ? isCut(last) : textOf(value) === LEFT_OUT;
}

function textOf(value: Literal | undefined): string {
  return value && 'text' in value ? value.text : '';
}

function enclose([open, separator, close]: Brackets, parts: readonly string[], mayWrap: boolean): string {
  const line = open + parts.join(separator) + close;
  if (!mayWrap || line.length <= WIDTH) return line;
  return `${open}\n${parts.join(`${separator.trim()}\n`).replace(/^/gm, '  ')}\n${close}`;
}
