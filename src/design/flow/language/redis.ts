/** Redis commands, as statements on a table of keys. A set is an array in its key's value, and a sorted set a table. */
import { UserError } from '../../../shared/util/user-error.ts';
import type { Table } from '../engine/program.ts';
import { isInMemory } from '../stores.ts';
import type { Emitter } from './emitter.ts';
import { splitAt } from './outline.ts';

const COMMANDS =
  'get|getdel|set|setnx|setex|del|delete(?! from| \\w+ where)|unlink|invalidate|exists|incr|decr|incrby|decrby|p?expire|sadd|srem|sismember|scard|zincrby|zscore|watch';

export const REDIS_COMMAND = new RegExp(
  `^(?:call )?(?:(\\w+)(?:[ .]|: ))??(${COMMANDS})(?: (?![=(])(.+)|\\((.+)\\))$`,
  'i',
);

/** A longer TTL outlasts any request and its retries. */
const MAX_LEASE_SECONDS = 3_599;

const TTL = /,? (?:with )?(ex|px|ttl)(?:[ =]+(\d+) ?(ms|s|m|h|d)?(?:ec|in|our|ay)?\w*?)?(?=,| |$)/i;
const SECONDS: Readonly<Record<string, number>> = { px: 0.001, ms: 0.001, m: 60, h: 3_600, d: 86_400 };

const secondsOf = (amount: string, unit: string): number => Number(amount) * (SECONDS[unit.toLowerCase()] ?? 1);

/**
 * The table that holds the keys of the Redis box that a command goes to.
 * @param name the word before the command, which may name its box
 */
export function keysOf({ assembly, service }: Pick<Emitter, 'assembly' | 'service'>, name = ''): Table {
  const { boxes } = assembly;
  const box = [boxes.named(name), ...boxes.fitting('lock', service)].find((each) => each && isInMemory(each));
  if (!box)
    throw new UserError('This is a Redis command, and the drawing has no Redis.', 'Draw one, and an arrow to it.');
  return assembly.ensureTable(`_keys${boxes.all.indexOf(box)}`, box.id, ['_key', '_value', '_ttl'], [0]);
}

/** The expression for a key such as lock:seat:{seat_id}. Its parts are text, unless they are marked or name an ID. */
export function keyOf(written: string, isKnown: (name: string) => boolean): string {
  if (/\+|\|\|/.test(written)) return written;
  if (/key$/i.test(written) && isKnown(written.toLowerCase())) return written;
  const parts = written
    .replace(/^f?['"]|['"]$/g, '')
    .split(/(\$?\{:?[\w.]+\}|<[\w.]+>|(?:\$|(?<!\w|\}):)[a-z_][\w.]*|\b\w+[._](?:id|key)\b)/i);
  const values = parts.map((part, position) => {
    const name = part.replace(/[^\w.]/g, '');
    const isCaptured = position % 2 === 1;
    const isMarked = name !== part;
    const isVariable = isCaptured && (isMarked || isKnown(name.toLowerCase()));
    return isVariable ? `:${name}` : `'${part}'`;
  });
  return `concat('', ${values.join(', ')})`;
}

export interface RedisCommand {
  readonly table: Table;
  readonly name: string;
  readonly key: string;
  readonly value: string;
  readonly statements: readonly string[];
  /** The variable for the reply, if the flow names none. */
  readonly variable: string | undefined;
}

/** Parses a Redis command. Its statements leave the reply in `_reply`. */
export function readRedisCommand(out: Emitter, text: string): RedisCommand {
  const [, place, command = '', spaced, enclosed] = REDIS_COMMAND.exec(text)!;
  const name = command.toLowerCase();
  const [operands, box] = splitAt(spaced ?? enclosed!, / (?:in|from|on) (?=\w+$)/i);
  const table = keysOf(out, box ?? place);
  const [written, after = ''] = splitAt(operands, /, ?| = |(?<![+|]) (?![+|])/);
  if (name.startsWith('z')) return readSortedSetCommand(out, name, sortedSetOf(out, written, table.box), after);
  if (isSortedSet(out.assembly.findTable(tableNameOf(written)), table.box))
    throw new UserError(`In Redis, the table ${written} is a sorted set.`, 'Use ZINCRBY, ZSCORE, or another key.');
  const beginsWithTtl = name === 'setex' || name.endsWith('expire');
  const impliedUnit = name === 'pexpire' ? 'px' : 'ex';
  const rest = beginsWithTtl ? ` ${impliedUnit} ${after}` : ` ${after}`;
  const [, unit, amount = '1', suffix] = TTL.exec(rest) ?? [];
  const CONDITION = /,? (nx|xx|if not exists)(?:=true)?\b/i;
  const condition = name === 'setnx' ? 'nx' : CONDITION.exec(rest)?.[1]?.toLowerCase();
  const value = rest
    .replace(TTL, '')
    .replace(CONDITION, '')
    .replace(/^[ ,]+/, '');
  const key = keyOf(written, (each) => out.lookUp(each) !== undefined);

  const isLease = unit !== undefined && secondsOf(amount, suffix ?? unit) <= MAX_LEASE_SECONDS;
  const lease = isLease ? out.assembly.leases.push({ table: table.name, key: written }) : 0;
  const ttl = unit ? `concat('${lease} ', :_request)` : 'null';
  const statements = statementsFor({ name, table: table.name, key, value, ttl, condition, written });
  return {
    table,
    name,
    key,
    value,
    statements,
    variable: name === 'get' && /^\w+$/.test(written) ? written.toLowerCase() : undefined,
  };
}

const tableNameOf = (key: string): string => key.replace(/['"]/g, '').toLowerCase();

const isSortedSet = (table: Table | undefined, box: string): table is Table =>
  table?.box === box && table.columns.length === 2 && table.key.length === 1 && table.key[0] === 0;

/** The table of members and scores that a key names. */
function sortedSetOf({ assembly }: Emitter, key: string, box: string): Table {
  const table = assembly.findTable(tableNameOf(key));
  if (isSortedSet(table, box)) return table;
  const known = assembly.tables.find((each) => isSortedSet(each, box));
  const declaration = `declare one: table ranks (member primary key, points) in ${box}`;
  throw new UserError(
    `${assembly.boxes.label(box)} has no sorted set "${key}".`,
    known ? `Use "${known.name}", or ${declaration}` : `Move the tables with "tables in ${box}", or ${declaration}`,
  );
}

function readSortedSetCommand(out: Emitter, name: string, table: Table, operands: string): RedisCommand {
  const isRead = name === 'zscore';
  const [value, member] = isRead ? ['', operands] : splitAt(operands, /, ?| /);
  if (!member || splitAt(member, / /)[1] !== undefined)
    throw new UserError(
      `Can't read the operands of ${name.toUpperCase()}.`,
      `Write "zincrby ${table.name} 1 :user" or "zscore ${table.name} :user".`,
    );
  const key = /^\d+$/.test(member) ? member : keyOf(member, (each) => out.lookUp(each) !== undefined);
  const [members, score] = table.columns;
  const increment = `on conflict do update set ${score} = ${score} + _operand returning ${score}`;
  const statements = isRead
    ? [`_reply = select ${score} from ${table.name} where ${members} = ${key}`]
    : [`_operand = ${value}`, `_reply = insert into ${table.name} values (${key}, _operand) ${increment}`];
  return { table, name, key, value, statements, variable: undefined };
}

type Parts = Readonly<Record<'name' | 'table' | 'key' | 'value' | 'ttl' | 'written', string>> & {
  readonly condition: string | undefined;
};

function statementsFor({ name, table, key, value, ttl, condition, written }: Parts): readonly string[] {
  const row = `${table} where _key = ${key}`;
  const upsert = (first: string, changes: string): string =>
    `insert into ${table} values (${key}, ${first}, ${ttl}) on conflict do ${changes}`;
  const operand = `_operand = ${value || 1}`;
  // The usual script for releasing a lock.
  const [, expected] = /^(?:(?:only )?if|ifeq) (?:(?:value|owner|it) )?(?:==? |is |equals )?(.+)$/i.exec(value) ?? [];
  if (expected && name.startsWith('del'))
    return [`_operand = ${expected}`, `_reply = delete from ${row} and _value = _operand`];
  const takesValue = /^(?:set|incr|decr|sadd|srem|sismember)/.test(name);
  if (value !== '' && !takesValue)
    throw new UserError(
      `Can't read "${value}".`,
      `Write "${name} ${written}". To check and change a key in one step, indent both under "atomic:".`,
    );
  switch (name) {
    case 'get':
      return [`_reply = select _value from ${row}`];
    case 'watch':
      return [`_watched_key = ${key}`, `_watched = select _value from ${row}`, "_reply = 'OK'"];
    case 'getdel':
      return [`_reply = delete from ${row} returning _value`];
    case 'exists':
      return [`_reply = select count(*) from ${row}`];
    case 'set':
    case 'setex':
    case 'setnx':
      if (condition === 'xx')
        return [operand, `_reply = update ${table} set _value = _operand, _ttl = ${ttl} where _key = ${key}`];
      return [
        operand,
        `_reply = ${upsert('_operand', condition ? 'nothing' : `update set _value = _operand, _ttl = ${ttl}`)}`,
        ...(name === 'setnx' ? [] : ["_reply = if(rows, 'OK', null)"]),
      ];
    case 'incr':
    case 'incrby':
    case 'decr':
    case 'decrby': {
      const step = `${name.startsWith('incr') ? '+' : '-'} _operand`;
      return [operand, `_reply = ${upsert(`0 ${step}`, `update set _value = _value ${step}`)} returning _value`];
    }
    case 'expire':
    case 'pexpire':
      return [`_reply = update ${table} set _ttl = ${ttl} where _key = ${key}`];
    case 'sadd':
      return [
        operand,
        `_reply = ${upsert('_operand', 'update set _value = array_cat(_value, _operand) where not contains(_value, _operand)')}`,
      ];
    case 'srem':
      return [
        operand,
        `_reply = update ${table} set _value = array_remove(_value, concat('', _operand)) where _key = ${key} and contains(_value, _operand)`,
      ];
    case 'sismember':
      return [operand, `_reply = select count(*) from ${row} and contains(_value, _operand)`];
    case 'scard':
      return [`_reply = select cardinality(max(_value)) from ${row}`];
    default:
      return [`_reply = delete from ${row}`];
  }
}
