/**
 * The SQL and the Redis commands that a flow may use. This table is a grammar: the comparison with real servers
 * expands its samples, in which `{part}` stands for any sample of that part. The manual lists it, and the parser goes by
 * it: on another server than those listed, a construct can't lead to "safe".
 *
 * The samples use the tables t (id, v, s) and c (id, t_id, w, z), whose id is generated. One that begins with "x =" is compared by its value, and
 * any other by its count of rows.
 */

export const SERVERS = ['PostgreSQL', 'MySQL', 'Redis'] as const;

export type DatabaseServer = (typeof SERVERS)[number];

export const PARTS = [
  'statement',
  'lock',
  'order',
  'test',
  'value',
  'string',
  'number type',
  'text type',
  'other type',
  'generated ID',
  'key',
  'index',
  'foreign key',
  'command',
] as const;

export interface FlowConstruct {
  readonly part: (typeof PARTS)[number];
  readonly samples: readonly string[];
  readonly servers: readonly DatabaseServer[];
  /** What to write on the other SQL server. */
  readonly instead?: string;
  /** The literals that `{w}` stands for, if the construct is a type. */
  readonly values?: readonly string[];
}

const sql = (part: FlowConstruct['part'], ...samples: string[]): FlowConstruct => ({
  part,
  samples,
  servers: ['PostgreSQL', 'MySQL'],
});

const only = (server: DatabaseServer, construct: FlowConstruct, instead: string): FlowConstruct => ({
  ...construct,
  servers: [server],
  instead,
});

const type = (values: readonly string[], ...samples: string[]): FlowConstruct => ({
  ...sql('other type', ...samples),
  values,
});

const WORDS = ["'a'", "'A'", "'á'", "'b'"];
const TIMES = ["'2026-01-31'", "'2026-01-31 00:00:00'", "'2026-01-31 09:30:00'", "'2026-01-31T09:30:00.0'"];
const UUID = 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11';

const redis = (...samples: string[]): FlowConstruct => ({ part: 'command', samples, servers: ['Redis'] });

export const CONSTRUCTS = {
  select: sql(
    'statement',
    'x = select v from t where id = {id}',
    'select id, v from t where {test}',
    'x = select {value} from t where id = {id}',
    'x = select {string} from t where id = {id}',
  ),
  'locking select': sql(
    'statement',
    'x = select v from t where id = {id} {lock}',
    'select id, v, s from t where {test} {lock}',
    'select id from t where {test} {lock}',
  ),
  aggregates: sql(
    'statement',
    'x = select count(*) from t where {test}',
    'x = select sum(v) from t',
    'x = select max(v) from t where {test}',
    'x = select min(v) from t',
    'x = select count(distinct s) from t',
    'x = select count(t_id) from c',
  ),
  'locking aggregate': only(
    'MySQL',
    sql(
      'statement',
      'x = select max(id) from t for update',
      'x = select min(v) from t for update',
      'x = select sum(v) from t where {test} for update',
    ),
    'Select the rows themselves for update, and use "rows" for their number.',
  ),
  'select exists': sql('statement', 'x = select exists (select 1 from t where {test})'),
  limit: sql(
    'statement',
    'x = select id from t where {test} {order} limit 1',
    'x = select id from t where {test} {order} limit 1 {lock}',
    'select id from t {order} limit 2 {lock}',
    'x = select id from t where {test} limit 1 {lock}',
  ),
  'fetch first': only(
    'PostgreSQL',
    sql('statement', 'x = select id from t {order} fetch first 1 rows only'),
    'Write "limit".',
  ),
  'limit after a lock': only(
    'PostgreSQL',
    sql('statement', 'x = select id from t {order} {lock} limit 1'),
    'Put "limit" before "for".',
  ),
  insert: sql(
    'statement',
    'insert into t values ({id}, {n}, {text})',
    'insert into t (id, s) values ({id}, {text})',
    'insert into c (id, t_id) values ({child}, {id})',
  ),
  'generated IDs': sql(
    'statement',
    'insert into c (t_id, w) values ({id}, {w})',
    'insert into c (id, t_id, w) values (default, {id}, null)',
    'x = select max(id) from c',
  ),
  'zero or null for an ID': only(
    'MySQL',
    sql(
      'statement',
      'insert into c (id, t_id, w) values (0, {id}, {w})',
      'insert into c (id, t_id, w) values (null, {id}, {w})',
    ),
    'Write "default".',
  ),
  'values of other types': sql(
    'statement',
    'update c set w = {w} where id = {child}',
    'x = select count(*) from c where w = {w}',
    'delete from c where w = {w}',
  ),
  'insert … select': sql(
    'statement',
    'insert into c (id, t_id) select {child}, id from t where id = {id}',
    'insert into t (id, v) select {id}, {n} where not exists (select 1 from t where {test})',
  ),
  'on conflict': only(
    'PostgreSQL',
    sql(
      'statement',
      'insert into t values ({id}, {n}, {text}) on conflict do nothing',
      'insert into c (t_id, w) values ({id}, {w}) on conflict do nothing',
      'insert into t as old values ({id}, {n}, {text}) on conflict on constraint t_pkey do update set v = old.v + 1',
      'insert into t values ({id}, {n}, {text}) on conflict (id) do update set v = t.v + excluded.v where t.v < 30',
    ),
    'Write "insert ignore" or "on duplicate key update".',
  ),
  'insert ignore': only(
    'MySQL',
    sql(
      'statement',
      'insert ignore into c (t_id, w) values (1, {w})',
      'insert ignore into t values ({id}, {n}, {text})',
    ),
    'Write "on conflict do nothing".',
  ),
  'on duplicate key update': only(
    'MySQL',
    sql(
      'statement',
      'insert into t values ({id}, {n}, {text}) on duplicate key update v = v + values(v)',
      'insert into c (t_id, w) values (1, {w}) on duplicate key update t_id = 3',
      'insert into t values ({id}, {n}, {text}) as new on duplicate key update v = new.v',
    ),
    'Write "on conflict (id) do update set …".',
  ),
  update: sql(
    'statement',
    'update t set v = {value} where id = {id}',
    'update t set v = v + {n} where {test}',
    'update t set s = {string} where id = {id} and {test}',
    'update t set v = {n}, s = {text} where {test}',
    'update c set t_id = {id} where id = {child}',
  ),
  delete: sql(
    'statement',
    'delete from t where id = {id}',
    'delete from t where {test}',
    'delete from c where t_id = {id}',
  ),
  'limit in a write': only(
    'MySQL',
    sql('statement', 'update t set v = v + 1 where {test} {order} limit 1', 'delete from t {order} limit 1'),
    'Write "where id = (select id from … limit 1 for update)".',
  ),
  returning: only(
    'PostgreSQL',
    sql(
      'statement',
      'x = update t set v = {value} where id = {id} returning v',
      'x = delete from t where id = {id} returning s',
    ),
    'Select the row after the write, in the same transaction.',
  ),
  subqueries: sql(
    'statement',
    'delete from t where id not in (select t_id from c)',
    'update t set v = {n} where id in (select t_id from c)',
    'x = select count(*) from t where exists (select 1 from c where c.t_id = t.id)',
    'update t set v = (select count(*) from c) where id = {id}',
  ),
  'subquery on the changed table': only(
    'PostgreSQL',
    sql(
      'statement',
      'update t set v = {n} where id = (select id from t where {test} {order} limit 1 {lock})',
      'update t set v = {n} where id = {id} and (select sum(v) from t) > 35',
    ),
    'Select the value for update first, in the same transaction.',
  ),
  'limit in a subquery': only(
    'PostgreSQL',
    sql('statement', 'delete from c where t_id in (select id from t {order} limit 1)'),
    'Select the row for update first, in the same transaction.',
  ),
  with: only(
    'PostgreSQL',
    sql(
      'statement',
      'x = with next as (select id from t where {test} {order} limit 1 {lock}) update t set v = {n} from next where t.id = next.id returning t.id',
      'with old as (select id from t {order} limit 2 {lock}) delete from t where id in (select id from old)',
    ),
    'Select the row for update first, in the same transaction.',
  ),
  'aggregate over with': only(
    'PostgreSQL',
    sql(
      'statement',
      'x = with held as (select id, v from t where {test} order by id {lock}) select sum(v) from held',
      'with held as (select id from t order by id {lock}) delete from t where id = {id} and (select count(*) from held where id <> {id}) > 1',
    ),
    'Select the rows for update first, in the same transaction.',
  ),
  'quoted and qualified names': only(
    'PostgreSQL',
    sql('statement', 'update public."t" set "v" = "t"."v" + 1 where "t"."id" = {id}'),
    'Put names in backticks.',
  ),
  backticks: only(
    'MySQL',
    sql('statement', 'update `t` set `t`.`v` = `v` + 1 where `t`.`id` = {id} and s <> "c"'),
    'Put names in double quotes.',
  ),

  'for update': sql('lock', 'for update', 'for update of t'),
  'for share': sql('lock', 'for share'),
  'for no key update': only('PostgreSQL', sql('lock', 'for no key update'), 'Write "for update".'),
  'lock in share mode': only('MySQL', sql('lock', 'lock in share mode'), 'Write "for share".'),
  'skip locked, nowait': sql('lock', 'for update skip locked', 'for update nowait'),

  'order by': sql('order', 'order by id', 'order by id desc', 'order by v', 'order by v desc, id', 'order by s, id'),
  'nulls first, nulls last': only(
    'PostgreSQL',
    sql('order', 'order by v nulls first', 'order by v desc nulls last'),
    'Write "order by v is null, v".',
  ),

  comparisons: sql(
    'test',
    'v = {n}',
    'v > {n}',
    'v <= {n}',
    'v <> {n}',
    'id >= {id}',
    'id < {id}',
    's = {text}',
    's <> {text}',
    '{string} = {text}',
    '{value} > {n}',
  ),
  'and, or, not': sql('test', '(v > {n} and s = {text})', '(id = {id} or v = {n})', 'not (v < {n})'),
  'is null': sql('test', 'v is null', 's is not null'),
  'in, between': sql(
    'test',
    'id in ({id}, {id})',
    'v not in ({n}, null)',
    's in ({text}, {text})',
    'v between 10 and {n}',
    'id not between 2 and {id}',
  ),
  'now, interval': sql(
    'test',
    "(v > {n} and now() - interval '1' hour < now() - interval '59' minute)",
    "(id = {id} or now() + interval '30' second < now())",
  ),
  '= any': only('PostgreSQL', sql('test', 'id = any(array[{id}, {id}])'), 'Write "in (…)".'),
  binary: only('MySQL', sql('test', 's = binary {text}'), 'PostgreSQL always compares with case.'),
  'is distinct from': only(
    'PostgreSQL',
    sql('test', 'v is distinct from {n}', 's is not distinct from {text}'),
    'Write "<=>".',
  ),
  '<=>': only('MySQL', sql('test', 'v <=> {n}', 's <=> null'), 'Write "is not distinct from".'),

  arithmetic: sql(
    'value',
    '{n}',
    'null',
    'v + {n}',
    'v - {n}',
    'v * 1000',
    'v * 100000000 - v * 99999999',
    'v + 2147483630 - 2147483630',
    'v / 4',
    'v % 4',
    'v * 0.25',
    'v + 0.1 + 0.2',
    'abs(v - {n})',
    '-v',
  ),
  'coalesce, nullif, case': sql(
    'value',
    'coalesce(v, 0) + 1',
    'nullif(v, {n})',
    'case v when {n} then 1 end',
    'case when v > {n} then 1 else v end',
  ),
  'greatest, least': sql('value', 'greatest(v - {n}, 0)', 'least(v, {n})'),
  casts: only(
    'PostgreSQL',
    sql('value', '(v * 0.25)::int', 'cast(v as numeric) / 4'),
    'Leave the conversion to the column.',
  ),
  'if, ifnull, div': only(
    'MySQL',
    sql('value', 'if(v > {n}, 1, 2)', 'ifnull(v, 7)', 'v div 4'),
    'Write "case when", "coalesce" or "/".',
  ),
  'concat, lower, upper': sql(
    'string',
    '{text}',
    "concat(s, 'x')",
    "concat(s, '')",
    "coalesce(s, 'a')",
    'lower(s)',
    'upper(s)',
  ),
  '||': only('PostgreSQL', sql('string', "s || 'x'"), 'In MySQL, it means "or". Write "concat".'),

  integers: sql('number type', 'int', 'bigint', 'smallint'),
  floats: sql('number type', 'real', 'float', 'double precision'),
  unsigned: only(
    'MySQL',
    sql('number type', 'mediumint unsigned', 'int unsigned', 'tinyint unsigned'),
    'Write "check (v >= 0)".',
  ),
  decimals: sql('number type', 'numeric(6, 2)', 'decimal(4, 1)'),
  'not null, default, check': sql(
    'number type',
    'int not null',
    'int not null default 7',
    'int check (v >= 0 and v < 45)',
  ),
  texts: sql('text type', 'varchar(20)', 'varchar(3)', 'char(4)', "varchar(20) default 'c'"),
  collate: only(
    'MySQL',
    sql(
      'text type',
      'varchar(20) character set utf8mb4 collate utf8mb4_unicode_ci',
      'varchar(20) collate utf8mb4_0900_as_cs',
      'varchar(20) collate utf8mb4_bin',
    ),
    'Compare "lower(s)".',
  ),
  accents: type(WORDS, 'varchar(20)'),
  booleans: type(['true', 'false', "'1'"], 'boolean'),
  'dates and timestamps': type(TIMES, 'date', 'timestamp(3)', 'timestamp'),
  'times of day': type(["'09:30'", "'09:30:00'", "'10:00:00'"], 'time'),
  datetime: only('MySQL', type(TIMES, 'datetime'), 'Write "timestamp".'),
  timestamptz: only('PostgreSQL', type([...TIMES, "'2026-01-31T09:30:00Z'"], 'timestamptz'), 'Write "timestamp".'),
  uuid: only(
    'PostgreSQL',
    type([`'${UUID}'`, `'${UUID.toUpperCase()}'`, `'${UUID.replaceAll('-', '')}'`], 'uuid'),
    'Write "char(36)".',
  ),
  enum: only('MySQL', type(["'a'", "'A'", "'b'"], "enum('a', 'b')"), 'Write "create type … as enum".'),
  'create type': only('PostgreSQL', type(["'a'", "'b'"], 'letter'), 'Write "enum(…)".'),
  varbinary: only('MySQL', type(["'a'", "'A'"], 'varbinary(20)'), 'Write "bytea".'),
  'text, bytea': only('PostgreSQL', type(WORDS, 'bytea', 'text'), 'Write "varchar" or "varbinary".'),
  'serial, identity': only(
    'PostgreSQL',
    sql('generated ID', 'int generated by default as identity', 'serial'),
    'Write "auto_increment".',
  ),
  auto_increment: only('MySQL', sql('generated ID', 'int not null auto_increment'), 'Write "serial".'),

  'primary key': sql('key', 'primary key (id)', 'primary key (id, z)'),
  'no primary key': sql('key', 'unique (id, z)', 'unique (id)'),
  'key without unique': only('MySQL', sql('key', 'key (id)'), 'Write "create index".'),
  'create index': sql('index', 'create index i on t (v)', 'create index j on t (s, v)'),
  unique: sql(
    'index',
    'create unique index k on t (v)',
    'create unique index l on c (w)',
    'create unique index p on c (t_id, w)',
    'alter table t add constraint m unique (s)',
  ),
  'partial index': only(
    'PostgreSQL',
    sql('index', 'create unique index n on t (s) where v > 15'),
    'Make a column unique that is null for the other rows.',
  ),
  'index on lower': only(
    'PostgreSQL',
    sql('index', 'create unique index o on t (lower(s))'),
    'MySQL ignores case by default.',
  ),
  references: sql('foreign key', 'foreign key (t_id) references t (id)'),
  'on delete': sql(
    'foreign key',
    'foreign key (t_id) references t (id) on delete cascade',
    'foreign key (t_id) references t (id) on delete set null',
  ),

  'GET, GETDEL, EXISTS': redis('get {key}', 'getdel {key}', 'exists {key}'),
  'SET, SETNX, SETEX, PSETEX, GETSET': redis(
    'set {key} {n}',
    'set {key} {text} nx',
    'set {key} {n} xx',
    'set {key} {n} nx ex 7200',
    'set {key} {n} px 9000000',
    'set {key} {n} keepttl',
    'set {key} {n} get',
    'setnx {key} {n}',
    'psetex {key} 7200000 {n}',
    'setex {key} 7200 {n}',
    'getset {key} {n}',
  ),
  'DEL, UNLINK, DELEX': redis('del {key}', 'del k l', 'unlink {key}', 'delex {key} ifeq {n}'),
  'INCR, DECR, INCRBY, DECRBY': redis('incr {key}', 'decr {key}', 'incrby {key} {n}', 'decrby {key} {n}'),
  'EXPIRE, PEXPIRE, PERSIST, TTL': redis(
    'expire {key} 8000',
    'expire {key} 9000 nx',
    'expire {key} 6000 xx',
    'expire {key} 0',
    'pexpire {key} 5000000',
    'persist {key}',
    'ttl {key}',
  ),
  'SADD, SREM, SISMEMBER, SCARD': redis(
    'sadd {key} {text}',
    'sadd {key} {text} {text}',
    'srem {key} {text}',
    'sismember {key} {text}',
    'scard {key}',
  ),
  'HGET, HSET, HSETNX, HINCRBY, HDEL, HEXISTS, HLEN': redis(
    'hget {key} {text}',
    'hset {key} {text} {n}',
    'hset {key} {text} {n} {text} {n}',
    'hsetnx {key} {text} {n}',
    'hincrby {key} {text} -1',
    'hdel {key} {text}',
    'hexists {key} {text}',
    'hlen {key}',
  ),
  'HMSET, HMGET, HGETALL': redis('hmset {key} c {n} b {n}', 'hset {key} b {n}', 'hgetall {key}', 'hmget {key} b c'),
  'ZADD, ZINCRBY, ZSCORE, ZREM, ZCARD': redis(
    'zadd {key} {n} {text}',
    'zadd {key} nx {n} {text}',
    'zadd {key} xx {n} {text}',
    'zadd {key} gt {n} {text}',
    'zadd {key} lt {n} {text}',
    'zincrby {key} {n} {text}',
    'zscore {key} {text}',
    'zrem {key} {text}',
    'zcard {key}',
  ),
  'ZCOUNT, ZREMRANGEBYSCORE': redis(
    'zadd {key} {n} {text}',
    'zadd {key} {n} {text}',
    'zcount {key} {n} +inf',
    "zcount {key} '({n}' {n}",
    "zremrangebyscore {key} -inf '({n}'",
    'zremrangebyscore {key} 0 {n}',
  ),
  'LPUSH, RPUSH, LPOP, RPOP, LLEN, LINDEX, LREM': redis(
    'lpush {key} {text} {text}',
    'rpush {key} {text}',
    'lpop {key}',
    'rpop {key}',
    'llen {key}',
    'lindex {key} -1',
    'lrem {key} 0 {text}',
    'lrem {key} -1 {text}',
    'lrem {key} 1 {text}',
  ),
  'LMOVE, RPOPLPUSH': redis(
    'rpush {key} {text} {text}',
    'rpoplpush {key} {key}',
    'lmove {key} {key} left left',
    'lmove {key} l left right',
  ),
  'WATCH, UNWATCH, MULTI, EXEC': redis('watch {key}', 'unwatch'),
} as const satisfies Record<string, FlowConstruct>;

export type ConstructName = keyof typeof CONSTRUCTS;

export interface UnsupportedConstruct {
  /** Any of these phrases marks the refused construct. */
  readonly words: readonly string[];
  readonly subject: string;
  readonly remedy: string;
}

const NO_EQUIVALENT = 'It can change the verdict, so test this flow on your database.';

/** What people write, and the race finder doesn't take. A remedy has to keep the meaning, or say that it can't. */
export const REFUSALS: readonly UnsupportedConstruct[] = [
  {
    words: ['join'],
    subject: 'joins',
    remedy: 'A subquery reads another table in the same snapshot. A join with "for update" also locks its rows.',
  },
  { words: ['group by', 'having'], subject: 'groups', remedy: 'Select the aggregate of one group, with a "where".' },
  {
    words: ['select distinct', 'union', 'intersect', 'except'],
    subject: 'operations on sets of rows',
    remedy: 'Use "count(distinct …)", "exists" or "in".',
  },
  { words: ['over ('], subject: 'window functions', remedy: 'Use a subquery with an aggregate.' },
  {
    words: ['offset'],
    subject: 'offsets',
    remedy: 'Use "limit", and a condition on the sorted column.',
  },
  { words: ['like', 'ilike'], subject: 'patterns', remedy: 'List the matching values with "in (…)".' },
  { words: ['any (', 'all (', 'array ['], subject: 'arrays', remedy: 'Write "in (…)".' },
  { words: ['for key share'], subject: 'explicit key share locks', remedy: 'A foreign key takes that lock.' },
  { words: ['savepoint'], subject: 'savepoints', remedy: NO_EQUIVALENT },
  { words: ['lock table', 'lock tables', 'truncate'], subject: 'table locks', remedy: NO_EQUIVALENT },
  {
    words: ['replace into', 'merge into'],
    subject: 'REPLACE and MERGE',
    remedy: 'Their locks differ from those of an upsert, so test this flow on your database.',
  },
  { words: ['read uncommitted'], subject: 'dirty reads', remedy: 'In PostgreSQL, that level is "read committed".' },
  {
    words: ['set session', 'set global', 'set local', 'set autocommit'],
    subject: 'settings of a session',
    remedy: 'Name the level in each transaction, as in "begin serializable".',
  },
  {
    words: ['trigger', 'create function', 'create or replace', 'create rule', 'create view', 'always as ('],
    subject: 'triggers, functions, views and computed columns',
    remedy: "Write their statements out, inside the operation's transaction.",
  },
  {
    words: ['exclude using', 'nulls not distinct', 'partition by', 'myisam'],
    subject: 'other kinds of constraints and tables',
    remedy: NO_EQUIVALENT,
  },
];

/** The refused commands of Redis and DynamoDB, by their names. */
export const REFUSED_COMMANDS: readonly UnsupportedConstruct[] = [
  {
    words:
      'zrange zrevrange zrangebyscore zrevrangebyscore zpopmin zpopmax lrange smembers sinter sunion hkeys hvals mget keys'.split(
        ' ',
      ),
    subject: 'Redis commands that reply with a list, such as ZRANGEBYSCORE and SMEMBERS',
    remedy: 'Count with ZCOUNT, SCARD or LLEN, or read each value with GET, HGET, ZSCORE or LINDEX under "atomic:".',
  },
  {
    words: ['blpop', 'brpop', 'blmove', 'brpoplpush', 'bzpopmin'],
    subject: 'blocking Redis commands',
    remedy: 'Use RPOP or LMOVE, and handle an empty list.',
  },
  {
    words: ['xadd', 'xread', 'xreadgroup', 'xack', 'xclaim'],
    subject: 'Redis streams',
    remedy: 'Write "publish to queue" and "consumer of queue:".',
  },
  {
    words:
      'zrank zrevrank zremrangebyrank ltrim spop srandmember setbit getbit pfadd pfcount incrbyfloat expireat pexpireat'.split(
        ' ',
      ),
    subject: "Redis's ranks, trimming, random members, bitmaps, HyperLogLogs, floats and EXPIREAT",
    remedy: NO_EQUIVALENT,
  },
  {
    words: ['scan', 'batchgetitem', 'batchwriteitem'],
    subject: 'scans and batches',
    remedy: "They aren't atomic, so write a call for each key or item.",
  },
  { words: ['transactgetitems'], subject: "DynamoDB's read transactions", remedy: NO_EQUIVALENT },
];
