/** DynamoDB's update expressions. Every action reads the item as it was before the update. */
import {
  ExpressionError,
  leadsInto,
  Tokens,
  valueAt,
  type Item,
  type Operand,
  type Path,
  type Placeholders,
} from './expressions.ts';

/** The update doesn't fit the item, so the table answers with a ValidationException. */
export class InvalidUpdate extends Error {}

export interface Action {
  readonly path: Path;
  /** The new value; undefined removes the attribute. */
  readonly value: Operand;
}

/** Parses an update into its actions. @throws ExpressionError */
export function parseUpdate(expression: string, placeholders: Placeholders): readonly Action[] {
  const tokens = new Tokens(expression, placeholders);
  const actions: Action[] = [];
  do {
    const verb = tokens.expect('SET', 'REMOVE', 'ADD', 'DELETE');
    actions.push(...tokens.list(() => parseAction(verb, tokens)));
  } while (!tokens.isAtEnd);
  for (const [index, { path }] of actions.entries())
    if (actions.slice(0, index).some((other) => overlap(path, other.path)))
      throw new ExpressionError(`two actions change ${path.join('.')}. Use two updates.`);
  return actions;
}

/** The item after an update. @throws InvalidUpdate */
export function applyUpdate(actions: readonly Action[], item: Item): Item {
  const changes = actions.map(({ path, value }) => ({ path, value: value(item) }));
  const writes = changes.filter(({ value }) => value !== undefined);
  // A removal moves the later elements of its list, so inner and later ones go first.
  const indexOf = (path: Path): number => Number(path.at(-1)) || 0;
  const removals = changes
    .filter(({ value }) => value === undefined)
    .sort((one, other) => other.path.length - one.path.length || indexOf(other.path) - indexOf(one.path));
  return [...writes, ...removals].reduce((next, { path, value }) => withValue(next, path, value) as Item, item);
}

function overlap(one: Path, other: Path): boolean {
  return one.slice(0, other.length).every((step, index) => step === other[index]);
}

function withValue(parent: unknown, [step, ...rest]: Path, value: unknown): unknown {
  if (step === undefined) return value;
  if (!leadsInto(step, parent)) throw new InvalidUpdate(`the map or list that should hold ${step} doesn’t exist.`);
  const child = withValue(valueAt(parent, [step]), rest, value);
  if (Array.isArray(parent)) return parent.toSpliced(Number(step), 1, ...(child === undefined ? [] : [child]));
  const changed = { ...parent, [step]: child };
  if (child === undefined) delete changed[step];
  return changed;
}

function parseAction(verb: 'SET' | 'REMOVE' | 'ADD' | 'DELETE', tokens: Tokens): Action {
  const path = tokens.path();
  if (verb === 'REMOVE') return { path, value: () => undefined };
  if (verb === 'SET') {
    tokens.expect('=');
    return { path, value: parseSum(tokens) };
  }
  const given = tokens.value();
  if (verb === 'ADD' && typeof given === 'number')
    return { path, value: (item) => numberOf(valueAt(item, path) ?? 0) + given };
  if (!(given instanceof Set)) throw new ExpressionError(`${verb} takes a set${verb === 'ADD' ? ' or a number' : ''}.`);
  const value: Operand = (item) => {
    const before = valueAt(item, path) ?? new Set();
    if (!(before instanceof Set)) throw new InvalidUpdate(`${path.join('.')} isn’t a set.`);
    const elements = verb === 'ADD' ? [...before, ...given] : [...before].filter((element) => !given.has(element));
    return elements.length > 0 ? new Set(elements) : undefined;
  };
  return { path, value };
}

function parseSum(tokens: Tokens): Operand {
  const left = parseOperand(tokens);
  const operator = tokens.take('+', '-');
  if (!operator) return left;
  const right = parseOperand(tokens);
  const sign = operator === '+' ? 1 : -1;
  return (item) => numberOf(left(item)) + sign * numberOf(right(item));
}

function parseOperand(tokens: Tokens): Operand {
  if (tokens.take('(')) {
    const inner = parseSum(tokens);
    tokens.expect(')');
    return inner;
  }
  const name = tokens.takeCall('if_not_exists', 'list_append');
  if (name === undefined) return required(tokens.operand());
  const first = name === 'list_append' ? parseOperand(tokens) : tokens.operand();
  tokens.expect(',');
  const second = parseOperand(tokens);
  tokens.expect(')');
  if (name === 'list_append') return (item) => [...listOf(first(item)), ...listOf(second(item))];
  return (item) => (first(item) === undefined ? second(item) : first(item));
}

function required(operand: Operand): Operand {
  return (item) => {
    const value = operand(item);
    if (value === undefined) throw new InvalidUpdate('SET reads an attribute that doesn’t exist. Use if_not_exists.');
    return value;
  };
}

function numberOf(value: unknown): number {
  if (typeof value !== 'number') throw new InvalidUpdate('only numbers can be added and subtracted.');
  return value;
}

function listOf(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) throw new InvalidUpdate('list_append takes two lists.');
  return value;
}
