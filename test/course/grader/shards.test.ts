import assert from 'node:assert/strict';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Shard } from '#course/grader/grading/shard.ts';
import { python } from '#course/grader/languages/language.ts';
import { planShards, runInShards } from '#course/grader/shards.ts';
import type { GradeEvent, GradeRequest, GradingOutcome } from '#course/grader/verdict.ts';
import { Random } from '#engine/sim/random.ts';
import { needs } from './languages/needs.ts';
import { file, PATIENT, request, sourceGrader, timeless } from './support.ts';

describe('the plan of shards', () => {
  const marked = request('', '', { language: python, cases: [...'abc'], independentRuns: [...'ab'] });
  const plan = (urgent: string, cores: number, more: Partial<GradeRequest> = {}) =>
    Object.fromEntries(planShards({ ...marked, ...more }, [...urgent], cores));

  it('divides the cores among the urgent cases, and splits only those with independent runs', () => {
    assert.deepEqual(plan('abc', 8), { a: 3, b: 3 });
    assert.deepEqual(plan('b', 2), { b: 2 });
    assert.deepEqual(plan('b', 64), { b: 8 });
    assert.deepEqual([plan('ab', 2), plan('abc', 4), plan('', 8)], [{}, {}, {}]);
  });

  it('has none for TypeScript, for a grade, or for chosen seeds', () => {
    for (const more of [
      { language: undefined },
      { isolated: true },
      { seed: 2 },
      { more: 100 },
      { record: { schedule: null } },
      { replay: { simulation: 1, schedule: [] } },
    ])
      assert.deepEqual(plan('a', 8, more), {}, Object.keys(more).join());
  });
});

describe('a case in shards', () => {
  /**
   * Plays a case whose runs are letters: `.` passes, `p` prints, `f` fails and `h` hangs. Jobs pause at random.
   * @param broken the shard that crashes before it begins
   */
  async function play(runs: string, count: number, seed: number, { seconds = PATIENT, broken = -1 } = {}) {
    const random = Random.fromSeed(seed);
    const heard: GradeEvent[] = [];
    const announced: number[] = [];
    let played = 0;
    const outcome = await runInShards(
      count,
      seconds,
      { handleEvent: (event) => heard.push(event) },
      async (sink, job) => {
        if (job?.order.index === broken) return { kind: 'crashed', message: 'No memory is left.' };
        let isQuiet = true;
        const shard = job && new Shard(job.order, { isQuiet: () => isQuiet, onReached: job.onReached });
        const end = (state: 'passed' | 'failed', seed?: number): GradingOutcome => {
          sink.handleEvent({ kind: 'case-ended', result: { id: 'a', state, seed, message: '', durationMs: 0 } });
          return { kind: 'completed' };
        };
        sink.handleEvent({ kind: 'output', text: 'loaded' });
        sink.handleEvent({ kind: 'case-started', id: 'a' });
        for (const [number, run] of [...runs].entries()) {
          while (random.chance(0.6)) await nextTurn();
          if (job?.signal.aborted) return { kind: 'cancelled' };
          if (shard && !shard.play(() => undefined)) continue;
          played++;
          isQuiet &&= run === '.';
          if (run === 'p') sink.handleEvent({ kind: 'output', text: `run ${number}` });
          if (run === 'h') return { kind: 'timed-out', message: `run ${number}` };
          if (run !== 'f') continue;
          if (job) job.onFailing(() => announced.push(number));
          else announced.push(number);
          return end('failed', number);
        }
        return end('passed');
      },
    );
    return { result: { outcome, heard, announced }, played };
  }

  it('has the events of a single job, however many shards there are and whichever is faster', async () => {
    const random = Random.fromSeed(1);
    for (let seed = 1; seed <= 300; seed++) {
      const runs = Array.from({ length: random.integer(12) }, () => random.pick([...'.........pfh'])).join('');
      const count = 2 + random.integer(4);
      const single = await play(runs, 1, seed);
      const sharded = await play(runs, count, seed);
      assert.deepEqual(sharded.result, single.result, `${runs} in ${count} shards, with seed ${seed}`);
    }
  });

  it('announces no failure in a run that a single job would never reach', async () => {
    for (let seed = 1; seed <= 20; seed++) assert.deepEqual((await play('hf', 2, seed)).result.announced, []);
  });

  it('plays each quiet run once', async () => {
    assert.equal((await play('..........', 3, 1)).played, 10);
  });

  it('runs again as a single job if a shard breaks down, or if that job might run out of time', async () => {
    const single = await play('......', 1, 1);
    assert.deepEqual((await play('......', 3, 1, { broken: 2 })).result, single.result);
    assert.deepEqual(await play('......', 3, 1, { seconds: 0 }), { ...single, played: 12 });
  });
});

describe('a case of a Python program on several cores', () => {
  before(needs(python));
  const single = sourceGrader({ cores: 1 });
  const several = sourceGrader({ cores: 3 });
  after(() => [single, several].forEach((grader) => grader.dispose()));

  /** The node does what a command says. `inspect` counts the lives of the whole process. */
  const NODE = `import asyncio, builtins
builtins.lives = getattr(builtins, "lives", None) or [0]
class Node:
    def __init__(self, context):
        lives[0] += 1
    def on_command(self, command):
        if command == "print": print("hello")
        if command == "forget": asyncio.sleep(1)
        if command == "throw": raise ValueError("wrong")
    def inspect(self): return lives[0]
`;

  /** Has six seeds with these commands, between seeds that do nothing and a check of the lives in the last one. */
  async function grade(grader: typeof single, commands: readonly string[], mostLives = 100) {
    const cases = `
      first: (t) => {},
      long: (t) => {
        const run = (t, command, check) => t.simulate({ nodes: 1, process: 'Node', until: 10, check, faults: [
          { kind: 'command', at: 1, node: 0, command: 'wait' }, { kind: 'command', at: 2, node: 0, command }] });
        t.seeds(2, (t) => run(t, 'wait'));
        t.crashPoints({ rehearse: (t) => (run(t, 'wait'), {}), run: (t) => run(t, 'wait') });
        t.seeds(6, (t) => run(t, ${JSON.stringify(commands)}[t.seed - 1] ?? 'wait'));
        t.seeds(1, (t) => run(t, 'wait', ({ inspect }) => t.expect.ok(inspect(0) <= ${mostLives}, 'Too many lives.')));
      },`;
    const sources = [file(python.entry, NODE)];
    const events: GradeEvent[] = [];
    const { cases: results } = await grader.grade(
      request('', cases, { language: python, sources, cases: ['long'], independentRuns: ['long'] }),
      { urgent: { cases: ['long'], onResult() {} }, onEvent: (event) => events.push(event) },
    );
    return timeless({ result: results[0]!, events });
  }

  it('gives each process a part of the runs', async () => {
    assert.equal((await grade(several, [], 4)).result.state, 'passed');
    assert.notEqual((await grade(single, [], 4)).result.state, 'passed');
  });

  for (const commands of [
    ['wait', 'wait', 'throw', 'throw', 'throw'],
    ['wait', 'print', 'print', 'wait', 'throw'],
    ['wait', 'forget', 'wait', 'wait', 'throw'],
  ])
    it(`has the output, the seed and the account of a single core: ${commands.join(', ')}`, async () => {
      const expected = await grade(single, commands);
      assert.equal(expected.result.seed, commands.indexOf('throw') + 1);
      assert.deepEqual(await grade(several, commands), expected);
    });
});
