import assert from 'node:assert/strict';
import { dsim } from '../../src/cli/dsim.ts';
import type { WorkerPool } from '../../src/running/worker-pool.ts';
import type { Scene } from '../../src/engine/scene/scene.ts';
import { carryOutBatch, countOf, seedsIn } from '../../src/scenario/batch.ts';
import { counterexampleOf } from '../../src/scenario/failing/counterexample.ts';
import type { Trial } from '../../src/scenario/trial.ts';
import { replayRun } from '../harness/sessions.ts';
import { readStoredRun } from '../../src/sessions/stored-run.ts';
import { readXml } from './xml.ts';

const GOES = 'scenario "It goes"\nsystem raft\nuntil 2s\nat 1s { crash n1 }\nfinally: n1 is crashed\n';
const FAILS =
  'scenario "It <fails>"\nsystem raft\nseeds 3..5\nuntil 2s\nat 1s { crash n1 }\nnever "n1 \\u0007 \\"crashes\\"": n1 is crashed\n';
/** Fails with some seeds, and needs only some of its faults for that. */
const FLAKY =
  'scenario "Flaky"\nsystem raft\nseeds 1..20\nuntil 4s\nfaults hostile from 500ms until 3s\nnever "n1 crashes.": occurrences of crash at n1 >= 2\n';
/** Varies two parameters. */
const SWEPT =
  'scenario "Swept"\nsystem raft\nseeds 1..4\nuntil 400ms\nsweep pre-vote off, on\nsweep nodes 3, 5\nplot "First leader": time of first leader\nfinally "Soon.": time of first leader <= 240ms\n';
const FILES: Readonly<Record<string, string>> = {
  'goes.dsim': GOES,
  'fails.dsim': FAILS,
  'flaky.dsim': FLAKY,
  'swept.dsim': SWEPT,
  'wrong.dsim': 'scenario "a"\nsystem raft\nat 1s { crash n9 }',
};

interface Result {
  readonly exitCode: number;
  readonly printed: string;
  readonly complaints: string;
  readonly written: Readonly<Record<string, string>>;
}

/** Does its work in the calling thread, the last batch first. */
function poolHere(scenes: readonly Scene[], isStopped: () => boolean): WorkerPool {
  return {
    carryOut: async (batches, onResult) => {
      for (const batch of batches.toReversed()) if (!isStopped()) onResult(carryOutBatch(scenes, batch));
    },
    counterexample: async (of, isShrunk) => counterexampleOf(scenes[of.scene]!, of, isShrunk),
    account: () => assert.fail('No command tells what happened.'),
    play: () => assert.fail('No command opens a panel.'),
    judge: () => assert.fail('Histories are judged without threads.'),
    overview: () => assert.fail('No design is run here.'),
    whatBreaks: () => assert.fail('No design is run here.'),
    compare: () => assert.fail('No design is run here.'),
    tryOut: () => assert.fail('No design is run here.'),
    replay: () => assert.fail('No command opens a panel.'),
    stop: () => undefined,
  };
}

interface Circumstances {
  /** Files besides those above. */
  readonly files?: Readonly<Record<string, string>>;
  /** Is interrupted after this many runs. */
  readonly interruptedAfter?: number;
  readonly isReadOnly?: boolean;
  /** The nodes run a program, which shows these fields with each seed, and no run fails. */
  readonly shown?: (seed: number) => readonly string[];
  /** Instead, each run ends like this. */
  readonly trial?: (seed: number) => Partial<Trial>;
}

async function runIn(
  { files = {}, interruptedAfter = Infinity, isReadOnly = false, shown, trial }: Circumstances,
  ...args: string[]
): Promise<Result> {
  const result = {
    printed: '',
    complaints: '',
    written: {} as Record<string, string>,
  };
  let interrupt = (): void => undefined;
  let isStopped = false;
  const exitCode = await dsim(args, {
    scripts: { grading: '', scenarios: '', programs: '', diagrams: '' },
    built: '',
    builtInPack: '',
    types: { dsim: '', grading: '' },
    expand: (pattern) => [pattern],
    readFile: (file) => {
      const text = files[file] ?? FILES[file];
      if (text === undefined) throw new Error('no such file');
      return text;
    },
    writeFile: (file, text) => {
      if (isReadOnly) throw new Error(`EROFS: read-only file system, open '${file}'`);
      result.written[file] = text;
    },
    print: (text) => void (result.printed += text),
    complain: (text) => void (result.complaints += text),
    cores: 3,
    isWatched: true,
    progress: (_, done) => void (done >= interruptedAfter && interrupt()),
    pool: (scenes) => {
      const pool = poolHere(scenes, () => isStopped);
      if (!shown && !trial) return pool;
      return {
        ...pool,
        counterexample: async () => undefined,
        carryOut: async (batches, onResult) => {
          for (const { scene, seeds } of batches) {
            const trials = trial
              ? seedsIn(seeds).map((seed) => ({ seed, failures: [], doubts: [], values: [], ...trial(seed) }))
              : [];
            onResult({
              scene,
              done: countOf(seeds),
              failed: trials.filter(({ failures }) => failures.length > 0),
              noted: trials.filter(({ failures }) => failures.length === 0),
              ...(shown && {
                shown: seedsIn(seeds)
                  .flatMap(shown)
                  .map((name) => ({ kind: 'field', name, holds: ['number'] })),
              }),
            });
          }
        },
      };
    },
    onInterrupt: (listener) => {
      interrupt = () => {
        isStopped = true;
        listener();
      };
      return () => undefined;
    },
  });
  return { exitCode, ...result };
}

const run = (...args: string[]): Promise<Result> => runIn({}, ...args);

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
  runs without a failure, with 2 seeds (1 to 2).
  FAILED: mine.dsim:5:22: No node has shown a field "trem". They show lag and term. Did you mean term?
  mine.dsim:6:21: No node was ever "leadre". They show no roles: a field called "role" or "state" would hold one.

1 scenario: 1 does not go as it says.`;

  it('fails, and lists their positions', async () => {
    const { exitCode, printed, written } = await runIn({ files, shown }, 'run', 'mine.dsim', '--junit', 'tests.xml');
    assert.deepEqual([exitCode, printed], [1, SAID]);
    const { attributes } = readXml(written['tests.xml']!);
    assert.deepEqual([attributes['tests'], attributes['failures']], ['3', '1']);
  });

  it('is judged when all shards are merged', async () => {
    const reports: Record<string, string> = {};
    for (const shard of ['1/2', '2/2']) {
      const { exitCode, written } = await runIn(
        { files, shown },
        'run',
        'mine.dsim',
        '--shard',
        shard,
        '--json',
        'r.json',
      );
      assert.equal(exitCode, 0);
      reports[`${shard[0]}.json`] = written['r.json']!;
    }
    const { exitCode, printed } = await runIn({ files: reports }, 'merge', '1.json', '2.json');
    assert.deepEqual([exitCode, printed], [1, SAID]);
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
  async function printed(trial: NonNullable<Circumstances['trial']>, ...args: string[]): Promise<string> {
    const shard = async (of: string) => runIn({ trial }, 'run', ...args, '--shard', of, '--json', 'o.json');
    const [whole, one, other] = await Promise.all([shard('1/1'), shard('1/2'), shard('2/2')]);
    const files = { one: one.written['o.json']!, other: other.written['o.json']! };
    assert.deepEqual(await runIn({ files }, 'merge', 'one', 'other', '--json', 'o.json'), whole);
    return whole.printed;
  }

  it('are listed with their first ten seeds', async () => {
    assert.equal(
      await printed(() => ({ doubts }), 'goes.dsim', '--seeds', '1..11'),
      `It goes (goes.dsim)
  does not fail, with 11 seeds (1 to 11).
  With 11 seeds a check was not decided within its budget, so nobody knows whether this holds: 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 and 1 more
    It is linearizable.

1 scenario: none fails, and of 1 it was not decided with all seeds.`,
    );
    const trial = (seed: number) =>
      seed === 1
        ? { doubts }
        : { failures: [seed < 4 ? failure : { ...failure, kind: 'property' as const }], verdict: ['It lost a write.'] };
    assert.equal(
      await printed(trial, 'goes.dsim', '--seeds', '1..4'),
      `It goes (goes.dsim)
  FAILED with 3 of 4 seeds (1 to 4): 2, 3, 4
    seed 2, at 0.002 s: Nobody leads. (with 2 seeds)
    seed 4, at 0.002 s: The property crash is violated: Nobody leads.
  It lost a write.
  With 1 seed a check was not decided within its budget, so nobody knows whether this holds: 1
    It is linearizable.

1 scenario: 1 does not go as it says.`,
    );
  });

  it("don't count as going as they say at any point", async () =>
    assert.match(
      await printed(() => ({ doubts, values: [1] }), 'swept.dsim'),
      /^ {2}does not fail at all 4 points, with 4 seeds \(1 to 4\) each\.\n {2}pre-vote off, nodes 3:\n {4}does not fail, /m,
    ));
});

describe('dsim run', () => {
  it('writes a run that opens unchanged, at its failure', async () => {
    const written = async (...options: string[]) =>
      readStoredRun(
        JSON.parse((await run('run', 'fails.dsim', ...options, '--run', 'first.json')).written['first.json']!),
      );
    const whole = await written('--no-shrink');
    assert.equal((await replayRun(whole)).deviation, null);
    assert.equal(whole.session.cursor.time, 1_000_000);
    const shrunk = await written();
    assert.equal((await replayRun(shrunk)).deviation, null);
    assert.deepEqual(
      [shrunk.session.cursor.time, shrunk.session.branches[0]?.schedule],
      [0, [{ at: 0, action: { kind: 'crash', node: 0 } }]],
    );
    assert.deepEqual((await run('run', 'fails.dsim', '--no-run')).written, {});
  });

  it("reports failures even if the run can't be saved", async () => {
    const { exitCode, printed, complaints } = await runIn({ isReadOnly: true }, 'run', 'fails.dsim', '--no-shrink');
    assert.equal(exitCode, 1);
    assert.match(printed, /FAILED with 3 of 3 seeds/);
    assert.equal(
      complaints,
      "The run with seed 3 can't be saved: EROFS: read-only file system, open 'fails.dsim-run.json'. Name a file that can be written with --run.",
    );
  });

  it('saves a failing run of a point', async () => {
    const { written } = await run('run', 'swept.dsim', '--no-shrink', '--run', 'first.json');
    const stored = readStoredRun(JSON.parse(written['first.json']!));
    assert.equal((await replayRun(stored)).deviation, null);
  });

  it('reports its progress when it is interrupted, and writes nothing', async () => {
    const { exitCode, printed, written } = await runIn(
      { interruptedAfter: 2 },
      'run',
      'goes.dsim',
      'fails.dsim',
      '--json',
      'o.json',
    );
    assert.deepEqual([exitCode, written], [130, {}]);
    assert.match(printed, /It goes \(goes\.dsim\)\n  was not begun\./);
    assert.match(printed, /FAILED with 2 of 2 of 3 seeds \(3 to 5\): 4, 5\n/);
    assert.match(printed, /Interrupted after 2 of 4 runs; no files were written\.$/);
  });

  it('gives each JUnit case its own name, even if two files have the same title', async () => {
    const { written } = await runIn(
      { files: { 'again.dsim': GOES } },
      'run',
      'goes.dsim',
      'again.dsim',
      'swept.dsim',
      '--junit',
      'o.xml',
      '--no-run',
    );
    const cases = readXml(written['o.xml']!).children.flatMap(({ children }) =>
      children.map(({ attributes }) => `${attributes['classname']} ${attributes['name']}`),
    );
    assert.equal(new Set(cases).size, cases.length);
    assert.equal(cases[0], 'It goes in goes.dsim seed 1');
  });
});

const OUTPUTS = ['--json', 'o.json', '--junit', 'o.xml', '--plot', 'o.svg'];

describe('dsim merge', () => {
  const FILES_RUN = ['goes.dsim', 'flaky.dsim', 'swept.dsim', 'fails.dsim'];
  const outputs = async (...args: string[]) => {
    const { exitCode, printed, written } = await run(...args, ...OUTPUTS);
    return { exitCode, printed, json: written['o.json']!, junit: written['o.xml']!, plot: written['o.svg']! };
  };
  const runShards = async (of: number, ...options: string[]) => {
    const shards = Array.from({ length: of }, (_, position) =>
      outputs('run', ...FILES_RUN, '--shard', `${position + 1}/${of}`, ...options),
    );
    return Object.fromEntries((await Promise.all(shards)).map(({ json }, position) => [`${position + 1}.json`, json]));
  };
  const known = new Map<number, ReturnType<typeof runShards>>();
  /** Runs them once for all tests. */
  const shardsOf = (of: number): ReturnType<typeof runShards> => {
    const shards = known.get(of) ?? runShards(of);
    known.set(of, shards);
    return shards;
  };
  let whole: Awaited<ReturnType<typeof outputs>>;
  before(async () => {
    whole = await outputs('run', ...FILES_RUN);
  });

  for (const count of [3, 7]) {
    it(`merges ${count} shards into the same report as a complete run`, async () => {
      assert.match(whole.printed, /Flaky \(flaky\.dsim\)\n  FAILED with \d+ of 20 seeds/);
      const files = await shardsOf(count);
      const names = Object.keys(files).reverse();
      const { exitCode, printed, written } = await runIn({ files }, 'merge', ...names, ...OUTPUTS);
      assert.deepEqual(
        { exitCode, printed, json: written['o.json'], junit: written['o.xml'], plot: written['o.svg'] },
        whole,
      );
    });
  }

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
    const [three, four, others] = await Promise.all([shardsOf(3), shardsOf(4), runShards(3, '--seeds', '1..9')]);
    const files: Record<string, string> = {
      ...three,
      'four.json': four['2.json']!,
      'others.json': others['2.json']!,

      'no.json': '{}',
    };
    const changed = (name: string, from: string, to: string): void => {
      assert.ok(three['2.json']!.includes(from));
      files[name] = three['2.json']!.replace(from, to);
    };
    changed('moved.json', '"file": "flaky.dsim"', '"file": "other.dsim"');
    changed('edited.json', '"title": "Flaky"', '"title": "Flakier"');
    changed('older.json', '"engine": ', '"engine": 9');
    changed('few.json', '"first": 2', '"first": 4');
    changed('more.json', '"passed": ', '"passed": 9');
    const merging = (...names: string[]) => complaintIn({ files }, 'merge', ...names);
    assert.equal(await merging('3.json'), 'Shards are missing: 1/3, 2/3.');
    assert.equal(
      await merging('1.json', 'four.json', '3.json'),
      '1.json is of a run in 3 shards and four.json of one in 4: merge the shards of one run.',
    );
    assert.match(
      await merging('1.json', 'others.json', '3.json'),
      /^goes\.dsim was to be run with seeds 1 to 1 in 1\.json and 1 to 9 in others\.json/,
    );
    assert.match(
      await merging('1.json', 'moved.json', '3.json'),
      /^Scenario 2 is flaky\.dsim in 1\.json and other\.dsim in moved\.json/,
    );
    assert.match(await merging('1.json', 'edited.json', '3.json'), /^flaky\.dsim has changed/);
    assert.match(await merging('1.json', 'older.json', '3.json'), /^older\.json was written with version/);
    assert.match(await merging('1.json', 'more.json', '3.json'), /it was changed, or cut short/);
    assert.match(await merging('1.json', 'few.json', '3.json'), /^few\.json does not have all points of "Swept"/);
    assert.match(await merging('no.json'), /^no\.json is no report of "dsim run --json" of version 3/);
    assert.match(await merging('none.json'), /^none\.json can't be read/);
    assert.match(await complaint('merge', '1.json', '--seeds', '1'), /^Unknown option '--seeds'/);
  });
});

const complaint = (...args: string[]): Promise<string> => complaintIn({}, ...args);

async function complaintIn(circumstances: Circumstances, ...args: string[]): Promise<string> {
  const { exitCode, complaints, printed } = await runIn(circumstances, ...args);
  assert.deepEqual([exitCode, printed], [2, ''], complaints);
  return complaints;
}
