/** SQL as a driver takes it: in quotation marks, with the values of its placeholders after it. */
import { itemsOf } from '../arguments.ts';

const CALL =
  /^(?!log|console)\w+\.\w+\( ?(?:ctx, )?f?("""|["'`]) ?((?:select .+ from |insert |update \S+ set |delete from |with \S+ as |(?:begin|commit|rollback)\b(?![:-])).*?);? ?\1 ?(?:,(.*?))?\)(?:\.fetchone\(\))?$/i;

/** Rewrites `db.query('select … $1', [id])` as `select … $1 using id`. Undefined if the text is no such call. */
export function sqlInCall(text: string): string | undefined {
  const [, , sql, rest = ''] = CALL.exec(text) ?? [];
  const values = itemsOf(`(${rest})`);
  if (sql === undefined || !values) return undefined;
  const listed = (values.length === 1 && itemsOf(values[0]!)) || values;
  return listed.length > 0 ? `${sql} using ${listed.join(', ')}` : sql;
}

/** Rewrites `tx = db.begin()` and `conn.commit()` as SQL. A deferred rollback is what every `return` does anyway. */
export const withoutTransactionCall = (text: string): string =>
  text
    .replace(/^(?:\w+ = )?(?:db|conn|connection|tx|txn)\.(begin|commit|rollback)\(\)$/i, '$1')
    .replace(/^defer \w+\.rollback\(\)$/i, 'pass');

/** Where drivers put the number of rows in their result. */
export const COUNT_FIELDS = ['rowcount', 'affectedrows', 'length', 'rows.length'];
