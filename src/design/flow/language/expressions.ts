/** The grammar of expressions and queries, by recursive descent. Names are resolved as they are read. */
import { UserError } from '../../../shared/util/user-error.ts';
import { FUNCTIONS, type FunctionName, type Value } from '../engine/functions.ts';
import { within } from '../engine/liveness.ts';
import type { Expression, Query, Table } from '../engine/program.ts';
import { apply, constant, quoted, type Assembly } from './assembly.ts';
import type { Tokens } from './tokens.ts';

/** What names mean outside a table: variables in an operation, and results in an invariant. */
export interface Names {
  readonly assembly: Assembly;
  /** @throws UserError if the name means nothing */
  resolve(name: string, parser: Parser): Expression;
  /** Reads a form that only this context has, if one comes next. */
  special?(parser: Parser): Expression | undefined;
  /** The value of a query that stands outside any statement. */
  subquery?(kind: 'query' | 'exists', query: Query): Expression;
}

export interface Selection {
  readonly query: Query;
  /** Of the outputs. */
  readonly names: readonly string[];
  readonly into: readonly string[] | undefined;
}

const LITERALS = new Map<string, Value>(
  Object.entries({ null: null, nil: null, none: null, true: true, false: false }),
);
const AGGREGATES = ['count', 'sum', 'min', 'max', 'array_agg'] as const;
const ALIASES = new Map<string, FunctionName>([
  ['ifnull', 'coalesce'],
  ['if_not_exists', 'coalesce'],
  ['max', 'greatest'],
  ['min', 'least'],
]);
const CLAUSES = [
  'where',
  'order',
  'limit',
  'for',
  'lock',
  'into',
  'on',
  'in',
  'via',
  'set',
  'as',
  'join',
  'left',
  'inner',
  'group',
  'returning',
  'from',
  'consistent',
  'with',
];
const UNITS = ['seconds', 'second', 'minutes', 'minute', 'min', 'hours', 'hour', 'days', 'day', 'ms', 's', 'm', 'h'];

/** Time stands still in a search. */
const NOW = constant(1_000);

export function columnOf({ name, columns }: Table, written: string): number {
  const column = written.replace(`${name}.`, '');
  if (columns.includes(column)) return columns.indexOf(column);
  throw new UserError(
    `${name} has no column "${column}".`,
    `Use ${quoted(columns)}, or add it: alter table ${name} add ${column}`,
  );
}

export class Parser {
  readonly tokens: Tokens;
  /** The tables whose columns are in reach, the outermost first. */
  readonly scopes: { readonly table: Table; readonly alias?: string | undefined }[] = [];
  /** Inside SQL, a comparison with null is unknown. In a service's code, null is a value like any other. */
  isSql = false;
  private readonly names: Names;

  constructor(tokens: Tokens, names: Names) {
    this.tokens = tokens;
    this.names = names;
  }

  /** The expression that is all of the remaining text. */
  whole(): Expression {
    const expression = this.expression();
    this.tokens.end();
    return expression;
  }

  expression(): Expression {
    const left = this.disjunction();
    if (this.tokens.take('if and only if', 'iff', 'exactly when'))
      return apply('is', this.not(left), this.not(this.expression()));
    return this.tokens.take('only if', 'only when', 'implies') ? apply('or', this.not(left), this.expression()) : left;
  }

  sum(): Expression {
    let left = this.product();
    for (
      let sign;
      (sign = this.tokens.take('+', '-') ?? (this.isSql || isText(left) ? this.tokens.take('||') : undefined));
    ) {
      const right = this.product();
      left = apply(sign === '||' || isText(left) || isText(right) ? 'concat' : sign, left, right);
    }
    return left;
  }

  /** After "select". */
  select(): Selection {
    const { tokens, isSql } = this;
    const start = tokens.position;
    tokens.position = (tokens.find('from') ?? tokens.fail()) + 1;
    this.enter();
    const clauses = tokens.position;
    tokens.position = start;
    const { outputs, names, into } = this.outputs();
    tokens.expect('from');
    tokens.position = clauses;
    const query = this.query(outputs);
    this.scopes.pop();
    this.isSql = isSql;
    return { query, names, into: into ?? this.into() };
  }

  /** Reads a table's name, and brings its columns into reach. */
  enter(): Table {
    const { tokens } = this;
    const table = this.names.assembly.table(tokens.name());
    const hasAlias = tokens.take('as') || (tokens.peek()?.kind === 'name' && !tokens.sees(...CLAUSES));
    this.scopes.push({ table, alias: hasAlias ? tokens.name() : undefined });
    this.isSql = true;
    if (tokens.sees('join', 'left', 'inner'))
      throw new UserError("Joins aren't supported.", 'Use a subquery, or one select for each table.');
    return table;
  }

  outputs(): Omit<Selection, 'query'> & Pick<Query, 'outputs'> {
    const { tokens } = this;
    const { columns } = this.scopes.at(-1)!.table;
    const named = tokens.take('*')
      ? columns.map((name) => ({ name, output: this.column(name)! }))
      : tokens.list(() => {
          const first = tokens.peek()?.value.split('.').at(-1) ?? '';
          const output = this.expression();
          return { name: tokens.take('as') ? tokens.name() : first, output };
        });
    return { outputs: named.map(({ output }) => output), names: named.map(({ name }) => name), into: this.into() };
  }

  /** The clauses from "where" on, for the innermost table. */
  query(outputs: readonly Expression[]): Query {
    const { tokens } = this;
    const scope = this.scopes.length - 1;
    const { table } = this.scopes[scope]!;
    const where = tokens.take('where') && this.expression();
    const order = tokens.take('order by') && {
      by: this.expression(),
      isDescending: tokens.take('asc', 'desc') === 'desc',
    };
    const limit =
      tokens.take('limit') && (tokens.peek()?.kind === 'number' ? Number(tokens.next().value) : tokens.fail());
    const lock = tokens.take('for update', 'for no key update')
      ? 'exclusive'
      : tokens.take('for share', 'lock in share mode') && 'shared';
    const ifLocked = tokens.take('skip locked') ? 'skip' : tokens.take('nowait') && 'fail';
    const isAggregate = outputs.flatMap(within).some((each) => each.kind === 'aggregate' && each.scope === scope);
    const usesIndex = within(where).some(
      (each) => each.kind === 'column' && each.scope === scope && table.indexed.includes(each.index),
    );
    const fixed = table.key.flatMap((column) => fixedValueOf(where, scope, column) ?? []);
    const key = fixed.length > 0 && fixed.length === table.key.length ? fixed : undefined;
    return { table, scope, where, key, usesIndex, outputs, isAggregate, order, limit, lock, ifLocked };
  }

  not(operand: Expression): Expression {
    return apply('not', this.isSql ? operand : apply('coalesce', operand, constant(false)));
  }

  private into(): readonly string[] | undefined {
    return this.tokens.take('into') && this.tokens.list(() => this.tokens.name());
  }

  private disjunction(): Expression {
    const left = this.conjunction();
    if (!this.tokens.take('or', '||')) return left;
    const right = this.disjunction();
    // As in "count or 0".
    return this.isSql ? apply('or', left, right) : apply('if', left, left, right);
  }

  private conjunction(): Expression {
    const left = this.negation();
    return this.tokens.take('and') ? apply('and', left, this.conjunction()) : left;
  }

  private negation(): Expression {
    return this.tokens.take('not', 'no', 'never') ? this.not(this.negation()) : this.comparison();
  }

  private comparison(): Expression {
    const { tokens } = this;
    const left = this.sum();
    const equals = (right: Expression): Expression => apply(this.isSql ? '=' : 'is', left, right);
    const isNull = apply('is', left, constant(null));
    if (tokens.take('is empty', 'is missing', 'not found', 'does not exist')) return isNull;
    if (tokens.take('exists', 'found')) return this.not(isNull);
    if (tokens.take('is not distinct from')) return apply('is', left, this.sum());
    if (tokens.take('is not', 'is distinct from')) return this.not(apply('is', left, this.sum()));
    const bound = tokens.take('at most', 'at least', 'exactly');
    if (bound) return apply(({ 'at most': '<=', 'at least': '>=', exactly: '=' } as const)[bound], left, this.times());
    if (tokens.take('is')) return apply('is', left, this.sum());
    if (tokens.take('between')) {
      const low = this.sum();
      tokens.expect('and');
      return apply('and', apply('>=', left, low), apply('<=', left, this.sum()));
    }
    const membership = tokens.take('in (', 'not in (');
    if (membership) {
      const isAmong = tokens.take('select')
        ? this.among(left)
        : tokens.list(() => equals(this.sum())).reduce((one, other) => apply('or', one, other));
      tokens.expect(')');
      return membership === 'in (' ? isAmong : this.not(isAmong);
    }
    const sign = tokens.take('=', '!=', '<=', '>=', '<', '>');
    if (!sign) return left;
    const right = this.sum();
    this.checkComparison(left, right);
    if (sign === '=') return equals(right);
    return sign === '!=' ? this.not(equals(right)) : apply(sign, this.number(left), this.number(right));
  }

  private checkComparison(left: Expression, right: Expression): void {
    if ([...within(left), ...within(right)].includes(NOW))
      this.names.assembly.notModeled.add('the flow compares times');
    if (left.kind !== 'column' || right.kind !== 'column' || left.scope !== right.scope || left.index !== right.index)
      return;
    const name = this.scopes[left.scope]!.table.columns[left.index]!;
    throw new UserError(
      `This compares the column ${name} with itself.`,
      `Write :${name} for the value that the operation has.`,
    );
  }

  private times(): Expression {
    const word = this.tokens.take('once', 'twice');
    const count = word ? constant(word === 'once' ? 1 : 2) : this.sum();
    this.tokens.take('times');
    return count;
  }

  /** A service's code takes a missing counter for 0. */
  private number(operand: Expression): Expression {
    return this.isSql ? operand : apply('coalesce', operand, constant(0));
  }

  private among(item: Expression): Expression {
    const { query } = this.select();
    if (query.limit === 1 || query.isAggregate) return apply('=', item, this.nested('query', query));
    if (query.limit !== undefined) this.names.assembly.notModeled.add('a subquery has a limit above 1');
    const all: Expression = { kind: 'aggregate', name: 'array_agg', scope: query.scope, operand: query.outputs[0]! };
    return apply('contains', this.nested('query', { ...query, outputs: [all], isAggregate: true }), item);
  }

  private product(): Expression {
    const follows = ['+', '-'].includes(this.tokens.peek(-1)?.value ?? '');
    let left = this.primary();
    for (let sign; (sign = this.tokens.take('*', '/', '%'));)
      left = apply(sign, this.number(left), this.number(this.primary()));
    return (follows || this.tokens.sees('+', '-')) && !isText(left) ? this.number(left) : left;
  }

  private primary(): Expression {
    const { tokens } = this;
    const special = this.names.special?.(this);
    if (special) return special;
    if (tokens.take('-')) return apply('-', constant(0), this.primary());
    if (tokens.sees('(')) return tokens.enclosed(() => this.expression());
    if (tokens.take('select')) return this.nested('query', this.select().query);
    if (tokens.take('exists ( select')) {
      const { query } = this.select();
      tokens.expect(')');
      return this.nested('exists', query);
    }
    if (tokens.take('case')) return this.cases();
    if (tokens.take('now ( )', 'now', 'current_timestamp')) return NOW;
    if (tokens.take('interval') || tokens.peek()?.kind === 'number') {
      const amount = Number.parseFloat(tokens.next().value);
      tokens.take(...UNITS);
      return constant(amount);
    }
    if (tokens.sees('?', '$'))
      throw new UserError(
        "A placeholder doesn't say which value it stands for.",
        'Write the value, or a name such as :user.',
      );
    if (tokens.peek()?.kind === 'symbol') tokens.fail();
    const { kind, value } = tokens.next();
    if (kind === 'text') return constant(value);
    if (kind === 'parameter') return this.names.resolve(value, this);
    if (tokens.sees('(')) return tokens.enclosed(() => this.call(value));
    return LITERALS.has(value)
      ? constant(LITERALS.get(value)!)
      : (this.column(value) ?? this.names.resolve(value, this));
  }

  private cases(): Expression {
    if (!this.tokens.take('when')) {
      const otherwise = this.tokens.take('else') ? this.expression() : constant(null);
      this.tokens.expect('end');
      return otherwise;
    }
    const condition = this.expression();
    this.tokens.expect('then');
    return apply('if', condition, this.expression(), this.cases());
  }

  private call(name: string): Expression {
    const { tokens } = this;
    if (/uuid|^new_?id$|^random_(?:id|token)$/.test(name)) return { kind: 'fact', name: 'uuid' };
    if (name === 'values') return this.column(`excluded.${tokens.name()}`) ?? tokens.fail();
    const aggregate = AGGREGATES.find((each) => each === name);
    if (aggregate && this.isSql && tokens.find(',') === undefined) {
      if (this.scopes.length === 0 || tokens.find(')') === undefined || !/\bfrom\b/i.test(tokens.rest)) tokens.fail();
      const isDistinct = aggregate === 'count' && tokens.take('distinct');
      const operand = tokens.take('*') ? constant(1) : this.expression();
      return {
        kind: 'aggregate',
        name: isDistinct ? 'count distinct' : aggregate,
        scope: this.scopes.length - 1,
        operand,
      };
    }
    if (name === 'hashtext' || name === 'int') return this.expression();
    if (name === 'attribute_not_exists') return apply('is', this.sum(), constant(null));
    if (name === 'attribute_exists') return this.not(apply('is', this.sum(), constant(null)));
    const known = ALIASES.get(name) ?? (Object.hasOwn(FUNCTIONS, name) ? (name as FunctionName) : undefined);
    if (!known)
      throw new UserError(
        `There is no function "${name}".`,
        'Use coalesce, greatest, least, abs, concat or uuid, or write the value itself.',
      );
    const operands = tokens.list(() => this.expression());
    return known === 'if' || operands.length < 2
      ? apply(known, ...operands)
      : operands.reduce((one, other) => apply(known, one, other));
  }

  private nested(kind: 'query' | 'exists', query: Query): Expression {
    return (this.isSql ? undefined : this.names.subquery?.(kind, query)) ?? { kind, query };
  }

  private column(written: string): Expression | undefined {
    const [name = '', owner] = written.split('.').toReversed();
    const scope = this.scopes.findLastIndex(
      ({ table, alias }) =>
        table.columns.includes(name) && (owner ? owner === (alias ?? table.name) : alias !== 'excluded'),
    );
    return scope < 0 ? undefined : { kind: 'column', scope, index: this.scopes[scope]!.table.columns.indexOf(name) };
  }
}

const isText = (expression: Expression): boolean =>
  expression.kind === 'value'
    ? typeof expression.value === 'string'
    : expression.kind === 'apply' && expression.name === 'concat';

/** The value that a condition requires of a column, whatever the row. */
function fixedValueOf(where: Expression | undefined, scope: number, column: number): Expression | undefined {
  if (where?.kind !== 'apply') return undefined;
  const [left, right] = where.operands;
  if (where.name === 'and') return fixedValueOf(left, scope, column) ?? fixedValueOf(right, scope, column);
  const isColumn = where.name === '=' && left?.kind === 'column' && left.scope === scope && left.index === column;
  return isColumn && !within(right).some((each) => each.kind === 'column' && each.scope === scope) ? right : undefined;
}
