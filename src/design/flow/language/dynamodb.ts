/** DynamoDB's calls on one item, as statements. */
import { UserError } from '../../../shared/util/user-error.ts';
import type { Table } from '../engine/program.ts';
import type { Emitter } from './emitter.ts';
import { splitAt } from './outline.ts';

export const ITEM_CALL =
  /^(?:call )?(?:\w+[ .])??(?:(get|put|update|delete)[_-]?item|(put|condition_?check|(?<=(?:dynamo|dynamodb|ddb)[ .])(?:get|update|delete))) (?:from |into |in )?(\w+),? ?(.*)$/i;

const CONDITION = /(?:^|,? )(?:only if|if|(?:with )?condition(?:[_ ]?expression)?)\b ?[:=]?/i;
const CONSISTENT = /,? ?\(?(?:with )?(?:strongly )?consistent(?:[_ ]?read)?(?: ?[=:]? ?(true|false))?\)?/i;
const UPDATE = /,? update_?expression ?[:=]? ?(["'])(.*?)\1/i;
const FAIL = "if rows = 0: fail 'constraint'";

/** Reads `{ id: 1, status: 'held' }`, `(id = 1)` or `where id = 1`. */
function fieldsOf(written: string): readonly (readonly [name: string, value: string])[] {
  let rest: string | undefined = written
    .replace(/^(?:where|key|item)\b(?: ?[:=](?= ?[{(]))? ?(?![ =])/i, '')
    .replace(/,$/, '')
    .replace(/^[{(](.*)[})]$/, '$1')
    .trim();
  const fields: (readonly [string, string])[] = [];
  while (rest) {
    const [field, after] = splitAt(rest, /,| and /i);
    const [, name, value] = /^['"]?(\w+)['"]? ?[:=] ?(.+)$/.exec(field) ?? [];
    if (!name || !value)
      throw new UserError(
        `Can't read "${field}".`,
        "Write it like this: PutItem orders {id: 1, status: 'new'} if attribute_not_exists(id)",
      );
    fields.push([name.toLowerCase(), value]);
    rest = after;
  }
  return fields;
}

export interface ItemCall {
  readonly table: Table;
  readonly isRead: boolean;
  readonly statements: readonly string[];
}

export function readItemCall({ assembly }: Emitter, text: string): ItemCall {
  const [, long, short, name = '', operands = ''] = ITEM_CALL.exec(text)!;
  const verb = (long ?? short)!.toLowerCase();
  const table = assembly.table(name.toLowerCase());
  if (assembly.boxes.get(table.box)!.kind === 'database')
    throw new UserError(
      `${name} is in ${assembly.boxes.label(table.box)}, which takes SQL.`,
      'Write "tables in" and the id of your DynamoDB box, or end the declaration with "in" and that id.',
    );
  const [unconditional, stated] = splitAt(operands.replace(CONSISTENT, '').replace(UPDATE, ' $2'), CONDITION);
  const [before, change = ''] = splitAt(unconditional, /(?:^| )(?=(?:set|add) )/i);
  const [set, where] = splitAt(change.replace(/^add (\w+) /i, 'set $1 = coalesce($1, 0) + '), / where /i);
  // In "where id = 1 and stock > 0", what follows the key is the condition.
  const terms = where?.split(/ and /i) ?? [];
  const condition = [...terms.slice(table.key.length), ...(stated ? [stated] : [])].join(' and ') || undefined;
  const fields = fieldsOf(where === undefined ? before : terms.slice(0, table.key.length).join(', '));
  const keys = fields.filter(([field]) => table.key.includes(table.columns.indexOf(field)));
  if (keys.length === 0 || keys.length < table.key.length || (verb !== 'put' && keys.length < fields.length))
    throw new UserError(
      'This call needs the primary key of one item.',
      `Write it like this: UpdateItem ${name} {id: 1} set stock = stock - 1 if stock > 0`,
    );
  const item = `where ${keys.map(([field, value]) => `${field} = ${/^[a-z_]\w*$/i.test(value) ? ':' : ''}${value}`).join(' and ')}`;
  if (verb === 'get') {
    const consistency = CONSISTENT.exec(operands);
    const isConsistent = consistency && consistency[1]?.toLowerCase() !== 'false';
    return { table, isRead: true, statements: [`select * from ${name} ${item}${isConsistent ? ' consistent' : ''}`] };
  }
  // With an aggregate, the condition is also evaluated for a missing item, whose attributes are all null.
  const test = condition?.replace(/^"(.*)"$/, '$1').replace(/^not exists$/i, `attribute_not_exists(${keys[0]![0]})`);
  const check = test
    ? [`_items, rows = select count(*), coalesce(${test}, false) from ${name} ${item} for update`, FAIL]
    : [];
  const insert = `insert into ${name} (${fields.map(([field]) => field).join(', ')}) values (${fields.map(([, value]) => value).join(', ')})`;
  const remove = `delete from ${name} ${item}`;
  const replaced = table.columns.map((column) => `${column} = excluded.${column}`).join(', ');
  const writes: Readonly<Record<string, readonly string[]>> = {
    put: [`${insert} on conflict do update set ${replaced}`],
    update: [`${insert} on conflict do nothing`, `update ${name} ${set} ${item}`],
    delete: [remove],
  };
  return { table, isRead: false, statements: [...check, ...(writes[verb] ?? [])] };
}
