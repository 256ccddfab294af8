/** Evaluates expressions and queries. */
import type { Scene } from './events.ts';
import { arrayOf, compare, FUNCTIONS, isTrue, NotModeled, type Value } from './functions.ts';
import type { Aggregate, Expression, Fact, Query, Table } from './program.ts';
import type { Row } from './slots.ts';
import { isAwaited, isRetried, taskOf, wholeTable, withEntry, type Attempt } from './world.ts';

export interface Found {
  readonly slot: number;
  readonly row: Row;
}

const AGGREGATES: Readonly<Record<Aggregate, (values: readonly Value[]) => Value>> = {
  count: (values) => values.length,
  'count distinct': (values) => new Set(values).size,
  sum: (values) => (values.length > 0 ? values.reduce((sum, value) => FUNCTIONS['+'](sum, value, null), 0) : null),
  min: (values) => values.toSorted(compare)[0] ?? null,
  max: (values) => values.toSorted(compare).at(-1) ?? null,
  array_agg: arrayOf,
};

/**
 * Evaluates the expressions of a flow. Its queries see the committed rows. Those of a statement go through a
 * transaction instead.
 */
export class Evaluator {
  protected readonly scene: Scene;
  /** The current row of each query, the outermost first. */
  protected readonly scopes: (Row | undefined)[] = [];
  private readonly request: number;
  private readonly actor: Attempt | undefined;
  private group: readonly Found[] | undefined = undefined;

  constructor(scene: Scene, request = 0, actor?: Attempt) {
    this.scene = scene;
    this.request = request;
    this.actor = actor;
  }

  holds(condition: Expression | undefined): boolean {
    return !condition || isTrue(this.valueOf(condition));
  }

  valueOf(expression: Expression): Value {
    const { program, world } = this.scene;
    switch (expression.kind) {
      case 'value':
        return expression.value;
      case 'variable':
        return this.actor!.variables[expression.index]!;
      case 'argument':
        return program.requests[this.request]!.arguments.get(expression.name) ?? null;
      case 'column':
        return this.scopes[expression.scope]?.[expression.index] ?? null;
      case 'apply': {
        const { name, operands } = expression;
        return FUNCTIONS[name](this.optional(operands[0]), this.optional(operands[1]), this.optional(operands[2]));
      }
      case 'aggregate': {
        if (!this.group) throw new NotModeled('an aggregate stands outside the results of a select');
        const values = this.group.map(({ row }) => this.valueAt(row, expression.scope, expression.operand));
        return AGGREGATES[expression.name](values.filter((value) => value !== null));
      }
      case 'exists':
        return this.find(expression.query).length > 0;
      case 'query':
        return this.scalarOf(expression.query);
      case 'every': {
        const rows = this.rowsOf(expression.table);
        return (rows.length > 0 ? rows : [[]]).every((row) => this.valueAt(row, expression.scope, expression.operand));
      }
      case 'fact':
        return this.factOf(expression.name);
      case 'mishap':
        return this.scene.strikes(expression.name);
      case 'serial':
        return expression.table.rows.length + this.generate(wholeTable(expression.table.index));
      case 'answers':
        return world.answers.filter((answer, request) => {
          const { name } = program.operations[program.requests[request]!.operation]!;
          return name === (expression.operation ?? name) && answer >= expression.from && answer <= expression.to;
        }).length;
      case 'published':
        return world.log.filter(({ queue, consumer }) => queue === expression.queue && consumer < 0).length;
    }
  }

  rowsOf(table: Table): readonly Row[] {
    const rows = this.scene.program.slots.of(table.index).map((slot) => this.committed(slot));
    return rows.filter((row) => row !== undefined);
  }

  valueAt(row: Row | undefined, scope: number, expression: Expression): Value {
    this.scopes[scope] = row;
    return this.valueOf(expression);
  }

  protected find(query: Query): readonly Found[] {
    return this.limited(
      query,
      this.matching(query, this.slotsOf(query), (slot) => this.committed(slot)),
    );
  }

  protected slotsOf({ table, key }: Query): readonly number[] {
    const { slots } = this.scene.program;
    return key
      ? [
          slots.at(
            table.index,
            key.map((part) => this.valueOf(part)),
          ),
        ]
      : slots.of(table.index);
  }

  protected matches({ where, scope }: Query, row: Row | undefined): boolean {
    return row !== undefined && (!where || isTrue(this.valueAt(row, scope, where)));
  }

  /** In the query's order. */
  protected matching(query: Query, slots: readonly number[], read: (slot: number) => Row | undefined): Found[] {
    const found: Found[] = [];
    for (const slot of slots) {
      const row = read(slot);
      if (row && this.matches(query, row)) found.push({ slot, row });
    }
    const { order, scope } = query;
    if (!order) return found;
    const rankOf = ({ row }: Found): Value => this.valueAt(row, scope, order.by);
    return found.toSorted((one, other) => compare(rankOf(one), rankOf(other)) * (order.isDescending ? -1 : 1));
  }

  protected limited({ limit, isAggregate }: Query, found: readonly Found[]): readonly Found[] {
    return limit === undefined || isAggregate ? found : found.slice(0, limit);
  }

  /** Those of the first row, or nulls without one. */
  protected outputsOf({ outputs, scope, isAggregate }: Query, found: readonly Found[]): readonly Value[] {
    const outer = this.group;
    this.group = found;
    const values = outputs.map((output) =>
      found[0] || isAggregate ? this.valueAt(found[0]?.row, scope, output) : null,
    );
    this.group = outer;
    return values;
  }

  private scalarOf(query: Query): Value {
    const found = this.find(query);
    if (found.length > 1 && !query.isAggregate)
      throw new NotModeled(`a subquery finds several rows of ${query.table.name} where one value is needed`);
    return this.outputsOf(query, found)[0]!;
  }

  private committed(slot: number): Row | undefined {
    return this.scene.program.slots.row(this.scene.world.rows[slot]);
  }

  private optional(expression: Expression | undefined): Value {
    return expression ? this.valueOf(expression) : null;
  }

  private generate(source: number): number {
    const { world } = this.scene;
    world.generated = withEntry(world.generated, source);
    return world.generated.filter((each) => each === source).length;
  }

  private factOf(fact: Fact): Value {
    const { program, world } = this.scene;
    const attempt = this.actor!;
    switch (fact) {
      case 'uuid':
        return `id-${this.request + 1}-${this.generate(this.request)}`;
      case 'retried':
        return isRetried(world, attempt);
      case 'awaited':
        return isAwaited(program, world, attempt) || attempt.message >= 0;
      case 'overtaken':
        return world.attempts.some((other) => taskOf(other) === taskOf(attempt) && other.next > attempt.next);
      case 'offset':
        return attempt.offset;
      case 'deadlocks':
        return Number(world.hadDeadlock);
    }
  }
}
