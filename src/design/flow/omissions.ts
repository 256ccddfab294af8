/** The search takes most of a statement as one step. This finds the statements for which that can matter. */
import { expressionsOf, within } from './engine/liveness.ts';
import type { Expression, Instruction, Program, Statement } from './engine/program.ts';
import { NotModeled } from './engine/values.ts';
import type { Remark } from './language/assembly.ts';

interface Placed {
  readonly statement: Statement;
  readonly operation: number;
  readonly line: number | undefined;
  readonly isInTransaction: boolean;
}

/** Those that a SQL server runs while others run too. */
function racingStatements({ operations, faults }: Program): readonly Placed[] {
  if (!faults.includes('race')) return [];
  return operations.flatMap(({ instructions }, operation) =>
    instructions.flatMap((statement, position) => {
      if (!('query' in statement) || !statement.isPlanned) return [];
      const before = instructions.slice(0, position);
      const last = (kind: Instruction['kind']): number => before.findLastIndex((each) => each.kind === kind);
      const line = before.findLast((each) => each.kind === 'step')?.line;
      return { statement, operation, line, isInTransaction: last('begin') > last('commit') };
    }),
  );
}

/** What a pass says about itself. */
export const tellOmissions = (program: Program): readonly string[] =>
  racingStatements(program).length > 0 ? ['Left out: most of what can interleave inside a single statement.'] : [];

/** Whether a statement takes a column for a position, as "id > :last" and "max(id)" do. */
function readsAsCursor(statement: Statement, { table, column }: Expression & { kind: 'serial' }): boolean {
  const parts = [statement, ...expressionsOf(statement).flatMap(within)];
  return parts.some((part) => {
    if (!('query' in part) || part.query.table !== table) return false;
    const { scope, where, outputs } = part.query;
    const isColumn = (each: Expression): boolean =>
      each.kind === 'column' && each.scope === scope && each.index === column;
    return [where, ...outputs]
      .flatMap(within)
      .some((each) =>
        each.kind === 'aggregate'
          ? each.name === 'max' && isColumn(each.operand)
          : each.kind === 'apply' && /^[<>]=?$/.test(each.name) && each.operands.some(isColumn),
      );
  });
}

/** An insert outside a transaction takes its ID and commits in one step, so the search never sees a later ID first. */
export function relianceOnIdOrder(program: Program): NotModeled | undefined {
  const all = racingStatements(program);
  const inserts = all.filter(({ statement }) => statement.kind === 'insert');
  for (const { statement, line, isInTransaction } of inserts) {
    const serial = statement.kind === 'insert' && statement.values.find((value) => value.kind === 'serial');
    if (!serial || isInTransaction || !all.some((each) => readsAsCursor(each.statement, serial))) continue;
    const writers = program.requests.filter(({ operation }) =>
      inserts.some((each) => each.operation === operation && each.statement.query.table === serial.table),
    );
    if (writers.length < 2) continue;
    const reason = `single inserts into ${serial.table.name} can commit out of the order of their IDs`;
    return Object.assign(new NotModeled(reason, 'To search those runs, put the insert between "begin" and "commit".'), {
      line,
    });
  }
  return undefined;
}

/** Whether one goes through an index to its rows, and the other changes that index of a row that it has by its key. */
function locksInReverse({ query }: Statement, other: Statement): boolean {
  const { table, scope, where, lock, key } = query;
  if (!lock || key || other.query.table !== table || !other.query.key) return false;
  const isSearched = (column: number | undefined): boolean =>
    within(where).some((each) => each.kind === 'column' && each.scope === scope && each.index === column);
  const isChanged = (column: number): boolean =>
    other.kind === 'delete' || (other.kind === 'update' && other.set.some(([changed]) => changed === column));
  return table.indexes.some(({ columns }) => isSearched(columns[0]) && columns.some(isChanged));
}

/** Notes on the locks that InnoDB takes inside a statement, and the search doesn't. */
export function omittedLocksIn(program: Program): readonly Remark[] {
  const all = racingStatements(program).filter(
    ({ statement }) => program.stores.get(statement.query.table.box)!.isInnoDb,
  );
  return all.flatMap(({ statement, line, isInTransaction }) => {
    const isUpsert = statement.kind === 'insert' && Boolean(statement.onConflict?.set.length);
    if (isUpsert && isInTransaction && statement.query.table.indexes.some(({ isUnique }) => isUnique))
      return {
        line,
        message:
          "After a duplicate in a unique index, MySQL can also block other inserts until the commit. The checker leaves that lock out, so a server's runs can differ.",
      };
    if (!all.some((other) => locksInReverse(statement, other.statement))) return [];
    return {
      line,
      message:
        'MySQL locks the index here before the row, so this can deadlock with a write by primary key. The checker finds only some of those deadlocks. Retry after one.',
    };
  });
}
