// @tag slow
import assert from 'node:assert/strict';
import type { WorkerPool } from '#simulation/workers/worker-pool.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { carryOutBatch, countOf, seedsIn } from '#simulation/scenario/batch.ts';
import { buildCounterexample } from '#simulation/scenario/failing/counterexample.ts';
import type { ScenarioTrial } from '#simulation/scenario/trial.ts';
import { replayRun } from '#harness/sessions.ts';
import { readStoredRun } from '#simulation/sessions/stored-run.ts';
import { runDsim } from './support.ts';

const GOES = 'scenario "It goes"\nsystem raft\nuntil 2s\nat 1s { crash n1 }\nfinally: n1 is crashed\n';
const FAILS =
  'scenario "It <fails>"\nsystem raft\nseeds 3..5\nuntil 2s\nat 1s { crash n1 }\nnever "n1 \\u0007 \\"crashes\\"": n1 is crashed\n';
/** A scenario that fails with some seeds, and needs only some of its faults for that. */
const FLAKY =
  'scenario "Flaky"\nsystem raft\nseeds 1..20\nuntil 4s\nfaults hostile from 500ms until 3s\nnever "n1 crashes.": occurrences of crash at n1 >= 2\n';
/** A scenario that varies two parameters. */
const SWEPT =
  'scenario "Swept"\nsystem raft\nseeds 1..4\nuntil 400ms\nsweep pre-vote off, on\nsweep nodes 3, 5\nplot "First leader": time of first leader\nfinally "Soon.": time of first leader <= 240ms\n';
const FILES: Readonly<Record<string, string>> = {
  'goes.dsim': GOES,
  'fails.dsim': FAILS,
  'flaky.dsim': FLAKY,
  'swept.dsim': SWEPT,
};

/** A pool that does its work in the calling thread, the last batch first. */
function poolHere(scenes: readonly Scene[], isStopped: () => boolean): Partial<WorkerPool> {
  return {
    carryOut: async (batches, onResult) => {
      for (const batch of batches.toReversed()) if (!isStopped()) onResult(carryOutBatch(scenes, batch));
    },
    counterexample: async (of, isShrunk) => buildCounterexample(scenes[of.scene]!, of, isShrunk),
    stop: () => undefined,
  };
}

interface Circumstances {
  /** Files to add to `FILES`. */
  readonly files?: Readonly<Record<string, string>>;
  /** The command is interrupted after this many runs. */
  readonly interruptedAfter?: number;
  readonly isReadOnly?: boolean;
  /** The nodes run a program, which shows these fields with each seed, and no run fails. */
  readonly shown?: (seed: number) => readonly string[];
  /** Makes up the result of each run, as an alternative to `shown`. */
  readonly trial?: (seed: number) => Partial<ScenarioTrial>;
}

/** Makes up the results of runs. */
function madeUpPool({ shown, trial }: Circumstances): Partial<WorkerPool> {
  return {
    counterexample: async () => undefined,
    carryOut: async (batches, onResult) => {
      for (const { scene, seeds } of batches) {
        const all = seedsIn(seeds);
        const trials = trial ? all.map((seed) => ({ seed, failures: [], doubts: [], values: [], ...trial(seed) })) : [];
        onResult({
          scene,
          done: countOf(seeds),
          failed: trials.filter(({ failures }) => failures.length > 0),
          noted: trials.filter(({ failures }) => failures.length === 0),
          ...(shown && { shown: all.flatMap(shown).map((name) => ({ kind: 'field', name, holds: ['number'] })) }),
        });
      }
    },
    stop: () => undefined,
  };
}

function run(line: string, circumstances: Circumstances = {}) {
  const { files = {}, interruptedAfter = Infinity, isReadOnly, shown, trial } = circumstances;
  let interrupt = (): void => undefined;
  let isStopped = false;
  return runDsim(line.split(' '), {
    builtInPack: '',
    readFile: (file) => files[file] ?? FILES[file] ?? assert.fail('no such file'),
    ...(isReadOnly && { writeFile: (file) => assert.fail(`EROFS: read-only file system, open '${file}'`) }),
    progress: (_, done) => void (done >= interruptedAfter && interrupt()),
    pool: (scenes) => (shown || trial ? madeUpPool(circumstances) : poolHere(scenes, () => isStopped)) as WorkerPool,
    onInterrupt: (listener) => {
      interrupt = () => {
        isStopped = true;
        listener();
      };
      return () => undefined;
    },
  });
}

describe('a scenario with fields that no run of its program has shown', () => {
  const files = {
    'mine.dsim': `scenario "Mine"
system "./mine"
seeds 1..2
until 1s
never: some node has trem > 5
never: some node is leadre or has lag > 5
`,
  };
  /** The second run shows more than the first. */
  const shown = (seed: number) => (seed === 1 ? ['term'] : ['term', 'lag']);
  const SAID = `Mine (mine.dsim)
  ran without errors with 2 seeds (1 to 2).
  FAILED: mine.dsim:5:22: No node has shown a field "trem". They show lag and term. Did you mean term?
  mine.dsim:6:21: No node was ever "leadre". They show no roles: a field called "role" or "state" would hold one.

1 of 1 scenario failed.`;

  it('fails, and lists their positions', async () => {
    const { exitCode, printed, written } = await run('run mine.dsim --junit tests.xml', { files, shown });
    assert.equal(exitCode, 1);
    assert.deepEqual(printed, SAID);
    assert.match(written['tests.xml']!, /<testsuites [^>]*tests="3" failures="1"/);
  });

  it('is judged when all shards are merged', async () => {
    const reports: Record<string, string> = {};
    for (const shard of ['1/2', '2/2']) {
      const { exitCode, written } = await run(`run mine.dsim --shard ${shard} --json r.json`, { files, shown });
      assert.equal(exitCode, 0);
      reports[`${shard[0]}.json`] = written['r.json']!;
    }
    const { exitCode, printed } = await run('merge 1.json 2.json', { files: reports });
    assert.equal(exitCode, 1);
    assert.deepEqual(printed, SAID);
  });
});

describe('runs that are undecided, or that fail in several ways', () => {
  const doubts = [{ step: 3, time: 4, what: 'It is linearizable.', claim: 0 }];
  const failure = {
    step: 1,
    time: 2_000,
    kind: 'statement',
    what: 'crash',
    why: 'Nobody leads.',
    claim: null,
  } as const;

  /** @returns what is printed, which has to be the same after merging two shards */
  async function printed(trial: NonNullable<Circumstances['trial']>, args: string): Promise<string> {
    const shard = async (of: string) => run(`run ${args} --shard ${of} --json o.json`, { trial });
    const [whole, one, other] = await Promise.all([shard('1/1'), shard('1/2'), shard('2/2')]);
    const files = { one: one.written['o.json']!, other: other.written['o.json']! };
    assert.deepEqual(await run('merge one other --json o.json', { files }), whole);
    return whole.printed;
  }

  it('are listed with their first ten seeds', async () => {
    assert.equal(
      await printed(() => ({ doubts }), 'goes.dsim --seeds 1..11'),
      `It goes (goes.dsim)
  did not fail with 11 seeds (1 to 11).
  With 11 seeds, a check ran out of budget, so this is undecided: 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 and 1 more
    It is linearizable.

1 scenario: none failed, 1 undecided.`,
    );
    const trial = (seed: number) =>
      seed === 1
        ? { doubts }
        : { failures: [seed < 4 ? failure : { ...failure, kind: 'property' as const }], verdict: ['It lost a write.'] };
    assert.equal(
      await printed(trial, 'goes.dsim --seeds 1..4'),
      `It goes (goes.dsim)
  FAILED with 3 of 4 seeds (1 to 4): 2, 3, 4
    seed 2, at 0.002 s: Nobody leads. (with 2 seeds)
    seed 4, at 0.002 s: The property crash is violated: Nobody leads.
  It lost a write.
  With 1 seed, a check ran out of budget, so this is undecided: 1
    It is linearizable.

1 of 1 scenario failed.`,
    );
  });

  it("don't count as going as they say at any point", async () =>
    assert.match(
      await printed(() => ({ doubts, values: [1] }), 'swept.dsim'),
      /^ {2}did not fail at all 4 points, with 4 seeds \(1 to 4\) each\.\n {2}pre-vote off, nodes 3:\n {4}did not fail with /m,
    ));
});

describe('dsim run', () => {
  it('writes a run that opens unchanged, at its failure', async () => {
    const written = async (options: string) =>
      readStoredRun(JSON.parse((await run(`run fails.dsim ${options}`)).written['first.json']!));
    const whole = await written('--no-shrink --run first.json');
    assert.equal((await replayRun(whole)).deviation, null);
    assert.equal(whole.session.cursor.time, 1_000_000);
    const shrunk = await written('--run first.json');
    assert.equal((await replayRun(shrunk)).deviation, null);
    assert.equal(shrunk.session.cursor.time, 0);
    assert.deepEqual(shrunk.session.branches[0]?.schedule, [{ at: 0, action: { kind: 'crash', node: 0 } }]);
    assert.deepEqual((await run('run fails.dsim --no-run')).written, {});
  });

  it("reports failures even if the run can't be saved", async () => {
    const { exitCode, printed, complaints } = await run('run fails.dsim --no-shrink', { isReadOnly: true });
    assert.equal(exitCode, 1);
    assert.match(printed, /FAILED with 3 of 3 seeds/);
    assert.equal(
      complaints,
      "The run with seed 3 can't be saved: EROFS: read-only file system, open 'fails.dsim-run.json'. Pass a writable path to --run.",
    );
  });

  it('saves a failing run of a point', async () => {
    const { written } = await run('run swept.dsim --no-shrink --run first.json');
    const stored = readStoredRun(JSON.parse(written['first.json']!));
    assert.equal((await replayRun(stored)).deviation, null);
  });

  it('reports its progress when it is interrupted, and writes nothing', async () => {
    const { exitCode, printed, written } = await run('run goes.dsim fails.dsim --json o.json', { interruptedAfter: 2 });
    assert.equal(exitCode, 130);
    assert.deepEqual(written, {});
    assert.match(printed, /It goes \(goes\.dsim\)\n  was not started\./);
    assert.match(printed, /FAILED with 2 of 2 of 3 seeds \(3 to 5\): 4, 5\n/);
    assert.match(printed, /Interrupted after 2 of 4 runs; no files were written\.$/);
  });

  it('gives each JUnit case its own name, even if two files have the same title', async () => {
    const files = { 'again.dsim': GOES };
    const { written } = await run('run goes.dsim again.dsim swept.dsim --junit o.xml --no-run', { files });
    const cases = written['o.xml']!.match(/(?<=<testcase )classname=".*?" name=".*?"/g)!;
    assert.equal(new Set(cases).size, cases.length);
    assert.equal(cases[0], 'classname="It goes in goes.dsim" name="seed 1"');
  });
});

describe('dsim merge', () => {
  const OUTPUTS = '--json o.json --junit o.xml --plot o.svg';
  const RUN = `run goes.dsim flaky.dsim swept.dsim fails.dsim ${OUTPUTS}`;
  const runShards = async (of: number, line = RUN) => {
    const shards = await Promise.all(Array.from({ length: of }, (_, at) => run(`${line} --shard ${at + 1}/${of}`)));
    return Object.fromEntries(shards.map(({ written }, at) => [`${at + 1}.json`, written['o.json']!]));
  };
  const known = new Map<number, ReturnType<typeof runShards>>();
  /** Runs the shards once, and caches the results for all tests. */
  const shardsOf = (of: number): ReturnType<typeof runShards> => {
    const shards = known.get(of) ?? runShards(of);
    known.set(of, shards);
    return shards;
  };
  let whole: Awaited<ReturnType<typeof run>>;
  before(async () => void (whole = await run(RUN)));

  for (const count of [3, 7]) {
    it(`merges ${count} shards into the same report as a complete run`, async () => {
      assert.match(whole.printed, /Flaky \(flaky\.dsim\)\n  FAILED with \d+ of 20 seeds/);
      const files = await shardsOf(count);
      const merged = await run(`merge ${Object.keys(files).reverse().join(' ')} ${OUTPUTS}`, { files });
      assert.deepEqual(merged.exitCode, whole.exitCode);
      assert.deepEqual(merged.printed, whole.printed);
      for (const file of ['o.json', 'o.xml', 'o.svg']) assert.equal(merged.written[file], whole.written[file]);
    });
  }

  it('merges shards from Windows with those from other systems', async () => {
    const shardAt = async (file, shard) =>
      (await run(`run ${file} --json o.json --shard ${shard}/2`, { files: { [file]: SWEPT } })).written['o.json'];
    const files = { one: await shardAt('a/b.dsim', 1), other: await shardAt('a\\b.dsim', 2) };
    const { complaints, printed } = await run('merge one other', { files });
    assert.equal(complaints, '');
    assert.match(printed, /Swept/);
  });

  it('distributes the seeds of all files evenly', async () => {
    const counts = Object.values(await shardsOf(4)).map((text) =>
      (JSON.parse(text) as { scenarios: { passed: number; failed: unknown[] }[] }).scenarios.reduce(
        (sum, { passed, failed }) => sum + passed + failed.length,
        0,
      ),
    );
    assert.deepEqual(counts, [10, 10, 10, 10]);
  });

  it("refuses reports that aren't all the shards of one run", async () => {
    const [three, four, others] = await Promise.all([shardsOf(3), shardsOf(4), runShards(3, `${RUN} --seeds 1..9`)]);
    const refuses = async (args: string, why: RegExp, second = '') => {
      const { exitCode, complaints, printed } = await run(`merge ${args}`, { files: { ...three, second } });
      assert.equal(exitCode, 2, complaints);
      assert.equal(printed, '', complaints);
      assert.match(complaints, why);
    };
    const changed = (from: string, to: string): string => three['2.json']!.replace(from, to);
    for (const [second, why] of [
      [
        four['2.json'],
        /^1\.json is from a run with 3 shards, and second from one with 4\. Merge the shards of a single run\.$/,
      ],
      [others['2.json'], /^goes\.dsim has seeds 1 to 1 in 1\.json and 1 to 9 in second/],
      [changed('"flaky.dsim"', '"other.dsim"'), /^Scenario 2 is flaky\.dsim in 1\.json and other\.dsim in second/],
      [changed('"title": "Flaky"', '"title": "Flakier"'), /^flaky\.dsim has changed/],
      [changed('"engine": ', '"engine": 9'), /^second was written with version/],
      [changed('"passed": ', '"passed": 9'), /the file was edited or truncated/],
      [changed('"first": 2', '"first": 4'), /^second does not have all points of "Swept"/],
    ] as const)
      await refuses('1.json second 3.json', why, second);
    await refuses('3.json', /^Shards are missing: 1\/3, 2\/3\.$/);
    await refuses('second', /^second isn.t a report from "dsim run --json" in version 3/, '{}');
    await refuses('none.json', /^none\.json can't be read/);
    await refuses('1.json --seeds 1', /^Unknown option '--seeds'/);
  });
});
