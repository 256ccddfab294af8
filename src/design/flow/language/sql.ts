/** Compiles select, insert, update and delete. */
import { UserError } from '../../../shared/util/user-error.ts';
import { expressionsOf, within } from '../engine/liveness.ts';
import type { Assignment, Conflict, Expression, Query, Statement, Table } from '../engine/program.ts';
import { traitsOf } from '../capabilities.ts';
import { isMySql, readsStale, writesStale } from '../stores.ts';
import { apply, constant } from './assembly.ts';
import { ROW_COUNT, type Emitter } from './emitter.ts';
import { columnOf, type Parser, type Selection } from './expressions.ts';
import { splitAt, unquoted } from './outline.ts';

const FORMS = {
  select: 'select status from booking where id = 1 for update',
  insert: "insert into booking (id, status) values (1, 'held') on conflict do nothing",
  update: "update booking set status = 'paid' where id = 1 and status = 'held'",
  delete: 'delete from booking where id = 1',
} as const;

const REPLICA =
  /,? (?:on|via|in|from|at) (?:the |a )?(?:read )?replica\b(?!\.)| \((?:on |read )?replica\)|\breplica\./i;
const CONSISTENT = /,? (?:with )?(?:strongly )?consistent(?:ly| ?_?read)?(?: ?[=:] ?true)?$/i;

/**
 * Parses a line of SQL, and emits its steps.
 * @param targets the variables on the left of an equals sign
 */
export function compileSql(out: Emitter, written: string, targets: readonly string[] = []): void {
  const [text] = splitAt(written.replace(REPLICA, ''), CONSISTENT);
  const parser = out.parser(text);
  const kind = parser.tokens.expect('select', 'insert', 'update', 'delete');
  parser.tokens.form = FORMS[kind];
  parser.isSql = true;
  const statements = kind === 'select' ? [] : parseWrites(parser, out, kind);
  const selection = statements[0] ? parseReturning(parser, statements[0].query) : parser.select();
  const { table } = selection.query;
  const place = parser.tokens.take('in', 'on', 'via') && out.assembly.boxes.named(parser.tokens.name());
  parser.tokens.end();
  const isOnReplica =
    REPLICA.test(unquoted(written)) || (place && out.assembly.boxes.primaryOf(place.id)?.id === table.box);
  if (place && !isOnReplica && place.id !== table.box)
    throw new UserError(
      `${table.name} is in ${out.assembly.boxes.label(table.box)}.`,
      `To move it, end its declaration with "in ${place.id}".`,
    );
  if (isOnReplica && (kind !== 'select' || selection.query.lock))
    throw new UserError('A replica takes only plain reads.', 'Send this statement to the primary.');
  if (statements.length > 1)
    throw new UserError(
      'In an operation, an insert has one row.',
      'Write one insert for each row, inside a transaction.',
    );

  out.step(table.box);
  const statement: Statement = { ...(statements[0] ?? { kind: 'select' }), ...bind(out, selection, targets) };
  out.emit(statement);
  if (selection.names.length === 0) out.assign(targets[0], ROW_COUNT);
  noteResult(out, statement, selection.names);
  const onPrimary = CONSISTENT.test(written) ? 'consistent' : 'default';
  allowMishaps(out, statement, isOnReplica ? 'replica' : onPrimary);
}

function parseWrites(parser: Parser, out: Emitter, kind: 'insert' | 'update' | 'delete'): readonly Statement[] {
  return kind === 'insert' ? parseInsert(parser, out) : [parseChange(parser, kind)];
}

function parseChange(parser: Parser, kind: 'update' | 'delete'): Statement {
  if (kind === 'delete') parser.tokens.take('from');
  const table = parser.enter();
  const set = kind === 'update' && parser.tokens.expect('set') ? parseAssignments(parser, table) : [];
  const query: Query = { ...parser.query([]), lock: 'exclusive' };
  return kind === 'update' ? { kind, query, set, into: [] } : { kind, query, into: [] };
}

function parseAssignments(parser: Parser, table: Table): readonly Assignment[] {
  return parser.tokens.list(() => {
    const index = columnOf(table, parser.tokens.name());
    const sign = parser.tokens.expect('=', '+=', '-=');
    const value = parser.expression();
    const isSameColumn = value.kind === 'column' && value.scope === 0 && value.index === index;
    if (isSameColumn && sign === '=' && parser.scopes.length === 1)
      throw new UserError(
        `This sets the column ${table.columns[index]} to itself.`,
        `Write :${table.columns[index]} for the value that the operation has.`,
      );
    if (sign === '=') return [index, value];
    const operator = sign === '+=' ? '+' : '-';
    return [index, apply(operator, { kind: 'column', scope: 0, index }, value)];
  });
}

/** Parses what follows "insert" into one statement for each row. */
export function parseInsert(parser: Parser, { assembly }: Emitter): readonly (Statement & { kind: 'insert' })[] {
  const { tokens } = parser;
  const ignores = tokens.take('ignore', 'or ignore');
  tokens.take('into');
  const table = assembly.table(tokens.name());
  const columns = tokens.sees('(')
    ? tokens.enclosed(() => tokens.list(() => columnOf(table, tokens.name())))
    : undefined;
  const { rows, where } = parseRows(parser);
  parser.scopes.push({ table }, { table, alias: 'excluded' });
  const onConflict = ignores || tokens.take('if not exists') ? { set: [] } : parseConflict(parser, table);
  parser.scopes.pop();
  const query: Query = { table, scope: 0, where, key: undefined, usesIndex: false, outputs: [], isAggregate: false };
  return rows.map((row) => {
    if (columns ? row.length !== columns.length : row.length > table.columns.length)
      throw new UserError(
        `The insert has ${row.length} values for ${(columns ?? table.columns).length} columns.`,
        'Give each column one value.',
      );
    const values = table.defaults.map(
      (otherwise, column) => row[columns ? columns.indexOf(column) : column] ?? otherwise,
    );
    return { kind: 'insert', query, values, onConflict, into: [] };
  });
}

function parseRows(parser: Parser): {
  readonly rows: readonly (readonly Expression[])[];
  readonly where: Expression | undefined;
} {
  const { tokens } = parser;
  const row = (): Expression[] => tokens.list(() => parser.expression());
  const isSelect = tokens.expect('values', 'select') === 'select';
  if (isSelect && tokens.find('from') !== undefined) {
    const { query } = parser.select();
    const values = query.outputs.map((output): Expression => ({
      kind: 'query',
      query: { ...query, outputs: [output] },
    }));
    return { rows: [values], where: query.isAggregate ? undefined : { kind: 'exists', query } };
  }
  return {
    rows: isSelect ? [row()] : tokens.list(() => tokens.enclosed(row)),
    where: tokens.take('where') && parser.expression(),
  };
}

function parseConflict(parser: Parser, table: Table): Conflict | undefined {
  const { tokens } = parser;
  if (tokens.take('on duplicate key update')) return { set: parseAssignments(parser, table) };
  if (!tokens.take('on conflict')) return undefined;
  const columns = tokens.sees('(')
    ? tokens.enclosed(() => tokens.list(() => columnOf(table, tokens.name())))
    : undefined;
  const isTarget = (key: readonly number[]): boolean =>
    key.length === columns!.length && key.every((each) => columns!.includes(each));
  if (columns && ![table.key, ...table.uniques.map((each) => each.columns)].some(isTarget)) {
    const names = columns.map((column) => table.columns[column]).join(', ');
    throw new UserError(
      `${table.name} has no unique constraint on (${names}).`,
      `Add one: alter table ${table.name} add unique (${names})`,
    );
  }
  if (tokens.expect('do nothing', 'do update set') === 'do nothing') return { columns, set: [] };
  return { columns, set: parseAssignments(parser, table), where: tokens.take('where') && parser.expression() };
}

function parseReturning(parser: Parser, query: Query): Selection {
  if (!parser.tokens.take('returning')) return { query, names: [], into: undefined };
  const { outputs, names, into } = parser.outputs();
  return { query: { ...query, outputs }, names, into };
}

/** An output is known by its own name and as "table.name", or else by the names that the statement gives it. */
function bind(
  out: Emitter,
  { query, names, into }: Selection,
  assigned: readonly string[],
): Pick<Statement, 'query' | 'into'> {
  const targets = into ?? assigned;
  if (targets.length > 1 && targets.length !== names.length)
    throw new UserError(
      `The statement returns ${names.length} values for ${targets.length} variables.`,
      'Give each variable one value.',
    );
  const owner = targets[0] ?? query.table.name;
  const isRow = targets.length !== names.length;
  const bindings = query.outputs.map((output, position): [string, Expression] => [
    isRow ? `${owner}.${names[position]}` : targets[position]!,
    output,
  ]);
  if (targets.length === 0)
    bindings.push(...query.outputs.map((output, position): [string, Expression] => [names[position]!, output]));
  if (names.length === 1 && !isRow && !out.isExpanding) bindings.push([`${owner}.${names[0]}`, query.outputs[0]!]);
  if (isRow && names.length > 0 && (targets.length > 0 || !names.includes(owner)))
    bindings.push([owner, constant(true)]);
  return {
    query: { ...query, outputs: bindings.map(([, output]) => output) },
    into: bindings.map(([name]) => out.define(name)),
  };
}

function noteResult(out: Emitter, { into, query }: Statement, names: readonly string[]): void {
  if (out.isExpanding) return;
  out.note(ROW_COUNT, out.expression("if(rows = 1, ' row', ' rows')"));
  const values = names.flatMap((_, position): (string | Expression)[] => [
    ', ',
    { kind: 'variable', index: into[position]! },
  ]);
  if (names.length > 0)
    out.when(query.isAggregate ? constant(true) : out.expression('rows = 1'), () => out.note(...values.slice(1)));
}

/** Whether an update only tests for equality, and computes nothing from the stored row. */
function isCompareAndSet({ query, set }: Statement & { kind: 'update' }): boolean {
  const compares = within(query.where).every(
    (each) => each.kind !== 'apply' || each.name === '=' || each.name === 'and',
  );
  return compares && set.every(([, value]) => within(value).every(({ kind }) => kind !== 'column'));
}

function allowMishaps(out: Emitter, statement: Statement, consistency: 'default' | 'consistent' | 'replica'): void {
  const { table, key, lock, isAggregate } = statement.query;
  const { boxes, notModeled } = out.assembly;
  const box = boxes.get(table.box);
  if (!box) return;
  const subqueries = expressionsOf(statement)
    .flatMap(within)
    .flatMap((each) => ('query' in each ? each.query : []));
  if (subqueries.some((each) => each.table.box !== table.box))
    throw new UserError("A statement can't span two boxes.", 'Select the value on a line of its own first.');
  const isPlainRead = statement.kind === 'select' && !lock && out.atomicIn === undefined;
  if (consistency === 'replica' || writesStale(box) || (isPlainRead && consistency === 'default' && readsStale(box))) {
    for (const each of [statement.query, ...subqueries]) each.table.isReadStale = true;
    for (const step of out.moveStarts()) step.staleIn = box.id;
  }
  if (out.isExpanding) return;
  if (box.kind === 'object-store' && statement.kind === 'update' && !isCompareAndSet(statement))
    throw new UserError(
      `${boxes.label(box.id)} can only replace an object, or do so if it's unchanged.`,
      'Select it first, and update it "where version = :version".',
    );
  if (box.kind !== 'database') {
    const locksRows = lock && statement.kind === 'select';
    const mayChangeSeveralRows = lock && !key && table.rows.length > 1;
    if (locksRows || subqueries.length > 0 || table.uniques.length > 0 || mayChangeSeveralRows)
      notModeled.add(
        `the flow uses row locks, subqueries, unique columns or changes of several rows in ${boxes.label(box.id)}`,
      );
    return;
  }
  if (lock && isAggregate && !isMySql(box))
    throw new UserError(
      'PostgreSQL doesn\'t allow "for update" with an aggregate.',
      'Select the rows themselves for update, and use "rows" for their number.',
    );
  if (isMySql(box)) out.allow('queued');
  if (lock && !key) out.allow('first row', 'last row');
  if (subqueries.length > 0 && !isPlainRead && !traitsOf(box).isAlwaysSerializable) out.allow('slow');
}
