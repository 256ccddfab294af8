/** Seeded pairs of small transactions, and the outcomes that the model allows for them. */
import assert from 'node:assert/strict';
import { search } from '../../../../src/design/flow/engine/check.ts';
import { Evaluator } from '../../../../src/design/flow/engine/evaluate.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { withSteps } from '../../../../src/design/drawing/reading/flow-blocks.ts';
import { runnablesIn } from '../../../../src/design/flow/examine.ts';

export const TABLE = 'create table t (id int primary key, v int)';
export const ROWS = 'insert into t values (1, 10), (3, 30)';

/** Each statement has one result: the value that it selects, or the number of rows that it matches. */
export function pairOf(server, seed) {
  const random = Random.fromSeed(seed);
  const level = random.pick(['read committed', 'repeatable read', 'serializable']);
  const keys = random.pick([[1], [2], [1, 3], [1, 2], [2, 4], [1, 2, 3]]);
  const statement = (value) => {
    const id = random.pick(keys);
    const row = `into t values (${id}, ${value})`;
    return random.pick([
      `select v from t where id = ${id}`,
      `select v from t where id = ${id} for update`,
      `select v from t where id = ${id} for share`,
      'select sum(v) from t',
      'select count(*) from t where v > 15',
      `update t set v = v + ${value} where id = ${id}`,
      `update t set v = ${value} where id = ${id} and v = ${10 * id}`,
      `update t set v = v + ${value} where v ${random.pick(['<', '>'])} 20`,
      `insert ${row}`,
      server === 'MySQL' ? `insert ignore ${row}` : `insert ${row} on conflict do nothing`,
      `delete from t where id = ${id}`,
      'delete from t where v > 20',
    ]);
  };
  return {
    level,
    transactions: [
      [11, 12],
      [14, 18],
    ].map((values) => values.map(statement)),
  };
}

/** @param results for each transaction, its results up to the commit or the first error */
export const outcomeOf = (results, rows) =>
  [...results.map((each) => each.map(String).join(' ')), rows.map((row) => row.join('=')).join(' ')].join(' | ');

/** A snapshot can have two rows with one key, and the real result is also that of the first. */
const firstRowOf = (sql) => sql.replace(/^select v .*\d$/, '$& limit 1');

export function modelOutcomes(server, { level, transactions }) {
  const operations = transactions.map(
    (statements, number) => `t${number}:
  seen = ''
  try:
    begin ${level}
${statements.map((sql) => `    result = ${firstRowOf(sql)}\n    seen = concat(seen, coalesce(result, 'null'), ' ')`).join('\n')}
    commit
    seen = concat(seen, 'committed')
  catch:
    rollback
    seen = concat(seen, 'error')
  insert into results values (${number}, :seen)`,
  );
  const steps = [TABLE, ROWS, 'table results (id primary key, seen)', ...operations, 'finally: true', 'faults: race'];
  const [runnable] = runnablesIn(
    withSteps(`flowchart LR\n  u[Users] --> api[API] --> db[(${server})]\n`, steps.join('\n')),
  );
  assert.ok(runnable, steps.join('\n'));
  const outcomes = new Set<string>();
  for (const { scene } of search(runnable.program, 0)) {
    const [rows, results] = runnable.program.tables.map((table) => new Evaluator(scene).rowsOf(table));
    if (results.length === 2)
      outcomes.add(
        outcomeOf(
          results.map(([, seen]) => [seen]),
          rows,
        ),
      );
  }
  return outcomes;
}
