// @tag second-half
/** The reduced search has to reach whatever the full one does, on generated flows. */
import assert from 'node:assert/strict';
import { Evaluator } from '#design/flow/engine/evaluate.ts';
import { Explorer } from '#design/flow/engine/explorer.ts';
import { Reduction } from '#design/flow/engine/reduction.ts';
import { fullSearch, reducedSearch } from '#design/flow/engine/search.ts';
import { runnablesIn } from '#design/flow/examine.ts';
import { drawingFor } from '#design/flow/standalone.ts';
import { Random } from '#engine/sim/random.ts';
import { seeds } from '#harness/seeds.ts';
import { sampleSize } from '#harness/sample.ts';

const CONSUMERS = [
  'update b set v = v + 5 where id = 1',
  'begin\n  insert into c values (2, 0) on conflict do nothing\n  if rows = 1: update b set v = v + 5 where id = 1\n  commit',
];

function flowOf(random) {
  const database = random.pick(['PostgreSQL', 'MySQL']);
  const box = database.toLowerCase();
  const statement = () => {
    const [table, id] = [random.pick(['a', 'b', 'c']), random.pick([1, 1, 2])];
    return random.pick([
      `n = select v from ${table} where id = ${id}`,
      `n = select v from ${table} where id = ${id} for update nowait`,
      `n = select v from ${table} where id = 1 for update\nupdate ${table} set v = :n + 1 where id = 1`,
      `update ${table} set v = 2 * v + :n where id = ${id}`,
      'insert into c values (2, :n)',
      'insert into c values (2, :n) on conflict (id) do update set v = c.v + 1',
      'insert into d (v) values (:n)\nn = select max(id) from d',
      'delete from c where v > 1',
      'n = incr k\nexpire k 10',
      `lock l in ${box}\nn = select sum(v) from b\nunlock l in ${box}`,
      'publish to work',
    ]);
  };
  const block = () => {
    const level = random.pick(['', 'repeatable read', 'serializable', undefined, undefined]);
    const statements = Array.from({ length: random.pick([1, 2]) }, statement);
    return level === undefined ? statements : [`begin in ${box} ${level}`, ...statements, 'commit'];
  };
  const faults = random.pick(['', '', ', crash', ', timeout', ', lock expiry, redelivery']);
  const operations = Array.from({ length: faults ? 2 : 3 }, (_, number) =>
    [`op${number} x1:`, 'n = 1', ...block(), ...(number === 0 ? block() : []), 'if n > 2 return 409']
      .join('\n')
      .replaceAll('\n', '\n  '),
  ).join('\n');
  // Each message is another attempt, and the full search has to finish.
  if (operations.split('publish').length > 3) return flowOf(random);
  return [
    `stores: ${database}, Redis, Kafka`,
    ...['a', 'b', 'c'].map((table) => `table ${table} (id int primary key, v int)\ninsert into ${table} values (1, 1)`),
    'table d (id serial primary key, v int unique)',
    operations,
    operations.includes('publish') ? `consumer of work:\n  ${random.pick(CONSUMERS)}` : '',
    random.pick(['finally: true', 'always: a[1].v + b[1].v']),
    `faults: race${faults}`,
  ].join('\n');
}

/** The ends of the runs, and each value that the invariant takes on the way. */
function observed(visits, always) {
  const seen = new Set();
  for (const { env, isStuck } of visits) {
    const { attempts, answers, log, victim } = env.world;
    const evaluator = new Evaluator(env);
    seen.add(JSON.stringify([always.map((each) => evaluator.valueOf(each)), isStuck]));
    if (attempts.length === 0 && !answers.includes(0) && log.every(({ consumer, due }) => consumer < 0 || due === 0))
      seen.add(JSON.stringify([env.program.tables.map((table) => evaluator.rowsOf(table)), answers, victim]));
  }
  return [...seen].toSorted();
}

describe('the reduced search', () => {
  for (let seed = 1; seed <= sampleSize(seeds(60)); seed++)
    it(`sees what the full search sees, in flow ${seed}`, () => {
      const flow = flowOf(Random.fromSeed(seed));
      const [{ program, judge }] = runnablesIn(drawingFor(flow).text);
      const explorer = new Explorer(program);
      const reduced = reducedSearch(explorer, 1, new Reduction(explorer, judge.always));
      assert.deepEqual(
        observed(reduced, judge.always),
        observed(fullSearch(new Explorer(program), 1), judge.always),
        flow,
      );
    });
});
