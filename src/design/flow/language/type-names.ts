/** Reads the type of a column or a cast, as PostgreSQL and MySQL spell it. */
import type { ColumnType } from '../engine/column-types.ts';
import type { DatabaseServer } from './constructs.ts';
import type { Tokens } from './tokens.ts';

const BITS: Readonly<Record<string, number>> = {
  tinyint: 8,
  smallint: 16,
  int2: 16,
  smallserial: 16,
  mediumint: 24,
  int: 32,
  integer: 32,
  int4: 32,
  serial: 32,
  bigint: 64,
  int8: 64,
  bigserial: 64,
};

const KINDS: readonly (readonly [ColumnType['kind'], ...names: string[]])[] = [
  ['integer', ...Object.keys(BITS)],
  ['decimal', 'numeric', 'decimal', 'number'],
  ['float', 'double precision', 'double', 'float', 'float4', 'float8', 'real'],
  ['boolean', 'boolean', 'bool'],
  [
    'text',
    'character varying',
    'varchar',
    'character',
    'char',
    'text',
    'tinytext',
    'mediumtext',
    'longtext',
    'string',
    'varbinary',
  ],
  ['time', 'timestamptz', 'timestamp', 'datetime', 'date', 'time'],
  [
    'opaque',
    'uuid',
    'jsonb',
    'json',
    'bytea',
    'blob',
    'longblob',
    'mediumblob',
    'binary',
    'inet',
    'money',
    'interval',
    'enum',
  ],
];

/** These have several spellings of one value, or arithmetic of their own, and aren't compared with real servers. */
const UNCOMPARED = /^(?:money|interval|jsonb?|inet|binary|\w*blob)$/;

const DATE_LENGTH = '2026-01-31'.length;

/**
 * The type that comes next, if one does.
 * @param enums the labels of each type that the flow has created
 */
export function readType(
  tokens: Tokens,
  server: DatabaseServer | undefined,
  enums: ReadonlyMap<string, readonly string[]>,
): ColumnType | undefined {
  const type = readElementType(tokens, server === 'MySQL', enums);
  return type && tokens.take('[ ]') ? { kind: 'opaque', uncompared: 'array' } : type;
}

function readElementType(
  tokens: Tokens,
  isMySql: boolean,
  enums: ReadonlyMap<string, readonly string[]>,
): ColumnType | undefined {
  const created = enums.get(tokens.peek()?.value.toLowerCase().split('.').at(-1) ?? '');
  if (created) return (tokens.next(), { kind: 'opaque', labels: created });
  const [kind, ...names] = KINDS.find(([, ...each]) => tokens.sees(...each)) ?? [];
  if (!kind || tokens.sees('character set')) return undefined;
  const name = tokens.expect(...names);
  if (name === 'enum')
    return { kind, labels: tokens.enclosed(() => tokens.list(() => tokens.next().value)), isCaseless: isMySql };
  const [size, scale = 0] = tokens.sees('(') ? tokens.enclosed(() => tokens.list(() => tokens.integer())) : [];
  tokens.take('with time zone', 'without time zone');
  const isUnsigned = tokens.take('unsigned') !== undefined;
  if (UNCOMPARED.test(name)) return { kind: 'opaque', uncompared: name };
  const bounded = (below: number): ColumnType => ({ kind, below, above: isUnsigned ? -1 : -below });
  switch (kind) {
    case 'integer': {
      const count = Number(1n << BigInt(BITS[name]!));
      return isUnsigned ? { ...bounded(count), scale: 0 } : { kind, above: -count / 2 - 1, below: count / 2, scale: 0 };
    }
    case 'decimal': {
      // Without a size, MySQL keeps no digits after the point.
      const digits = size ?? (isMySql ? 10 : undefined);
      return digits === undefined ? { kind } : { ...bounded(Number(`1e${digits - scale}`)), scale };
    }
    case 'boolean':
      return isMySql ? { kind: 'integer', above: -129, below: 128, scale: 0 } : { kind };
    case 'text': {
      const isFixed = name === 'char' || name === 'character';
      const length = size ?? (isFixed ? 1 : undefined);
      return {
        kind,
        isCaseless: isMySql && name !== 'varbinary',
        isPadded: isFixed && !isMySql,
        ...(length !== undefined && { length }),
      };
    }
    case 'time':
      return name === 'date' ? { kind, length: DATE_LENGTH } : { kind, scale: size ?? (isMySql ? 0 : 6) };
    case 'float': {
      // The size of a "float" is the bits of its significand, unless it has a scale too.
      const isShort = size === undefined || scale > 0 ? isMySql : size <= 24;
      return { kind, isSingle: name === 'float4' || (name === 'real' && !isMySql) || (name === 'float' && isShort) };
    }
    default:
      return name === 'uuid' ? { kind, isUuid: true } : { kind };
  }
}
