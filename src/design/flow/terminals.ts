/** A counterexample as SQL for two terminals, so that anyone can reproduce it on their own database. */
import type { ColumnType } from './engine/column-types.ts';
import type { FlowEvent, StepEvent } from './engine/events.ts';
import { parseTime, UNKNOWN_TIME } from './engine/times.ts';
import type { FlowValue } from './engine/values.ts';
import type { Expression, Instruction, FlowProgram, Query, SortKey, SqlStatement, Table } from './engine/program.ts';
import type { Runnable } from './runnable.ts';
import { isMySql, levelOf } from './stores.ts';

function literalOf(value: FlowValue): string {
  const time = parseTime(value);
  if (time) return `${time.isInstant ? 'now() + ' : ''}interval '${Math.round(time.seconds)}' second`;
  if (value === UNKNOWN_TIME) return 'now()';
  return typeof value === 'string' ? `'${value.replaceAll("'", "''")}'` : String(value);
}

export const WITHOUT_TERMINALS =
  'Only a failure of two or more requests on one SQL database can be typed into terminals, and only if it needs no replica and no pause inside a statement.';

/** A run as commands to type into SQL terminals; undefined unless it is plain SQL on one database. */
export function writeTerminalScript(events: readonly FlowEvent[], { program, boxes }: Runnable): string | undefined {
  const tables = program.tables.filter(({ name }) => !name.startsWith('_'));
  const box = boxes.get(tables[0]?.box);
  const needsReplica = events.some(({ kind, fault }) => kind === 'lag' || fault === 'failover');
  const splitsStatement = events.some(
    (event) => event.kind === 'step' && (event.interruption === 'under way' || event.variant === 'same instant'),
  );
  if (box?.kind !== 'database' || tables.some((table) => table.box !== box.id) || needsReplica || splitsStatement)
    return undefined;
  const printer = new Printer(program, isMySql(box));
  const terminals: number[] = [];
  const waiting = new Set<number>();
  const open = new Set<number>();
  const lines = events.flatMap((event) => {
    if (event.kind === 'time passes') return `-- wait for more than ${event.seconds} seconds`;
    if (!('actor' in event)) return [];
    const { id, operation } = event.actor;
    const typed = (sql: string, remark = ''): string => {
      if (!terminals.includes(id)) terminals.push(id);
      return `/* terminal ${terminals.indexOf(id) + 1} */ ${sql};${remark}`;
    };
    if (event.kind !== 'step')
      return ['crash', 'nack', 'answer', 'start over'].includes(event.kind) && open.delete(id) ? typed('rollback') : [];
    if (event.step.box !== box.id) return event.step.box ? `-- ${event.step.text}` : [];
    const wasWaiting = waiting.delete(id);
    if (event.interruption === 'waits') waiting.add(id);
    if (wasWaiting) return [];
    const { instructions } = program.operations[operation]!;
    const instruction = instructions[instructions.indexOf(event.step) + 1]!;
    if (instruction.kind === 'commit' || instruction.kind === 'rollback') open.delete(id);
    if (instruction.kind !== 'begin')
      return typed(printer.print(instruction, event), event.interruption ? ` -- ${event.interruption}` : '');
    open.add(id);
    const level = (['read committed', 'repeatable read', 'serializable'] as const).find(
      (each) => levelOf(box, each) === instruction.level,
    );
    return typed(isMySql(box) ? `set transaction isolation level ${level}; begin` : `begin isolation level ${level}`);
  });
  if (terminals.length < 2) return undefined;
  const results = tables.map(({ name }) => `select * from ${printer.name(name)};`);
  return [...tables.flatMap((table) => printer.create(table)), '', ...lines, '', ...results].join('\n');
}

const CASTS = { integer: 'integer', text: 'text' };
const INFIX = /^(?:\W+|and|or)$/;
const RESERVED =
  /^(?:order|user|key|group|from|to|limit|end|left|read|lock|usage|index|check|default|desc|rank|condition)$/;

/** Prints statements with the values that their variables had. */
class Printer {
  private readonly program: FlowProgram;
  private readonly isMySql: boolean;
  private readonly scopes: { readonly table: Table; readonly isExcluded?: boolean }[] = [];
  /** A value that was written to each column, which tells its type. */
  private readonly samples = new Map<string, string>();
  private event: StepEvent | undefined = undefined;
  private qualifies = false;

  constructor(program: FlowProgram, forMySql: boolean) {
    this.program = program;
    this.isMySql = forMySql;
  }

  name(name: string): string {
    if (!RESERVED.test(name)) return name;
    return this.isMySql ? `\`${name}\`` : `"${name}"`;
  }

  print(instruction: Instruction, event: StepEvent): string {
    this.event = event;
    if ('query' in instruction) return this.statement(instruction);
    return instruction.kind === 'commit' || instruction.kind === 'rollback' ? instruction.kind : event.step.text;
  }

  create(table: Table): readonly string[] {
    const { columns, key, indexes, notNull, checks, foreignKeys, rows } = table;
    const name = this.name(table.name);
    this.scopes.splice(0, Infinity, { table });
    const names = (positions: readonly number[], of = table): string =>
      positions.map((index) => this.name(of.columns[index]!)).join(', ');
    const parts = [
      ...columns.map(
        (column, index) =>
          `${this.name(column)} ${this.typeOf(table, index)}${notNull.includes(index) ? ' not null' : ''}`,
      ),
      ...(key.length > 0 ? [`primary key (${names(key)})`] : []),
      ...checks.map((check) => `check (${this.value(check)})`),
      ...foreignKeys
        .filter(({ child }) => child === table)
        .map(
          (each) =>
            `foreign key (${names(each.columns)}) references ${this.name(each.parent.name)} (${names(each.referenced, each.parent)}) on delete ${each.onDelete}`,
        ),
    ];
    return [
      `create table ${name} (${parts.join(', ')});`,
      ...indexes.map(
        (each, number) =>
          `create ${each.isUnique ? 'unique ' : ''}index ${table.name}_${number + 1} on ${name} (${names(each.columns)})${this.where(each.where)};`,
      ),
      ...rows.map((row) => `insert into ${name} values (${row.map(literalOf).join(', ')});`),
    ];
  }

  private typeOf({ name, rows, types }: Table, column: number): string {
    const declared = this.nameOfType(types[column]!);
    if (declared) return declared;
    const first = rows.map((row) => row[column]!).find((value) => value !== null);
    const sample = first === undefined ? (this.samples.get(`${name} ${column}`) ?? "''") : literalOf(first);
    if (sample.includes('now()')) return 'timestamp(6)';
    return sample.includes("'") ? 'varchar(100)' : /^(?:true|false)$/.test(sample) ? 'boolean' : 'integer';
  }

  /**
   * Names a column's SQL type. Returns undefined where the values tell the type better, as a client's name in a column
   * of IDs does.
   */
  private nameOfType({ kind, above, below, scale, length, isCaseless }: ColumnType): string | undefined {
    if (kind === 'decimal')
      return scale === undefined ? 'numeric' : `numeric(${String(below).length - 1 + scale}, ${scale})`;
    if (kind === 'text') return `varchar(${length ?? 100})${this.isMySql && !isCaseless ? ' collate utf8mb4_bin' : ''}`;
    return kind === 'integer' && above === -1 ? 'integer unsigned' : undefined;
  }

  private statement(statement: SqlStatement): string {
    const { table, where } = statement.query;
    const name = this.name(table.name);
    const written = (column: number, value: Expression): string => {
      const sql = this.value(value);
      if (sql !== 'null' && value.kind !== 'column') this.samples.set(`${table.name} ${column}`, sql);
      return sql;
    };
    const changes = (set: (SqlStatement & { kind: 'update' })['set']): string =>
      set.map(([column, value]) => `${this.name(table.columns[column]!)} = ${written(column, value)}`).join(', ');
    this.scopes.splice(0, Infinity, { table });
    if (statement.kind === 'update') return `update ${name} set ${changes(statement.set)}${this.where(where)}`;
    if (statement.kind !== 'insert')
      return statement.kind === 'select' ? this.select(statement.query) : `delete from ${name}${this.where(where)}`;
    const values = statement.values.map((value, column) => written(column, value)).join(', ');
    const rows = `into ${name} ${where ? `select ${values}${this.where(where)}` : `values (${values})`}`;
    const { onConflict } = statement;
    if (!onConflict) return `insert ${rows}`;
    if (onConflict.set.length === 0)
      return this.isMySql ? `insert ignore ${rows}` : `insert ${rows} on conflict do nothing`;
    this.scopes.splice(0, Infinity, { table }, { table, isExcluded: true });
    const target = (onConflict.columns ?? table.key).map((column) => this.name(table.columns[column]!)).join(', ');
    this.qualifies = true;
    const update = changes(onConflict.set) + this.where(onConflict.where);
    this.qualifies = false;
    return `insert ${rows} ${this.isMySql ? 'as excluded on duplicate key update' : `on conflict (${target}) do update set`} ${update}`;
  }

  private select({ table, scope, outputs, where, order, limit, lock, ifLocked }: Query): string {
    this.scopes[scope] = { table };
    const columns = [...new Set(outputs.map((output) => this.value(output)))].filter(
      (each, index) => index === 0 || each !== 'true',
    );
    const clauses = [
      `select ${columns.join(', ')} from ${this.name(table.name)}${this.where(where)}`,
      order && `order by ${order.map((key) => this.sortKey(key)).join(', ')}`,
      limit !== undefined && `limit ${limit}`,
      lock && `for ${lock}`,
      ifLocked && (ifLocked === 'skip' ? 'skip locked' : 'nowait'),
    ];
    return clauses.filter(Boolean).join(' ');
  }

  private sortKey({ by, isDescending, isNullFirst }: SortKey): string {
    const isUsual = isNullFirst === (isDescending !== this.isMySql);
    return this.value(by) + (isDescending ? ' desc' : '') + (isUsual ? '' : ` nulls ${isNullFirst ? 'first' : 'last'}`);
  }

  private where(condition: Expression | undefined): string {
    return condition ? ` where ${this.value(condition)}` : '';
  }

  private value(expression: Expression): string {
    switch (expression.kind) {
      case 'value':
        return literalOf(expression.value);
      case 'variable':
        return literalOf(this.event!.variables[expression.index]!);
      case 'argument':
        return literalOf(this.program.requests[this.event!.actor.request]!.arguments.get(expression.name) ?? null);
      case 'column': {
        const { table, isExcluded } = this.scopes[expression.scope]!;
        const owner = this.qualifies ? `${isExcluded ? 'excluded' : this.name(table.name)}.` : '';
        return owner + this.name(table.columns[expression.index]!);
      }
      case 'aggregate':
        return `${expression.name === 'count distinct' ? 'count(distinct ' : `${expression.name}(`}${this.value(expression.operand)})`;
      case 'query':
      case 'exists':
        return `${expression.kind === 'exists' ? 'exists ' : ''}(${this.select(expression.query)})`;
      case 'in':
        return `${this.value(expression.operand)} in (${this.select(expression.query)})`;
      case 'cast': {
        if (expression.isImplied) return this.value(expression.operand);
        const type = this.isMySql
          ? undefined
          : { ...CASTS, decimal: this.nameOfType(expression.type) }[expression.type.kind as 'decimal'];
        return type ? `cast(${this.value(expression.operand)} as ${type})` : `(${this.value(expression.operand)})`;
      }
      case 'clock':
        return 'now()';
      case 'apply':
        return this.application(expression);
      default: {
        // A generated ID only has to be new.
        const id = 100 + this.samples.set(`id ${this.samples.size}`, '').size;
        return literalOf(expression.kind === 'serial' ? id : `id-${id}`);
      }
    }
  }

  private application({ name, operands }: Expression & { kind: 'apply' }): string {
    const isBare = (each: Expression): boolean =>
      each.kind === 'cast' && each.isImplied
        ? isBare(each.operand)
        : each.kind !== 'apply' || name === 'not' || (name === 'and' && each.name !== 'or');
    const parts = operands.map((each) => (isBare(each) ? this.value(each) : `(${this.value(each)})`));
    if (name === 'if') return `case when ${parts[0]} then ${parts[1]} else ${parts[2]} end`;
    if (name === 'is')
      return parts.join(parts[1] === 'null' ? ' is ' : this.isMySql ? ' <=> ' : ' is not distinct from ');
    if (name === 'strict concat' && !this.isMySql) return parts.join(' || ');
    if (name === 'div' && this.isMySql) return parts.join(' div ');
    const written = name === 'div' ? '/' : name.split(' ').at(-1)!;
    return INFIX.test(written) ? parts.join(` ${written} `) : `${written}(${parts.join(', ')})`;
  }
}
