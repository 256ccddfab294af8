/** Compiles what stands above the operations: tables, their constraints, and their first rows. */
import { UserError } from '../../../shared/util/user-error.ts';
import { KINDS } from '../../run/kinds.ts';
import { can } from '../capabilities.ts';
import { comparable, stored, UNTYPED, type ColumnType } from '../engine/column-types.ts';
import { uniqueKeysOf } from '../engine/constraints.ts';
import { lastSerialOf } from '../engine/evaluate.ts';
import { FUNCTIONS } from '../engine/functions.ts';
import type { Expression, ForeignKey, Table } from '../engine/program.ts';
import type { Row } from '../engine/slots.ts';
import { NotModeled, type Value } from '../engine/values.ts';
import { constant } from './assembly.ts';
import type { Emitter } from './emitter.ts';
import type { Parser } from './expressions.ts';
import { splitAt } from './outline.ts';
import { columnOf } from './queries.ts';
import { parseInsert } from './sql.ts';
import { readType } from './type-names.ts';
import { literalFor } from './typing.ts';

export const DECLARATION = /^(?:(?:create |alter )?table|(?:unique )?index|create|alter sequence|comment on) (?!=)/i;

const FORM = "table booking (id primary key, status default 'held', room, night, unique (room, night))";

/** These are part of a migration, and change nothing that a flow can see. */
const WITHOUT_EFFECT = ['create sequence', 'alter sequence', 'create extension', 'create schema', 'comment on'];

/**
 * Evaluates a constant expression.
 * @param id what a generated ID stands for
 * @throws UserError if it isn't known before a run
 */
export function constantOf(expression: Expression, id?: string): Value {
  if (expression.kind === 'value') return expression.value;
  if (expression.kind === 'serial') return lastSerialOf(expression.table, expression.column) + 1;
  if (expression.kind === 'fact' && id !== undefined) return id;
  try {
    if (expression.kind === 'cast') return stored(expression.type, constantOf(expression.operand, id));
    if (expression.kind === 'apply') {
      const [first = null, second = null, third = null] = expression.operands.map((each) => constantOf(each, id));
      return FUNCTIONS[expression.name](first, second, third);
    }
  } catch (error) {
    if (!(error instanceof NotModeled)) throw error;
  }
  throw new UserError('This value has to be known before any request runs.', 'Write a number or a text.');
}

export function declare(out: Emitter, written: string): void {
  const [text, place] = /^(?:create )?table/i.test(written) ? withoutPlace(written) : [written];
  const parser = out.parser(text, FORM);
  const { tokens } = parser;
  if (tokens.sees(...WITHOUT_EFFECT)) return;
  if (tokens.take('create type')) {
    const name = tokens.lastName();
    tokens.expect('as enum');
    out.assembly.enums.set(
      name,
      tokens.enclosed(() => tokens.list(() => tokens.next().value)),
    );
    return tokens.end();
  }
  tokens.take('create');
  const kind = tokens.expect('table', 'alter table', 'unique index', 'index');
  tokens.take('if not exists', 'if exists');
  if (kind.endsWith('index')) tokens.position = (tokens.find('on') ?? tokens.fail()) + 1;
  tokens.take('only');
  const table = kind === 'table' ? addTable(out, tokens.lastName(), place) : out.assembly.table(tokens.lastName());
  const definition = new Definition(out, parser, table);
  if (kind === 'table') definition.create();
  else if (kind === 'alter table') tokens.list(() => definition.alter());
  else definition.addIndex(kind === 'unique index' ? 'unique' : 'index');
  tokens.end();
  // A row that leaves out its key gets a new one.
  const [column = -1, second] = table.key;
  const key = second === undefined ? table.defaults[column] : undefined;
  if (key?.kind === 'value' && key.value === null)
    table.defaults[column] = { kind: 'serial', table, column, isImplied: true };
}

function withoutPlace(written: string): readonly [text: string, place?: string] {
  const [before, after] = splitAt(written, / (?:in|on) /i);
  if (after === undefined) return [written];
  const [place, columns = ''] = splitAt(after, /(?=\()/);
  return [before + columns, place];
}

function addTable(out: Emitter, name: string, place: string | undefined): Table {
  const { assembly } = out;
  if (assembly.findTable(name))
    throw new UserError(
      `The table ${name} already exists.`,
      `To extend it, write: alter table ${name} add version default 0`,
    );
  return assembly.ensureTable(name, storeFor(out, `the table ${name}`, place ?? assembly.home));
}

/** The id of the box with this name or of this kind, or else of the likeliest store. */
export function storeFor(
  { assembly: { boxes }, service }: Emitter,
  contents: string,
  place: string | undefined,
): string {
  const stores = [...boxes.fitting('update', service), ...boxes.fitting('write', service)];
  const box = place === undefined ? stores[0] : (boxes.named(place) ?? stores.find(({ kind }) => kind === place));
  if (!box && place && Object.hasOwn(KINDS, place))
    throw new UserError(`No ${place.replace(/-(?=\w+$)/, ' ')} can keep ${contents}.`, 'Draw one, and an arrow to it.');
  if (!box || !can(box.kind, 'write') || boxes.primaryOf(box.id))
    throw new UserError(
      `No box${place ? ` called "${place}"` : ''} can keep ${contents}.`,
      'Draw a database, and an arrow to it.',
    );
  return box.id;
}

/** Reads the parts of one table's definition. */
class Definition {
  private readonly out: Emitter;
  private readonly parser: Parser;
  private readonly table: Table;
  /** Of the table, for its columns that name none. */
  private isCaseless: boolean;

  constructor(out: Emitter, parser: Parser, table: Table) {
    this.out = out;
    this.parser = parser;
    this.table = table;
    parser.scopes.push({ table });
    parser.isSql = true;
    parser.box = table.box;
    this.isCaseless = parser.server === 'MySQL';
  }

  create(): void {
    const { tokens } = this.parser;
    const start = tokens.position;
    tokens.expect('(');
    tokens.position = (tokens.find(')') ?? tokens.fail()) + 1;
    while (tokens.peek()) this.readOption();
    tokens.at(start, () => tokens.enclosed(() => tokens.list(() => this.addPart())));
  }

  alter(): void {
    const { parser, table } = this;
    const { tokens } = parser;
    if (tokens.take('owner to')) return void tokens.next();
    if (tokens.expect('add column if not exists', 'add column', 'add', 'alter column', 'alter').startsWith('add'))
      return this.addPart();
    const column = columnOf(table, tokens.name());
    tokens.expect('set', 'add');
    if (!this.readConstraint(column)) tokens.fail();
  }

  addIndex(kind: 'primary key' | 'unique' | 'index', given?: readonly number[]): void {
    const { parser, table } = this;
    const { tokens } = parser;
    if (tokens.take('using')) tokens.expect('btree', 'hash');
    const columns = given ?? this.readColumns(table);
    tokens.take('using btree');
    const where = tokens.take('where') && parser.expression();
    if (where) parser.use('partial index');
    if (kind === 'primary key' && table.key.length === 0 && table.rows.length === 0) table.key = columns;
    else table.indexes.push({ columns, isUnique: kind !== 'index', where });
  }

  /** MySQL's options after the columns. */
  private readOption(): void {
    const { parser, table, out } = this;
    const { tokens } = parser;
    tokens.take(',');
    tokens.take('default');
    const option = tokens.expect(
      'engine',
      'charset',
      'character set',
      'collate',
      'auto_increment',
      'comment',
      'row_format',
    );
    tokens.take('=');
    if (option === 'collate') this.isCaseless = this.readCollation();
    else if (option === 'engine') tokens.expect('innodb');
    else if (tokens.next().value === 'binary') this.isCaseless = false;
    if (option === 'engine' && parser.server !== 'MySQL')
      throw new UserError(
        `InnoDB is MySQL's engine, but ${table.name} is in ${out.assembly.boxes.label(table.box)}.`,
        'Put "MySQL" in the label of that box.',
      );
  }

  /** @returns whether it ignores case */
  private readCollation(): boolean {
    this.parser.use('collate');
    const name = this.parser.tokens.name();
    if (name.endsWith('_as_ci')) this.parser.tokens.fail();
    return name.endsWith('_ci');
  }

  private readColumns(table: Table): readonly number[] {
    const { tokens } = this.parser;
    const column = (): number => {
      if (tokens.peek(1)?.value === '(')
        throw new UserError(
          'An index takes whole columns, and no expressions or prefixes.',
          'Store that value in a column of its own, and index it.',
        );
      const index = columnOf(table, tokens.name());
      tokens.take('asc', 'desc');
      return index;
    };
    return tokens.enclosed(() => tokens.list(column));
  }

  private addPart(): void {
    const { parser, table } = this;
    const { tokens } = parser;
    if (tokens.take('constraint')) tokens.name();
    if (tokens.take('check')) return this.addCheck();
    if (tokens.take('foreign key')) {
      if (!tokens.sees('(')) tokens.name();
      const columns = this.readColumns(table);
      tokens.expect('references');
      return this.addForeignKey(columns);
    }
    // A column can be called "key" too.
    const isIndex =
      tokens.sees('key', 'index') &&
      [1, 2].some(
        (ahead) =>
          tokens.peek(ahead)?.value === '(' &&
          tokens.peek(ahead + 1)?.kind === 'name' &&
          table.columns.includes(tokens.peek(ahead + 1)!.value),
      );
    const index =
      tokens.take('primary key', 'unique key', 'unique index', 'unique') ?? (isIndex && tokens.next().value);
    if (!index) return this.addColumn();
    if (!tokens.sees('(', 'using')) tokens.name();
    this.addIndex(index === 'primary key' ? index : index.startsWith('unique') ? 'unique' : 'index');
  }

  private addColumn(): void {
    const { parser, table, out } = this;
    const { tokens } = parser;
    const name = tokens.name();
    if (table.columns.includes(name))
      throw new UserError(`${table.name} already has the column ${name}.`, 'Choose another name.');
    const column = table.columns.push(name) - 1;
    table.defaults.push(constant(null));
    table.types.push(this.collated(UNTYPED, this.isCaseless));
    while (tokens.peek() && !tokens.sees(',', ')')) {
      if (tokens.sees('serial', 'bigserial', 'smallserial')) table.defaults[column] = { kind: 'serial', table, column };
      const type = readType(tokens, parser.server, out.assembly.enums);
      // Only a SQL database enforces types.
      if (type && parser.server) table.types[column] = type.isCaseless ? this.collated(type, this.isCaseless) : type;
      if (type?.above === -1) parser.use('unsigned');
      if (!type && !this.readConstraint(column)) tokens.fail();
    }
    table.rows = table.rows.map((row) => [
      ...row,
      literalFor(table.types[column]!, constantOf(table.defaults[column]!)),
    ]);
  }

  private collated(type: ColumnType, isCaseless: boolean): ColumnType {
    return isCaseless === (type.isCaseless ?? false) ? type : { ...type, isCaseless };
  }

  /** @returns false if none comes next */
  private readConstraint(column: number): boolean {
    const { parser, table, out } = this;
    const { tokens } = parser;
    const index = tokens.take('primary key', 'unique key', 'unique');
    if (index) this.addIndex(index === 'primary key' ? index : 'unique', [column]);
    else if (
      tokens.take(
        'auto_increment',
        'autoincrement',
        'generated always as identity',
        'generated by default as identity',
        'default nextval',
      )
    ) {
      table.defaults[column] = { kind: 'serial', table, column };
      if (tokens.take('(')) tokens.position = (tokens.find(')') ?? tokens.fail()) + 1;
    } else if (tokens.take('default')) table.defaults[column] = parser.sum();
    else if (tokens.take('check')) this.addCheck();
    else if (tokens.take('not null')) table.notNull.push(...(parser.server ? [column] : []));
    else if (tokens.take('references')) {
      if (parser.server === 'MySQL')
        throw new UserError(
          'Before version 9, MySQL ignores "references" on a column.',
          `Write: foreign key (${table.columns[column]}) references …`,
        );
      this.addForeignKey([column]);
    } else if (tokens.take('collate')) table.types[column] = this.collated(table.types[column]!, this.readCollation());
    else if (tokens.take('on update')) out.assembly.touched.push({ table, assignment: [column, parser.sum()] });
    else if (tokens.take('constraint', 'comment', 'character set', 'after')) tokens.next();
    else return tokens.take('null') !== undefined;
    return true;
  }

  private addCheck(): void {
    this.requireSql('check constraints');
    this.table.checks.push(
      this.parser.tokens.sees('(')
        ? this.parser.tokens.enclosed(() => this.parser.expression())
        : this.parser.expression(),
    );
  }

  private addForeignKey(columns: readonly number[]): void {
    const { parser, table: child, out } = this;
    const { tokens } = parser;
    this.requireSql('foreign keys');
    const parent = out.assembly.table(tokens.lastName());
    const referenced = tokens.sees('(') ? this.readColumns(parent) : parent.key;
    const isKey = uniqueKeysOf(parent).some(
      (key) => key.columns.length === columns.length && key.columns.every((each) => referenced.includes(each)),
    );
    if (!isKey || parent.box !== child.box)
      throw new UserError(
        'A foreign key refers to a primary key or a unique column in the same database.',
        `Declare one in ${parent.name}, above this line.`,
      );
    let onDelete: ForeignKey['onDelete'] = 'restrict';
    for (let event; (event = tokens.take('on delete', 'on update'));) {
      const action = tokens.expect('restrict', 'no action', 'cascade', 'set null');
      if (event === 'on delete' && action !== 'no action') onDelete = action;
    }
    const isDeferred =
      tokens.take('deferrable initially deferred', 'deferrable initially immediate', 'deferrable', 'not deferrable') ===
      'deferrable initially deferred';
    const foreignKey = { child, columns, parent, referenced, onDelete, isDeferred };
    for (const table of new Set([child, parent])) table.foreignKeys.push(foreignKey);
    if (onDelete === 'cascade') child.hasDeletes = true;
    // InnoDB creates an index for it, unless one fits.
    const isIndexed = [child.key, ...child.indexes.map((each) => each.columns)].some((each) =>
      columns.every((column, at) => each[at] === column),
    );
    if (parser.server === 'MySQL' && !isIndexed) child.indexes.push({ columns, isUnique: false });
  }

  private requireSql(feature: string): void {
    const { boxes } = this.out.assembly;
    const isValidated = feature === 'check constraints' && boxes.get(this.table.box)?.kind === 'document-store';
    if (!this.parser.server && !isValidated && this.out.authoredAt !== undefined)
      throw new UserError(
        `${boxes.label(this.table.box)} has no ${feature}.`,
        'Make it a condition of each write, as in "if units > 0".',
      );
  }
}

/** Adds the rows of an insert to the start of every run. @returns their table */
export function addFirstRows(out: Emitter, text: string): Table {
  const parser = out.parser(text, "insert into booking values (1, 'held'), (2, 'paid')");
  parser.tokens.expect('insert');
  const inserts = parseInsert(parser, out);
  parser.tokens.end();
  const { table } = inserts[0]!.query;
  for (const { values } of inserts) {
    const id = `id-0-${table.index}-${table.rows.length}`;
    const row = values.map((value, column) => literalFor(table.types[column]!, constantOf(value, id)));
    const valueOf = (each: Row, column: number): Value => comparable(table.types[column]!, each[column]!);
    const isTaken = ({ index, columns }: ReturnType<typeof uniqueKeysOf>[number]): boolean =>
      !table.indexes[index]?.where &&
      table.rows.some((other) =>
        columns.every((column) => row[column] !== null && valueOf(other, column) === valueOf(row, column)),
      );
    if (uniqueKeysOf(table).some(isTaken))
      throw new UserError(`${table.name} already has a row with this key.`, 'Give each row a key of its own.');
    table.rows.push(row);
  }
  return table;
}
