/** Finds the types that a program declares for its data, so that values can be shown under their names. */
import type { SourceFile } from '../verdict.ts';

export interface RecordType {
  readonly name: string;
  readonly fields: readonly string[];
  /** The fields that a value can't leave out. */
  readonly required: readonly string[];
}

/** The patterns that find a language's declarations of record types. */
export interface RecordSyntax {
  /** Captures the name and the body of each type. */
  readonly type: RegExp;
  /** Matches the declaration of each field in a body, and captures its name, or several with commas between them. */
  readonly field: RegExp;
  /** Matches the declaration of a field that may be missing. */
  readonly optional: RegExp;
}

export function recordsIn(sources: readonly SourceFile[], syntax: RecordSyntax): readonly RecordType[] {
  const namesIn = (declarations: readonly RegExpExecArray[]): readonly string[] =>
    declarations.flatMap(([, names = '']) => names.split(/,\s*/));
  return sources.flatMap(({ text }) =>
    [...text.replaceAll('\r', '').matchAll(syntax.type)].map(([, name = '', body = '']) => {
      const declarations = [...body.matchAll(syntax.field)];
      const required = declarations.filter(([declaration]) => !syntax.optional.test(declaration));
      return { name, fields: namesIn(declarations), required: namesIn(required) };
    }),
  );
}

/**
 * Whether two names differ at most in case and separators, as `strong read` and `STRONG_READ` do. `defaultValue` stands for
 * `default`, which is a keyword in Java.
 */
export function isSameName(one: string, other: string): boolean {
  const plain = (name: string): string =>
    name
      .replace(/[-_ ]/g, '')
      .toLowerCase()
      .replace(/^defaultvalue$/, 'default');
  return plain(one) === plain(other);
}

/** Whether a type has a field for each of these keys. */
export function hasFields({ fields }: RecordType, keys: readonly string[]): boolean {
  return keys.every((key) => fields.some((field) => isSameName(field, key)));
}

/**
 * Finds the type of a value with these keys: the smallest one that has them all, requires no other, and has few more.
 * Undefined if two fit equally well, because a guess could be wrong.
 * @param isCut whether the value is shortened, so that it may have more keys
 */
export function findRecordType(
  records: readonly RecordType[],
  keys: readonly string[],
  isCut: boolean,
): RecordType | undefined {
  // A type whose fields are all optional would otherwise fit any map that shares a key with it.
  const isComplete = ({ fields, required }: RecordType): boolean =>
    2 * keys.length > fields.length && required.every((field) => keys.some((key) => isSameName(field, key)));
  const [best, next] = records
    .filter((type) => hasFields(type, keys) && (isCut || isComplete(type)))
    .toSorted((one, other) => one.fields.length - other.fields.length);
  return keys.length > 0 && best?.fields.length !== next?.fields.length ? best : undefined;
}
