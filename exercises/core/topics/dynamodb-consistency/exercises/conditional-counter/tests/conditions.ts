/** DynamoDB's condition expressions. NOT binds more tightly than AND, and AND more tightly than OR. */
import { Tokens, typeOf, valueAt, type Item, type Operand, type Placeholders } from './expressions.ts';

type Condition = (item: Item) => boolean;
type Test = (left: unknown, right: unknown) => boolean;

const COMPARATORS: Readonly<Record<string, Test>> = {
  '=': isEqual,
  '<>': (left, right) => !isEqual(left, right),
  '<': (left, right) => compare(left, right) < 0,
  '<=': (left, right) => compare(left, right) <= 0,
  '>': (left, right) => compare(left, right) > 0,
  '>=': (left, right) => compare(left, right) >= 0,
};

const FUNCTIONS: Readonly<Record<string, Test>> = {
  attribute_exists: (value) => value !== undefined,
  attribute_not_exists: (value) => value === undefined,
  attribute_type: (value, type) => typeOf(value) === type,
  begins_with: (value, start) => typeof value === 'string' && typeof start === 'string' && value.startsWith(start),
  contains(value, part) {
    if (typeof value === 'string') return typeof part === 'string' && value.includes(part);
    return value instanceof Set ? value.has(part) : Array.isArray(value) && value.some((each) => isEqual(each, part));
  },
};

/** Parses a condition into a test of an item. @throws ExpressionError */
export function parseCondition(expression: string, placeholders: Placeholders): Condition {
  const tokens = new Tokens(expression, placeholders);
  const condition = parseOr(tokens);
  return tokens.isAtEnd ? condition : tokens.fail('“AND” or “OR”');
}

function parseOr(tokens: Tokens): Condition {
  const parts = [parseAnd(tokens)];
  while (tokens.take('OR')) parts.push(parseAnd(tokens));
  return (item) => parts.some((holds) => holds(item));
}

function parseAnd(tokens: Tokens): Condition {
  const parts = [parseTerm(tokens)];
  while (tokens.take('AND')) parts.push(parseTerm(tokens));
  return (item) => parts.every((holds) => holds(item));
}

function parseTerm(tokens: Tokens): Condition {
  if (tokens.take('NOT')) {
    const holds = parseTerm(tokens);
    return (item) => !holds(item);
  }
  if (tokens.take('(')) {
    const inner = parseOr(tokens);
    tokens.expect(')');
    return inner;
  }
  const name = tokens.takeCall(...Object.keys(FUNCTIONS));
  if (name === undefined) return parseComparison(tokens);
  const test = FUNCTIONS[name]!;
  const subject = tokens.operand();
  const argument = test.length > 1 && tokens.expect(',') ? parseOperand(tokens) : undefined;
  tokens.expect(')');
  return (item) => test(subject(item), argument?.(item));
}

function parseComparison(tokens: Tokens): Condition {
  const left = parseOperand(tokens);
  if (tokens.take('BETWEEN')) {
    const low = parseOperand(tokens);
    tokens.expect('AND');
    const high = parseOperand(tokens);
    return (item) => compare(left(item), low(item)) >= 0 && compare(left(item), high(item)) <= 0;
  }
  if (tokens.take('IN')) {
    tokens.expect('(');
    const choices = tokens.list(() => parseOperand(tokens));
    tokens.expect(')');
    return (item) => choices.some((choice) => isEqual(left(item), choice(item)));
  }
  const comparator =
    tokens.take(...Object.keys(COMPARATORS)) ?? tokens.fail('a comparison (conditions have no arithmetic)');
  const right = parseOperand(tokens);
  return (item) => COMPARATORS[comparator]!(left(item), right(item));
}

function parseOperand(tokens: Tokens): Operand {
  if (!tokens.takeCall('size')) return tokens.operand();
  const path = tokens.path();
  tokens.expect(')');
  return (item) => sizeOf(valueAt(item, path));
}

function sizeOf(value: unknown): number | undefined {
  if (value instanceof Set) return value.size;
  return ['S', 'L', 'M'].includes(typeOf(value)) ? Object.keys(value as object).length : undefined;
}

/** Orders two numbers or two strings. Any other pair gives NaN, so that no comparison holds. */
function compare(left: unknown, right: unknown): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  if (typeof left === 'string' && typeof right === 'string') return Number(left > right) - Number(left < right);
  return NaN;
}

function isEqual(left: unknown, right: unknown): boolean {
  if (left === undefined || typeOf(left) !== typeOf(right)) return false;
  if (typeof left !== 'object' || left === null) return left === right;
  if (sizeOf(left) !== sizeOf(right)) return false;
  if (left instanceof Set) return [...left].every((element) => (right as Set<unknown>).has(element));
  return Object.entries(left).every(([name, value]) => isEqual(value, (right as Item)[name]));
}
