/** Runs a workload on a real server, in one order of its sessions' turns. */
import { setTimeout as sleep } from 'node:timers/promises';
import { INSPECTION, outcomeOf, tellRows } from '../../design/flow/engine/outcomes.ts';

/** Normalizes a value, because the drivers return decimals and counts as strings, and pad a char. */
const plain = (value) =>
  typeof value === 'string' && /^-?[\d.]+$/.test(value) ? Number(value) + 0 : (value?.trimEnd?.() ?? value);

const isDefinition = (sql) => !sql.startsWith('insert');

export async function createTables({ admin, drop }, { schema }) {
  for (const sql of [...drop, ...schema.filter(isDefinition)]) await admin.query(sql);
}

/**
 * Runs a workload on a SQL server, and returns its outcome. A turn of a session that waits for a lock is taken as soon
 * as the wait ends. In a burst, no turn waits for another session's, so the server can interleave the statements
 * themselves.
 */
export async function runSqlSchedule(
  { admin, sessions, begin, clear, waiting, errors },
  { level, schema, transactions },
  schedule,
  isBurst,
) {
  for (const sql of [...clear, ...schema.filter((each) => !isDefinition(each))]) await admin.query(sql);
  for (const who of level ? transactions.keys() : []) for (const sql of begin(level)) await sessions[who].query(sql);
  const results = transactions.map(() => []);
  const queues = transactions.map(() => Promise.resolve());
  const pending = transactions.map(() => 0);
  const takeTurn = async (who) => {
    const sql = transactions[who][results[who].length] ?? 'commit';
    try {
      const { rows, rowCount } = await sessions[who].query(sql.replace('x = ', ''));
      results[who].push(sql === 'commit' ? 'end' : sql.startsWith('x = ') ? plain(rows[0]?.[0] ?? null) : rowCount);
    } catch (error) {
      results[who].push(errors[error.errno ?? error.code] ?? `(${error.message})`);
    } finally {
      pending[who]--;
    }
  };
  const busy = () => pending.filter(Boolean).length;
  for (const who of schedule) {
    pending[who]++;
    queues[who] = queues[who].then(() => takeTurn(who));
    if (isBurst) continue;
    do await Promise.race([Promise.all(queues), sleep(2)]);
    while (busy() > 0 && Number((await admin.query(waiting)).rows[0][0]) < busy());
  }
  await Promise.all(queues);
  const stored = [];
  for (const table of ['t', 'c'])
    stored.push(
      tellRows(
        table,
        (await admin.query(`select * from ${table}`)).rows.map((row) => row.map(plain)),
      ),
    );
  return outcomeOf(results, stored);
}

/** A script that stands in for DELEX, which Redis has had only since 8.4. */
const DELEX = "return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1]) or 0";

/** Normalizes a reply from Redis. A TTL has gone down a little by the time that it's read. */
function resultOf(command, reply) {
  if (reply instanceof Error) return 'invalid value';
  if (command.startsWith('hmget')) return reply.map(String).join(' ');
  if (command.startsWith('hgetall'))
    return ['b', 'c'].map((field) => (reply.includes(field) ? reply[reply.indexOf(field) + 1] : 'null')).join(' ');
  return command.startsWith('ttl') && reply > 0 ? 100 * Math.round(reply / 100) : reply;
}

export async function runRedisSchedule({ admin, sessions }, { schema, transactions }, schedule) {
  for (const command of ['flushall', ...schema]) await admin.query(command);
  for (const session of sessions) await session.query('unwatch');
  const [results, turns] = [transactions.map(() => []), transactions.map(() => 0)];
  for (const who of schedule) {
    const commands = transactions[who];
    const command = commands[turns[who]++];
    const reply = await sessions[who].query(command.replace(/^delex (\w) ifeq/, `eval "${DELEX}" 1 $1`));
    const queued = commands.slice(commands.indexOf('multi') + 1);
    if (command === 'exec')
      results[who].push(reply && true, ...(reply ?? []).map((each, at) => resultOf(queued[at], each)));
    else if (reply !== 'QUEUED' && !/watch|multi/.test(command)) results[who].push(resultOf(command, reply));
  }
  const stored = [];
  for (const command of INSPECTION) stored.push(resultOf(command, await admin.query(command)));
  return outcomeOf([...results, stored], []);
}
