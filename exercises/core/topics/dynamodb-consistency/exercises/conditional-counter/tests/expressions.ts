/**
 * What DynamoDB's condition and update expressions have in common: tokens, document paths and placeholders.
 * https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Expressions.OperatorsAndFunctions.html
 */
export type Item = Readonly<Record<string, unknown>>;
export type Path = readonly (string | number)[];
/** A value in an expression; undefined for a missing attribute. */
export type Operand = (item: Item) => unknown;

export interface Placeholders {
  readonly ExpressionAttributeNames?: Readonly<Record<string, string>> | null;
  readonly ExpressionAttributeValues?: Item | null;
}

/** The expression can't be parsed. */
export class ExpressionError extends Error {}

export class Tokens {
  private readonly tokens: string[];
  private readonly placeholders: Placeholders;

  constructor(expression: string, placeholders: Placeholders) {
    this.tokens = expression.match(/[#:]?\w+|<>|<=|>=|\S/g) ?? [];
    this.placeholders = placeholders;
  }

  get isAtEnd(): boolean {
    return this.tokens.length === 0;
  }

  /** Takes the next token if it is one of these. Keywords may be in any case. */
  take<Word extends string>(...words: readonly Word[]): Word | undefined {
    const found = words.find((word) => word === this.tokens[0]?.toUpperCase());
    if (found) this.tokens.shift();
    return found;
  }

  expect<Word extends string>(...words: readonly Word[]): Word {
    return this.take(...words) ?? this.fail(words.map((word) => `“${word}”`).join(' or '));
  }

  /** Takes the name and the opening parenthesis of one of these functions. */
  takeCall<Name extends string>(...names: readonly Name[]): Name | undefined {
    const found = names.find((name) => name === this.tokens[0] && this.tokens[1] === '(');
    if (found) this.tokens.splice(0, 2);
    return found;
  }

  /** Parses a comma-separated list of one or more elements. */
  list<Thing>(parse: () => Thing): Thing[] {
    const things = [parse()];
    while (this.take(',')) things.push(parse());
    return things;
  }

  path(): Path {
    const path: (string | number)[] = [this.name()];
    for (let mark = this.take('.', '['); mark; mark = this.take('.', '[')) {
      path.push(mark === '.' ? this.name() : Number(this.match(/^\d+$/, 'an index')));
      if (mark === '[') this.expect(']');
    }
    return path;
  }

  value(): unknown {
    return this.resolve(this.match(/^:\w/, 'a placeholder such as :n'), 'ExpressionAttributeValues');
  }

  /** Parses a path or a value. */
  operand(): Operand {
    if (/^(:\w+|\d+|["'])$/.test(this.tokens[0] ?? '')) {
      const value = this.value();
      return () => value;
    }
    const path = this.path();
    return (item) => valueAt(item, path);
  }

  fail(wanted: string): never {
    const [found] = this.tokens;
    const advice = found === '-' ? ' A name with a hyphen needs a placeholder in ExpressionAttributeNames.' : '';
    throw new ExpressionError(`expected ${wanted}, but found ${found ? `“${found}”` : 'the end'}.${advice}`);
  }

  private name(): string {
    const name = this.match(/^#?\w/, 'an attribute');
    return name.startsWith('#') ? String(this.resolve(name, 'ExpressionAttributeNames')) : name;
  }

  private match(pattern: RegExp, wanted: string): string {
    return pattern.test(this.tokens[0] ?? '') ? this.tokens.shift()! : this.fail(wanted);
  }

  private resolve(placeholder: string, among: keyof Placeholders): unknown {
    const value = this.placeholders[among]?.[placeholder];
    if (value === undefined) throw new ExpressionError(`${placeholder} isn’t among the ${among}.`);
    return value;
  }
}

/** DynamoDB's name for the type of a value; empty for a missing one. */
export function typeOf(value: unknown): string {
  if (value === undefined) return '';
  if (value === null) return 'NULL';
  if (value instanceof Set) return `${typeOf([...value][0])}S`;
  if (Array.isArray(value)) return 'L';
  const scalars: Readonly<Record<string, string>> = { string: 'S', number: 'N', boolean: 'BOOL' };
  return scalars[typeof value] ?? 'M';
}

/** Whether a step of a path can lead into a value: an index into a list, or a name into a map. */
export function leadsInto(step: string | number, value: unknown): value is Item {
  return typeOf(value) === (typeof step === 'number' ? 'L' : 'M');
}

export function valueAt(value: unknown, [step, ...rest]: Path): unknown {
  if (step === undefined) return value;
  return leadsInto(step, value) && Object.hasOwn(value, step) ? valueAt(value[step], rest) : undefined;
}
