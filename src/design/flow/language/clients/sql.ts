/** SQL as a driver takes it: in quotation marks, followed by its bind parameters. */
import { itemsOf } from '../arguments.ts';
import { ROW_COUNT, type Emitter } from '../emitter.ts';
import { mentions, type Sentence } from '../outline.ts';

const CALL =
  /^(?:db|pg|pool|client|conn(?:ection)?|cur(?:sor)?|session|txn?|trx|jdbc\w*|primary|replica)\.(?!prepare)\w+\( ?(?:ctx, )?f?("""|["'`]) ?((?:select |insert |update \S+ set |delete from |with \S+ as |(?:begin|commit|rollback)\b(?![:-])).*?);? ?\1 ?(?:,(.*?))?\)(?:\.fetchone\(\))?$/i;

/** Rewrites `db.query('select … $1', [id])` as `select … $1 using id`. Undefined if the text is no such call. */
export function sqlInCall(text: string): string | undefined {
  const [, , sql, rest = ''] = CALL.exec(text) ?? [];
  const values = itemsOf(`(${rest})`);
  if (sql === undefined || !values) return undefined;
  const listed = (values.length === 1 && itemsOf(values[0]!)) || values;
  const statement = /^replica/i.test(text) ? `${sql} on replica` : sql;
  return listed.length > 0 ? `${statement} using ${listed.join(', ')}` : statement;
}

/** Rewrites `tx = db.begin()` and `conn.commit()` as SQL. A deferred rollback is what every `return` does anyway. */
export const withoutTransactionCall = (text: string): string =>
  text
    .replace(/^(?:\w+ = )?(?:db|conn|connection|tx|txn)\.(begin|commit|rollback)\(\)$/i, '$1')
    .replace(/^defer \w+\.rollback\(\)$/i, 'pass');

/**
 * Joins a cursor's `execute` with the `fetchone` after it.
 * @param rest the sentences after it, from which it takes that one
 */
export function takeFetch(sentence: Sentence, rest: Sentence[]): readonly Sentence[] | undefined {
  const [, names, index] = /^\(?([\w, ]+?)\)? = \w+\.fetchone\(\)(\[\d\])?$/.exec(rest[0]?.text ?? '') ?? [];
  if (names === undefined || sqlInCall(sentence.text) === undefined) return undefined;
  const fetch = rest.shift()!;
  const query = { ...sentence, text: `${index ? 'fetched' : names.replace(/,$/, '')} = ${sentence.text}` };
  return index ? [query, { ...fetch, text: `${names} = fetched${index}` }] : [query];
}

/** Gives a driver's result its number of rows. If the operation reads its fields, it's a row even with one column. */
export function completeResult(out: Emitter, name: string, operation: readonly Sentence[]): void {
  const { into } = out.instructions.findLast((each) => 'query' in each)!;
  out.tuples.set(
    name,
    into.map((index) => out.assembly.variables[index]!).filter((each) => each !== name),
  );
  for (const field of ['rowcount', 'affectedrows', 'length', 'rows.length']) out.assign(`${name}.${field}`, ROW_COUNT);
  if (mentions(operation, new RegExp(`\\b${name}\\??[.[]`, 'i'))) out.assign(name, out.expression('rows > 0 or null'));
}
