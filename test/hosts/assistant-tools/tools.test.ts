// @tag slow
import assert from 'node:assert/strict';
import { UserError } from '#shared/util/user-error.ts';
import { exampleOf } from '#hosts/assistant-tools/examples.ts';
import type { ToolContext } from '#hosts/assistant-tools/tool.ts';
import { tools } from '#hosts/assistant-tools/tools.ts';
import { SearchIndex } from '#course/pack/search/search.ts';
import { decodeRunLink } from '#simulation/workers/run-link.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { runTrial } from '#harness/trial.ts';
import { call, context, readWhole } from './context.ts';

const WORK = `scenario "Work"
system lease { clients 2 }
seeds 1..3
until 1s
at 100ms { c1 does "work" }
finally "The work is done.": store has value = 1
never: lock has lent-token = 1`;

const TYPES = [...simulations.keys()].join(', ');
const LINK = /vscode:\/\/publisher\.name\/run\?(\S+)$/;

/** The text without its link, and the run that the link opens. */
function split(text: string) {
  const [link, query] = LINK.exec(text) ?? assert.fail(text);
  return { told: text.replace(link, 'LINK'), run: decodeRunLink(query!) };
}

const textOf = async (...args: Parameters<typeof call>) => (await call(...args)).text;

describe('the tools for assistants', () => {
  it('refuse every scenario that names a program', async () => {
    // A program may be named like a type of simulation.
    const started = ['maelstrom "sh -c true"', 'maelstrom "maelstrom"', 'service "true" client "true"'];
    const systems = [...started, '"./node.ts"', '"program"', '"raft"'];
    for (const name of ['dsim_run_scenario', 'dsim_find_failing_run'])
      for (const system of systems)
        assert.deepEqual(await call(name, { scenario: `scenario "Try" system ${system} until 1s` }), {
          text: 'This scenario names a program, and only a person may start one. Use a simulation that dsim_describe_simulation lists. Or show the scenario to the user, who can save it as a .dsim file and run it.',
          isError: true,
        });
  });

  it('run a scenario, and say what happened', async () => {
    const { text, isError } = await call('dsim_run_scenario', { scenario: WORK });
    assert.equal(isError, false, text);
    const { told, run } = split(text);
    assert.equal(
      told,
      `"Work" (lease) ran 3 times with seeds 1 to 3, for 1 s of simulated time.
3 of them failed.

Claims:
- holds in every run: The work is done.
- BROKEN in 3 of 3 runs: never: lock has lent-token = 1. With seed 1: It happened.

Also checked, and violated in no run: Order of holders, No lost update, One holder.

What happened with seed 1:
  0.100 s  c1 wants to lock the count and add 1
  0.107 s  lock grants c1 a lease with token 1
  0.107 s  FAILS: never: lock has lent-token = 1. It happened. Seen: lent-token is 1 on lock.
  0.118 s  c1 has the lock, with token 1
  0.357 s  store writes 1, with token 1
  0.367 s  c1 has finished a job
  0.374 s  lock takes back the lease with token 1

At the end:
  lock (lock service): free
  store (store): value 1 · fence 1
  c1 (client): idle
  c2 (client): idle

Opens this run in VS Code (give the user this link, unchanged): LINK`,
    );
    assert.equal(run.session.type, 'lease');
    assert.equal(run.session.values['seed'], 1);
    assert.ok(run.session.cursor.time > 100_000, 'It opens at the failure.');
  });

  it('list no claims for a scenario that has none', async () => {
    const text = await textOf('dsim_run_scenario', { scenario: 'scenario "A" system lease seeds 1 until 1s' });
    assert.match(text, /^"A" \(lease\) ran /);
    assert.doesNotMatch(text, /Claims:/);
  });

  it('report only the first of many events of a kind, and the measurements of a sweep', async () => {
    const { text } = await call('dsim_run_scenario', {
      scenario: `scenario "Sizes" system raft { clients 1, think-time 20ms } seeds 1..2 until 3s
        sweep nodes 3, 5
        plot "First leader": time of first leader finally: number of servers = 3`,
    });
    assert.match(
      text,
      /^"Sizes" \(raft\) ran 4 times with seeds 1 to 2, for 3 s of simulated time\.\n2 of them failed/,
    );
    assert.match(text, /\n {2}0\.\d{3} s {2}n\d (replicates|appends) .+ \(and \d+ more of this kind\)\n/);
    assert.match(text, /\nMeasured:\nFirst leader\n +nodes +runs +failed +lowest +median +highest\n +3 +2 +0 /);
    assert.match(text, /\n- BROKEN in 2 of 2 runs with nodes 5: [^]*\nWhat happened with nodes 5 and seed 1:\n/);
  });

  it('say how to correct a mistake', async () => {
    const scenario = 'scenario "A"\nsystem lease { client 3 }\nat 1 { heal }';
    assert.match(
      await textOf('dsim_run_scenario', { scenario: 'scenario "A"\n}' }),
      /\n2:1: [^:]*\nMend .*_simulation lists/,
    );
    // The fix leaves an empty line, so there is nothing to write.
    assert.doesNotMatch(await textOf('dsim_run_scenario', { scenario: 'scenario "A" system lease\n§' }), /Write:/);
    assert.deepEqual(await call('dsim_run_scenario', { scenario }), {
      isError: true,
      text: `The scenario has mistakes (line:column):
2:16: There is no parameter "client". Did you mean "clients"? Write: system lease { clients 3 }
3:4: Write a time such as 150ms instead of "1". Write: at 1ms { heal }
Mend them, and call the tool again. dsim_describe_simulation with "lease" lists all words and shows an example.`,
    });
  });

  it('name the limit that an input exceeds', async () => {
    const lease = (runs: number) => `scenario "A" system lease seeds 1..${runs}`;
    const pool = () => assert.fail(new UserError('It is accepted.'));
    for (const [name, input, text] of [
      ['run_scenario', { scenario: lease(500).padEnd(20_000) }, 'It is accepted.'],
      [
        'run_scenario',
        { scenario: lease(501) },
        'These would be 501 runs, and a call may take 500. Write fewer seeds, such as "seeds 1..20", or fewer values to sweep.',
      ],
      [
        'run_scenario',
        { scenario: ' '.repeat(20_001) },
        'scenario: A scenario may have 20,000 characters. Shorten it.',
      ],
      ['find_failing_run', { scenario: WORK, seeds: 2_001 }, 'seeds: It is at most 2,000.'],
      ['find_failing_run', { scenario: WORK, seeds: 0.5 }, 'seeds: It is a whole number.\nseeds: It is at least 1.'],
      [
        'judge_history',
        { history: ' '.repeat(1_000_001) },
        'history: A history may have 1,000,000 characters here. For a longer one, the user can run "dsim check-history FILE".',
      ],
      [
        'find_failing_run',
        { scenario: `${WORK} sweep pieces 1, 2` },
        'A search takes one system. Leave out "sweep", and set the parameter.',
      ],
      ['describe_simulation', { simulation: 'rift' }, `There is no simulation "rift". There are ${TYPES}.`],
      ['search_course', 7, 'Invalid type: Expected Object but received 7'],
      ['search_course', { query: ' ' }, 'query: Say what to look for, such as "fencing token".'],
      ['search_course', { query: 'a'.repeat(201) }, 'query: A query may have 200 characters. Use a few words.'],
    ] as const)
      assert.deepEqual(await call(`dsim_${name}`, input, undefined, { pool }), { text, isError: true });
  });

  it('find a run that breaks a claim, and report the shortest one', async () => {
    const { text } = await call('dsim_find_failing_run', {
      scenario: `scenario "Granted?" system lease { pieces 2 } until 2s
        at 1ms { pause c2 }
        never "The second grant.": granted happens with token = 2`,
      seeds: 40,
    });
    const { told, run } = split(text);
    assert.equal(
      told,
      `"Granted?" fails with seed 2, found after 20 runs.
The second grant. It happened.

The run was shrunk. 1 fault became 0, 1.5 s became 374 ms. It fails even without faults. It has seed 0. If you leave out anything else, it no longer fails.

Events before the failure:
  0.000 s  c1 wants to lock the count and add 1
  0.000 s  c1 wants to lock the count and add 1
  0.000 s  c1 wants to lock the count and add 1
  0.000 s  c1 wants to lock the count and add 1
  0.252 s  c1 asks the store to write 1, with token 1
  0.252 s  store → c1: written (token 1)
  0.265 s  The store confirms c1’s write
  0.365 s  c1 asks again
  0.365 s  c1 → lock: request 2
  0.374 s  c1 asks for the lock

Opens this run in VS Code (give the user this link, unchanged): LINK`,
    );
    assert.equal(run.session.type, 'lease');
    assert.equal(run.session.branches[0]!.schedule.length, 2);
  });

  it('look for a run that breaks the claim, whatever else goes wrong', async () => {
    const scenario = `scenario "Twice"
      system messaging {
        orders 0, duplicates not-stopped, latency-min 10ms, latency-max 10ms, redelivery-timeout 50ms, max-deliveries 0
      }
      until 1s
      at 100ms { producer does "order A" }
      never "Nobody crashes.": crash happens`;
    const { text } = await call('dsim_run_scenario', { scenario });
    assert.match(
      text,
      /^"Twice" \(messaging\) ran once with seed 1, .*\n1 of them violated one of the simulation's properties/,
    );
    assert.match(text, /\nAlso:\n- With seed 1: An order was handled twice \(handled-once\): /);
    assert.doesNotMatch(text, /violated in no run: .*Handled once/);
    assert.match(
      await textOf('dsim_find_failing_run', { scenario, seeds: 5 }),
      /^No run of "Twice" breaks one of its claims, [^]*\nAlso:\n- With seed 1 and 4 more: An order was handled twice/,
    );
    const unclaimed = scenario.replace(/never.*/, '');
    assert.match(
      await textOf('dsim_find_failing_run', { scenario: unclaimed, seeds: 5 }),
      /^"Twice" fails with seed 1, found after 5 runs\.\nhandled-once\. /,
    );
  });

  it('say that a search without a result is no proof', async () => {
    const scenario = 'scenario "Calm" system lease { pieces 1 } until 2s never: crash happens';
    const report = `No run of "Calm" breaks one of its claims, in 25 runs with different seeds. That isn’t a proof. More faults, more clients or a longer run may still find one.

Not checked:
- The user's own code or SQL: this ran the simulation's built-in clients. dsim_check_flow takes theirs.`;
    assert.deepEqual(await call('dsim_find_failing_run', { scenario, seeds: 25 }), {
      isError: false,
      text: report,
      structured: { verdict: 'no failure found', report },
    });
  });

  it('point to the exhaustive search if random runs miss a flaw', async () => {
    const scenario = 'scenario "A" system raft { flaw votes-for-whoever-asks } until 500ms';
    assert.match(await textOf('dsim_find_failing_run', { scenario, seeds: 1 }), /\n- Every order .*dsim_search_states/);
  });

  it('call a scenario undecided if its faults never happened', async () => {
    const scenario = 'scenario "A" system raft until 500ms when some server has term = 9 { crash n1 }';
    for (const name of ['dsim_run_scenario', 'dsim_find_failing_run']) {
      const { text, structured } = await call(name, { scenario, seeds: 1 });
      assert.match(text, /Not tested: None of the scenario's faults happened/);
      assert.equal(structured.verdict, 'undecided');
    }
  });

  it('give no claim a tick if the scenario stops halfway', async () => {
    const scenario = `scenario "A" system raft until 500ms
      at 1ms { crash n1 wait until crash happens restart n1 } finally "Up.": n2 is up`;
    const { text, structured } = await call('dsim_run_scenario', { scenario });
    assert.match(text, /- undecided: Up\.[^]*Not tested: The scenario stopped halfway, at "wait until crash happens"/);
    assert.equal(structured.verdict, 'undecided');
  });

  it('give the values of the shrunk run above its story', async () => {
    const scenario = `scenario "A" system raft { nodes 3, clients 0, flaw forgets-its-vote-in-a-crash,
        latency-min 10ms, latency-max 10ms, election-timeout-min 10s, election-timeout-max 10s }
      until 1s
      at 1ms { partition n1 from n2 from n3 fire election of n1 fire election of n2 wait 50ms heal }
      at 100ms { cut n1 to n2 cut n2 to n1 fire election of n1 wait 25ms crash n3 restart n3 fire election of n2 }`;
    assert.match(runTrial(compileOrThrow(scenario), 1).failures[0].why, /term 2/);
    const text = await textOf('dsim_find_failing_run', { scenario, seeds: 1 });
    assert.match(text, /\nelection-safety\. .*term 1/);
    assert.doesNotMatch(text, /term 2/);
  });

  it('judge a history, and suggest another way to read it', async () => {
    const operations = [
      { process: 'c1', f: 'read', output: 0, call: 1, return: 2 },
      { process: 'c1', f: 'write', value: 5, call: 3, return: 6 },
      { process: 'c2', f: 'read', output: 5, call: 4, return: 5 },
    ];
    const history = operations.map((operation) => JSON.stringify(operation)).join('\n');
    assert.equal(
      await textOf('dsim_judge_history', { history }),
      `3 operations of a compare-and-set register, written as json.
Covered: 2 results show the effect of a write.

VIOLATED: the history is not linearizable.

This operation returned a value that was never written:
  line 1  process c1  read → 0

The history holds if 0 is the initial value: set "initial" to 0 if that is so.`,
    );
    assert.match(
      await textOf('dsim_judge_history', { history, initial: 0 }),
      /\nHOLDS: the history is linearizable\.\n/,
    );
    assert.deepEqual(await call('dsim_judge_history', { history: '{"f": "read", "call": 1}' }), {
      isError: true,
      text: 'Line 1, column 1: this operation has no "process", which says who did it. Write one operation a line, such as {"process": 1, "f": "write", "key": "x", "value": 5, "call": 10, "return": 14}; a read has "output" instead of "value".',
    });
  });

  it('search the course', async () => {
    const search = (query: string) => textOf('dsim_search_course', { query });
    assert.equal(await search('old tokens'), 'Lesson "Fencing" (topic: Locks)\nThe resource rejects old tokens.');
    assert.equal(await search('quorum'), 'The course has nothing about "quorum". Try other words, or fewer.');
  });

  it('give the best three of eight hits in full, up to a limit', async () => {
    const text = `Begin. A lease ends. ${'More. '.repeat(250)}`;
    const lesson = { kind: 'lesson', packId: 'core', itemId: null, title: 'A', topic: 'B', text } as const;
    const index = await SearchIndex.of(Array.from({ length: 9 }, (_, index) => ({ ...lesson, topicId: `${index}` })));
    const answer = await call('dsim_search_course', { query: 'lease' }, undefined, { course: async () => index });
    const full = `${text.slice(0, 1_500)}…`;
    const short = index.find('lease')[0]!.excerpt;
    const hits = Array.from({ length: 8 }, (_, index) => `Lesson "A" (topic: B)\n${index < 3 ? full : short}`);
    assert.equal(answer.text, hits.join('\n\n'));
  });

  it('say what to do if their time is up', async () => {
    const stopped: Pick<ToolContext, 'pool'> = {
      async pool(scenes, size) {
        const pool = await context.pool(scenes, size);
        pool.stop();
        return pool;
      },
    };
    const timeIsUp = 'The time of 45 s is up. Let less happen in the scenario, end it sooner, or take fewer seeds.';
    const { text } = await call('dsim_run_scenario', { scenario: WORK }, undefined, stopped);
    const lines = text.split('\n');
    assert.equal(lines[1], `That is only a part of 3 runs. ${timeIsUp}`);
    assert.deepEqual(lines.at(-1), timeIsUp);
    assert.doesNotMatch(text, /No run failed|holds|violated in no run/);
    assert.deepEqual(await call('dsim_judge_history', { history: '' }, undefined, stopped), {
      isError: true,
      text: 'The history is too hard to decide in time. Use fewer operations, or one key at a time.',
    });
    const search = await call('dsim_find_failing_run', { scenario: 'scenario "A" system lease' }, undefined, stopped);
    assert.match(search.text, /^No run of "A" finished, so nothing was checked\./);
    assert.equal(search.structured.verdict, 'undecided');
  });

  it('stop at once when they are cancelled', async () => {
    const stopping = new AbortController();
    const scenario = 'scenario "Long" system raft seeds 1..400 until 5min finally: some server is leader';
    const running = call('dsim_run_scenario', { scenario }, stopping.signal);
    stopping.abort();
    await assert.rejects(running, { name: 'AbortError' });
    await assert.rejects(call('dsim_search_course', { query: 'x' }, stopping.signal), { name: 'AbortError' });
  });

  it('describe a simulation that has no example with one that runs', () => {
    const { example: _, ...plain } = simulations.get('gossip')!;
    assert.deepEqual(runTrial(compileOrThrow(exampleOf(plain)), 1).failures, []);
  });

  for (const [type, definition] of simulations)
    it(`describe ${type} with an example that runs as claimed`, async () => {
      const scenario = exampleOf(definition);
      const scene = compileOrThrow(scenario);
      assert.equal(scene.system.type, type);
      for (const seed of [scene.seeds.first, scene.seeds.last]) {
        const { failures, doubts } = runTrial(scene, seed);
        assert.deepEqual(failures, []);
        assert.deepEqual(doubts, []);
      }
      const answer = await call('dsim_describe_simulation', { simulation: type });
      assert.ok(answer.text.includes(scenario) && answer.text.includes(`### Parameters of ${type}`));
      const whole = await readWhole(answer);
      for (const list of ['Events', 'Messages', 'Timers']) assert.ok(whole.includes(`### ${list} of ${type}`), list);
    });

  it('describe themselves with scenarios that run as claimed', () => {
    const examples = tools.flatMap(({ description }) => /^scenario "(?:.+\n)+/m.exec(description) ?? []);
    assert.equal(examples.length, 2);
    for (const example of examples) assert.deepEqual(runTrial(compileOrThrow(example), 1).failures, []);
  });

  it('list all simulations and explain the language', async () => {
    const text = await readWhole(await call('dsim_describe_simulation', {}));
    for (const type of simulations.keys()) assert.ok(text.includes(`\n- ${type}: `), type);
    assert.ok(text.includes('\n- always: CONDITION: The condition is true after every step.'));
  });

  it('start no threads for a scenario with mistakes', async () => {
    const answer = await call('dsim_run_scenario', { scenario: 'scenario' }, undefined, { pool: () => assert.fail() });
    assert.match(answer.text, /^The scenario has mistakes/);
  });
});
