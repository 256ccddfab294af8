/** Redis's commands, each as a function from a key's entry and the operands to a reply and a new entry. */
import { isTime } from './times.ts';
import { add, InvalidValue, isNumeric, requireKnown, NotModeled, order, type FlowValue } from './values.ts';

/** The members of a set, the fields of a hash, or the members and scores of a sorted set. */
type Members = ReadonlyMap<string, FlowValue>;

export interface RedisEntry {
  readonly type: 'string' | 'set' | 'hash' | 'sorted set' | 'list';
  /** A text that spells a number is that number. Members are sorted pairs in JSON, so that equal ones are equal. */
  readonly value: FlowValue;
  /** The TTL in seconds, as it was set. */
  readonly ttl: number | null;
}

export interface RedisCommand {
  readonly name: RedisCommandName;
  /** The command's flags in lowercase, such as "nx". */
  readonly options: readonly string[];
  /** Whether the command is between MULTI and EXEC. */
  readonly isQueued?: boolean;
}

/** Without `written`, the command hasn't touched the key. A null deletes the key. */
export interface RedisResult {
  readonly reply: FlowValue;
  readonly written?: RedisEntry | null;
}

type Command = (
  entry: RedisEntry | undefined,
  operands: readonly FlowValue[],
  options: readonly string[],
) => RedisResult;

function textOf(value: FlowValue | undefined): string | number {
  if (value === null || value === undefined)
    throw new NotModeled('a Redis command gets null, which each client treats differently', 'Test the value first.');
  return isNumeric(value) && String(Number(value)) === String(value) ? Number(value) : String(value);
}

function parseNumber(value: FlowValue | undefined, isInteger = true): number {
  const text = textOf(value);
  if (isTime(text)) throw new NotModeled('a Redis command calculates with a time', 'Use a number.');
  if (typeof text !== 'number' || (isInteger && !Number.isInteger(text)))
    throw new InvalidValue(`${value} isn't an integer`);
  if (!Number.isInteger(text * 4)) throw new NotModeled(`the score ${text} is a binary float`, 'Use whole numbers.');
  return text;
}

function valueIn(entry: RedisEntry | undefined, type: RedisEntry['type']): FlowValue {
  if (entry && entry.type !== type) throw new InvalidValue(`a command for a ${type} meets a ${entry.type}`);
  return entry?.value ?? null;
}

export const membersIn = (entry: RedisEntry | undefined, type: RedisEntry['type']): Map<string, FlowValue> =>
  new Map(JSON.parse(String(valueIn(entry, type) ?? '[]')) as [string, FlowValue][]);

/** Redis deletes a key with its last member. */
function withMembers(entry: RedisEntry | undefined, type: RedisEntry['type'], members: Members): RedisEntry | null {
  const pairs = [...members].toSorted(([one], [other]) => (one < other ? -1 : 1));
  return pairs.length > 0 ? { type, value: JSON.stringify(pairs), ttl: entry?.ttl ?? null } : null;
}

const nameOf = (member: FlowValue | undefined): string => String(requireKnown(textOf(member)));

const isRefused = (options: readonly string[], exists: boolean): boolean => options.includes(exists ? 'nx' : 'xx');

const secondsOf = (amount: FlowValue | undefined, options: readonly string[]): number =>
  parseNumber(amount) / (options.includes('px') ? 1_000 : 1);

/** A plain SET removes the TTL. */
const set: Command = (entry, [value, amount], options) => {
  const kept = options.includes('keepttl') ? (entry?.ttl ?? null) : null;
  const ttl = amount === undefined ? kept : secondsOf(amount, options);
  if (ttl !== null && ttl <= 0) throw new InvalidValue(`${amount} isn't a valid TTL`);
  const isDone = !isRefused(options, entry !== undefined);
  const status = isDone ? 'OK' : null;
  const reply = options.includes('get') ? valueIn(entry, 'string') : status;
  return isDone ? { reply, written: { type: 'string', value: textOf(value), ttl } } : { reply };
};

/** An increment keeps the TTL, and a new key has none. */
const increment =
  (sign: number): Command =>
  (entry, [amount = 1]) => {
    const value = add(sign * parseNumber(amount), parseNumber(valueIn(entry, 'string') ?? 0));
    return { reply: value, written: { type: 'string', value, ttl: entry?.ttl ?? null } };
  };

const deleted = (entry: RedisEntry | undefined, reply: FlowValue): RedisResult =>
  entry ? { reply, written: null } : { reply };

const member =
  (type: RedisEntry['type']): Command =>
  (entry, [name]) => ({ reply: membersIn(entry, type).get(nameOf(name)) ?? null });

const hasMember =
  (type: RedisEntry['type']): Command =>
  (entry, [name]) => ({ reply: Number(membersIn(entry, type).has(nameOf(name))) });

const size =
  (type: RedisEntry['type']): Command =>
  (entry) => ({ reply: membersIn(entry, type).size });

const removeMember =
  (type: RedisEntry['type']): Command =>
  (entry, [name]) => {
    const members = membersIn(entry, type);
    return members.delete(nameOf(name)) ? { reply: 1, written: withMembers(entry, type, members) } : { reply: 0 };
  };

/** Replies with whether the member is new. */
function putMember(
  entry: RedisEntry | undefined,
  type: RedisEntry['type'],
  name: string,
  value: FlowValue,
  options: readonly string[],
): RedisResult {
  const members = membersIn(entry, type);
  const old = members.get(name);
  const isWorse = old !== undefined && type === 'sorted set' && options.includes(order(value, old) > 0 ? 'lt' : 'gt');
  // Only HSET counts as a write if the value stays the same.
  if (isRefused(options, old !== undefined) || isWorse || (old === value && type !== 'hash')) return { reply: 0 };
  return { reply: Number(old === undefined), written: withMembers(entry, type, members.set(name, value)) };
}

function addToMember(
  entry: RedisEntry | undefined,
  type: RedisEntry['type'],
  name: string,
  amount: number,
): RedisResult {
  const value = add(parseNumber(membersIn(entry, type).get(name) ?? 0, type === 'hash'), amount);
  return { ...putMember(entry, type, name, value, []), reply: value };
}

const scoreOf = (value: FlowValue | undefined): FlowValue => (isTime(value) ? value! : parseNumber(value, false));

/** A test for one end of a range of scores, such as 5, "(5" or "-inf". @param sign 1 for the lower end, or -1 */
function parseScoreBound(written: FlowValue | undefined, sign: number): (score: FlowValue) => boolean {
  const text = String(textOf(written));
  if (/^[+-]?inf$/i.test(text)) return () => text.startsWith('-') === sign > 0;
  const bound = scoreOf(text.replace(/^\(/, ''));
  return (score) => (text.startsWith('(') ? sign * order(score, bound) > 0 : sign * order(score, bound) >= 0);
}

function membersBetween(entry: RedisEntry | undefined, [min, max]: readonly FlowValue[]): readonly string[] {
  const bounds = [parseScoreBound(min, 1), parseScoreBound(max, -1)];
  const members = [...membersIn(entry, 'sorted set')];
  return members.filter(([, score]) => bounds.every((admits) => admits(score))).map(([name]) => name);
}

export const elementsIn = (entry: RedisEntry | undefined): FlowValue[] =>
  JSON.parse(String(valueIn(entry, 'list') ?? '[]')) as FlowValue[];

const withElements = (entry: RedisEntry | undefined, elements: readonly FlowValue[]): RedisEntry | null =>
  elements.length > 0 ? { type: 'list', value: JSON.stringify(elements), ttl: entry?.ttl ?? null } : null;

const push =
  (method: 'push' | 'unshift'): Command =>
  (entry, values) => {
    const elements = elementsIn(entry);
    for (const value of values) elements[method](textOf(value));
    return { reply: elements.length, written: withElements(entry, elements) };
  };

const pop =
  (method: 'pop' | 'shift'): Command =>
  (entry) => {
    const elements = elementsIn(entry);
    return entry ? { reply: elements[method]()!, written: withElements(entry, elements) } : { reply: null };
  };

/** A positive count removes from the head, a negative one from the tail, and 0 removes all. */
const lrem: Command = (entry, [amount, value]) => {
  const [count, elements] = [parseNumber(amount), elementsIn(entry)];
  const matches = [...elements.keys()].filter((at) => elements[at] === requireKnown(textOf(value)));
  const removed = count > 0 ? matches.slice(0, count) : matches.slice(count);
  const kept = elements.filter((_, at) => !removed.includes(at));
  return removed.length > 0 ? { reply: removed.length, written: withElements(entry, kept) } : { reply: 0 };
};

export const COMMANDS = {
  get: (entry) => ({ reply: valueIn(entry, 'string') }),
  getdel: (entry) => deleted(entry, valueIn(entry, 'string')),
  set,
  setnx(entry, operands) {
    const result = set(entry, operands, ['nx']);
    return { ...result, reply: Number(result.reply !== null) };
  },
  incr: increment(1),
  decr: increment(-1),
  exists: (entry) => ({ reply: Number(entry !== undefined) }),
  del: (entry) => deleted(entry, Number(entry !== undefined)),
  /** The usual way to release a lock. */
  delex: (entry, [expected]) =>
    valueIn(entry, 'string') === requireKnown(textOf(expected)) ? deleted(entry, 1) : { reply: 0 },
  expire(entry, [amount], options) {
    const ttl = secondsOf(amount, options);
    if (!entry || isRefused(options, entry.ttl !== null)) return { reply: 0 };
    return { reply: 1, written: ttl > 0 ? { ...entry, ttl } : null };
  },
  persist: (entry) => (entry?.ttl ? { reply: 1, written: { ...entry, ttl: null } } : { reply: 0 }),
  ttl: (entry) => ({ reply: entry ? Math.round(entry.ttl ?? -1) : -2 }),
  sadd: (entry, [name]) => putMember(entry, 'set', nameOf(name), 1, []),
  srem: removeMember('set'),
  sismember: hasMember('set'),
  scard: size('set'),
  hget: member('hash'),
  hgetall: (entry) => ({ reply: valueIn(entry, 'hash') }),
  hset: (entry, [name, value], options) => putMember(entry, 'hash', nameOf(name), textOf(value), options),
  hincrby: (entry, [name, amount]) => addToMember(entry, 'hash', nameOf(name), parseNumber(amount)),
  hdel: removeMember('hash'),
  hexists: hasMember('hash'),
  hlen: size('hash'),
  zadd: (entry, [score, name], options) => putMember(entry, 'sorted set', nameOf(name), scoreOf(score), options),
  zincrby: (entry, [amount, name]) => addToMember(entry, 'sorted set', nameOf(name), parseNumber(amount, false)),
  zscore: member('sorted set'),
  zrem: removeMember('sorted set'),
  zcard: size('sorted set'),
  zcount: (entry, range) => ({ reply: membersBetween(entry, range).length }),
  zremrangebyscore(entry, range) {
    const [removed, members] = [membersBetween(entry, range), membersIn(entry, 'sorted set')];
    for (const name of removed) members.delete(name);
    return removed.length > 0
      ? { reply: removed.length, written: withMembers(entry, 'sorted set', members) }
      : { reply: 0 };
  },
  lpush: push('unshift'),
  rpush: push('push'),
  lpop: pop('shift'),
  rpop: pop('pop'),
  llen: (entry) => ({ reply: elementsIn(entry).length }),
  lindex: (entry, [index]) => ({ reply: elementsIn(entry).at(parseNumber(index)) ?? null }),
  lrem,
} as const satisfies Record<string, Command>;

export type RedisCommandName = keyof typeof COMMANDS;
