/** The types of SQL expressions, and the operations whose meaning depends on them or on the server. */
import { UserError } from '../../../shared/util/user-error.ts';
import { stored, UNTYPED, type ColumnType } from '../engine/column-types.ts';
import type { FunctionName } from '../engine/functions.ts';
import type { Expression } from '../engine/program.ts';
import { isNumeric, NotModeled, type Value } from '../engine/values.ts';
import { apply, constant } from './assembly.ts';
import type { Server } from './constructs.ts';

export const INTEGER: ColumnType = { kind: 'integer' };
export const DECIMAL: ColumnType = { kind: 'decimal' };
const UNSIGNED: ColumnType = { kind: 'integer', above: -1 };
const INT4 = { kind: 'integer', above: -0x80_00_00_01, below: 0x80_00_00_00 } as const;
const TIME: ColumnType = { kind: 'time' };

const TYPES = new WeakMap<Expression, ColumnType>();

/** A variable and a text in quotation marks have none, and adapt to what they meet. */
export const typeOf = (expression: Expression): ColumnType => TYPES.get(expression) ?? UNTYPED;

export function typed(expression: Expression, type: ColumnType): Expression {
  TYPES.set(expression, type);
  return expression;
}

export const cast = (operand: Expression, type: ColumnType): Expression => typed({ kind: 'cast', type, operand }, type);

const isNumber = ({ kind }: ColumnType): boolean => kind === 'integer' || kind === 'decimal' || kind === 'float';

/** The type of a result that is one of these operands, or is calculated from them. */
export function commonType(operands: readonly Expression[]): ColumnType {
  const types = operands.filter((each) => each.kind !== 'value' || each.value !== null).map(typeOf);
  if (types.some(({ kind }) => kind === 'decimal')) return DECIMAL;
  return types.length > 0 && types.every(({ kind }) => kind === 'integer') ? INTEGER : UNTYPED;
}

/**
 * A literal as a column of this type holds it.
 * @throws UserError if it doesn't fit
 */
export function literalFor(type: ColumnType, value: Value): Value {
  try {
    return stored(type, value);
  } catch (error) {
    if (!(error instanceof NotModeled)) throw error;
    throw new UserError(
      `Can't use this value, because ${error.message}.`,
      error.remedy ?? 'Change the value or the type.',
    );
  }
}

export function calculation(
  sign: '+' | '-' | '*' | '/' | '%' | 'div',
  left: Expression,
  right: Expression,
  server?: Server,
): Expression {
  const type = commonType([left, right]);
  if (sign === '/' && server !== 'PostgreSQL') return typed(apply(sign, left, right), DECIMAL);
  if (sign === '/')
    return typed(apply(type === INTEGER ? 'div' : type === DECIMAL ? '/' : 'untyped /', left, right), type);
  // In MySQL, a negative result is an error as soon as one operand is unsigned, even inside a condition.
  const isUnsigned =
    type !== DECIMAL && [left, right].some((each) => typeOf(each).above === -1 && typeOf(each).kind === 'integer');
  const result = apply(sign, left, right);
  // PostgreSQL multiplies two 32-bit integers in 32 bits, wherever the product goes.
  const isNarrow = (each: Expression): boolean =>
    (typeOf(each).below ?? (each.kind === 'value' ? Math.abs(Number(each.value)) + 1 : Infinity)) <= INT4.below;
  if (server === 'PostgreSQL' && sign === '*' && type === INTEGER && isNarrow(left) && isNarrow(right))
    return cast(result, INT4);
  return isUnsigned ? cast(result, UNSIGNED) : typed(result, sign === 'div' ? INTEGER : type);
}

/** Whether MySQL compares these without regard to case. */
export function areCaseless(operands: readonly Expression[], server: Server | undefined): boolean {
  const isExact = (each: Expression): boolean =>
    isNumber(typeOf(each)) ||
    (typeOf(each) !== UNTYPED && !typeOf(each).isCaseless) ||
    (each.kind === 'column' && !typeOf(each).isCaseless);
  return server === 'MySQL' && !operands.some(isExact);
}

export function comparison(
  name: FunctionName,
  left: Expression,
  right: Expression,
  server: Server | undefined,
): Expression {
  if (name !== '=' && name !== 'is') for (const each of [left, right]) requireOrder(each);
  const operands = [adapted(left, typeOf(right)), adapted(right, typeOf(left))];
  return { kind: 'apply', name, operands, isCaseless: areCaseless(operands, server) };
}

export function requireOrder(expression: Expression): void {
  if (typeOf(expression).labels)
    throw new UserError(
      'An enum is ordered by the positions of its labels.',
      'List the labels with "in (…)" or "case when".',
    );
}

/** An operand as it's compared with one of this type. */
function adapted(operand: Expression, other: ColumnType): Expression {
  const own = typeOf(operand);
  const isWord = operand.kind === 'value' && typeof operand.value === 'string' && !isNumeric(operand.value);
  if (
    (own.kind === 'text' && isNumber(other)) ||
    (isWord && isNumber(other)) ||
    (own.kind === 'boolean' && isNumber(other))
  )
    throw new UserError(
      'This compares a number with something else, which PostgreSQL rejects and MySQL converts.',
      'Give both sides the same type.',
    );
  if (other.isUuid && operand.kind !== 'value' && operand.kind !== 'column') return cast(operand, other);
  if (operand.kind !== 'value') return other.kind === 'time' && own.kind !== 'time' ? cast(operand, TIME) : operand;
  if (typeof operand.value !== 'string' || other.kind === 'text') return operand;
  return isNumber(other)
    ? typed(constant(Number(operand.value)), DECIMAL)
    : constant(literalFor(other.kind === 'time' ? TIME : other, operand.value));
}
