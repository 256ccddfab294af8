/** Compiles what stands above the operations: tables, their constraints, and their first rows. */
import { UserError } from '../../../shared/util/user-error.ts';
import { FUNCTIONS, type Value } from '../engine/functions.ts';
import type { Expression, Table } from '../engine/program.ts';
import { KINDS } from '../../run/kinds.ts';
import { can } from '../capabilities.ts';
import { isMySql } from '../stores.ts';
import { apply, constant } from './assembly.ts';
import type { Emitter } from './emitter.ts';
import { columnOf, type Parser } from './expressions.ts';
import { splitAt } from './outline.ts';
import { parseInsert } from './sql.ts';

export const DECLARATION = /^(?:(?:create |alter )?table|(?:create )?(?:unique )?index) (?!=)/i;

const FORM = "table booking (id primary key, status default 'held', room, night, unique (room, night))";
const TYPE =
  /^(?:(?:big|small|tiny)?int\w*|text|string|(?:var)?char|bool\w*|uuid|numeric|number|decimal|float|real|money|date\w*|time\w*|jsonb?|unsigned|null)$/;

/**
 * Evaluates a constant expression.
 * @throws UserError if it isn't known before a run
 */
export function constantOf(expression: Expression): Value {
  if (expression.kind === 'value') return expression.value;
  if (expression.kind === 'serial') return expression.table.rows.length + 1;
  if (expression.kind !== 'apply')
    throw new UserError('This value has to be known before any request runs.', 'Write a number or a text.');
  const [first = null, second = null, third = null] = expression.operands.map(constantOf);
  return FUNCTIONS[expression.name](first, second, third);
}

export function declare(out: Emitter, written: string): void {
  const [text, place] = /^(?:create )?table/i.test(written) ? withoutPlace(written) : [written];
  const parser = out.parser(text, FORM);
  const { tokens } = parser;
  tokens.take('create');
  const kind = tokens.expect('table', 'alter table', 'unique index', 'index');
  tokens.take('if not exists');
  if (kind.endsWith('index')) tokens.position = (tokens.find('on') ?? tokens.fail()) + 1;
  const table = kind === 'table' ? addTable(out, tokens.name(), place) : out.assembly.table(tokens.name());
  parser.scopes.push({ table });
  parser.isSql = true;
  if (kind === 'table') tokens.enclosed(() => tokens.list(() => addPart(parser, table, out)));
  else if (kind === 'alter table') tokens.list(() => tokens.expect('add column', 'add') && addPart(parser, table, out));
  else addIndex(parser, table, kind === 'unique index' ? 'unique' : 'index');
  if (tokens.take('engine = innodb') && !isMySql(out.assembly.boxes.get(table.box)!))
    throw new UserError(
      `InnoDB is MySQL's engine, but ${table.name} is in ${out.assembly.boxes.label(table.box)}.`,
      'Put "MySQL" in the label of that box.',
    );
  tokens.end();
  const key = table.key.length === 1 ? table.defaults[table.key[0]!] : undefined;
  if (key?.kind === 'value' && key.value === null) table.defaults[table.key[0]!] = { kind: 'serial', table };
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

function addPart(parser: Parser, table: Table, { assembly }: Emitter): void {
  const { tokens } = parser;
  if (tokens.take('constraint')) tokens.name();
  if (tokens.take('check')) return void table.checks.push(parser.expression());
  const index = tokens.take('primary key', 'unique key', 'unique', 'index');
  if (index) return addIndex(parser, table, index);
  const name = tokens.name();
  if (table.columns.includes(name))
    throw new UserError(`${table.name} already has the column ${name}.`, 'Choose another name.');
  const column = table.columns.push(name) - 1;
  table.defaults.push(constant(null));
  while (tokens.peek() && !tokens.sees(',', ')')) {
    const constraint = tokens.take('primary key', 'unique');
    if (constraint) addIndex(parser, table, constraint, [column]);
    else if (tokens.take('default')) table.defaults[column] = parser.sum();
    else if (tokens.take('check')) table.checks.push(parser.expression());
    else if (tokens.take('not null'))
      table.checks.push(apply('not', apply('is', { kind: 'column', scope: 0, index: column }, constant(null))));
    else if (tokens.take('serial', 'bigserial', 'auto_increment', 'autoincrement'))
      table.defaults[column] = { kind: 'serial', table };
    else {
      if (tokens.take('references')) assembly.notModeled.add('a table has a foreign key');
      else if (!TYPE.test(tokens.peek()!.value)) tokens.fail();
      tokens.next();
      if (tokens.sees('(')) tokens.enclosed(() => tokens.list(() => tokens.next()));
    }
  }
  table.rows = table.rows.map((row) => [...row, constantOf(table.defaults[column]!)]);
}

function addIndex(parser: Parser, table: Table, kind: string, given?: readonly number[]): void {
  const { tokens } = parser;
  const columns = given ?? tokens.enclosed(() => tokens.list(() => columnOf(table, tokens.name())));
  const where = tokens.take('where') && parser.expression();
  table.indexed.push(columns[0]!);
  if (kind === 'primary key' && table.key.length === 0 && table.rows.length === 0) table.key = columns;
  else if (kind !== 'index') table.uniques.push({ columns, where });
}

/** Adds the rows of an insert to the start of every run. @returns their table */
export function addFirstRows(out: Emitter, text: string): Table {
  const parser = out.parser(text, "insert into booking values (1, 'held'), (2, 'paid')");
  parser.tokens.expect('insert');
  const inserts = parseInsert(parser, out);
  parser.tokens.end();
  const { table } = inserts[0]!.query;
  for (const { values } of inserts) {
    const row = values.map(constantOf);
    if (table.key.length > 0 && table.rows.some((other) => table.key.every((column) => other[column] === row[column])))
      throw new UserError(`${table.name} already has a row with this primary key.`, 'Give each row a key of its own.');
    table.rows.push(row);
  }
  return table;
}
