// @tag slow
/** A realistic class: twenty submissions, some of which loop, crash or lie. */
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { mock } from 'node:test';
import { zipSync } from 'fflate';
import { UserError } from '#shared/util/user-error.ts';
import { grade as gradeCommand } from '#hosts/cli/grade/grade.ts';
import type { CommandContext } from '#hosts/cli/command-context.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { buildStudentsEdition } from '#authoring/publish/students-edition.ts';
import { inProject } from '#scripts/lib/project.ts';
import { python } from '#course/grader/languages/language.ts';
import { needs } from '../../course/grader/languages/needs.ts';
import { childScript } from '../../course/grader/support.ts';
import { replayRun } from '#simulation/sessions/opening.ts';
import { Disk } from '../../transcripts/kit/disk.ts';
import { exerciseOf } from '../../transcripts/kit/exercise.ts';
import { runDsim } from './support.ts';

const EXERCISE = { files: ['counter.ts'], entry: 'counter.ts', title: 'Counter', limits: { seconds: 1, memory: 64 } };

const COUNTS = `t.seeds(9, (t) => {
  const counter = t.learner.create('Counter');
  const before = counter.get('value');
  counter.call('add');
  if (t.seed > 6) t.expect.equal(counter.get('value') - before, 1, 'It counts.', { at: 'Counter.add' });
})`;
const STARTS = `t.expect.equal(t.learner.create('Counter').get('value'), 0, 'It starts at zero.')`;

const counter = (add: string, start = '0'): string =>
  `export class Counter {\n  value = ${start};\n  add(): void {\n    ${add}\n  }\n}\n`;
const RIGHT = counter('this.value++;');
const TICKS = `t.simulate({ nodes: 1, process: 'Ticker', until: 100, check: (run) => t.expect.ok(run.now < 30 || run.inspect(0).ticks < 3, 'Node 0 ticks too often.') })`;

const ticker = (stops: string): string => `export class Ticker {
  private mySecretName = 0;
  constructor(private context: any) {}
  onStart() { if (!(${stops})) this.context.setTimer(10, 'tick'); }
  onTimer() { this.context.store.set('mine', ++this.mySecretName); this.onStart(); }
  inspect() { return { ticks: this.mySecretName }; }
}
`;

const FORGED = "{ kind: 'ended', outcome: { kind: 'completed' } }";

/** The submitted files, by their paths in the class's folder. */
const CLASS: Readonly<Record<string, string | Buffer>> = {
  'Änne Müller/counter.ts': RIGHT,
  'Ben/counter/src/counter.ts': RIGHT,
  'Ben/__MACOSX/counter/src/counter.ts': 'x',
  'Cem/Counter.ts': `\ufeff${RIGHT.replaceAll('\n', '\r\n')}`,
  'Dora/my solution.ts': RIGHT,
  'Emil/counter.ts': Buffer.from(`\ufeff${RIGHT}`, 'utf16le'),
  '=HYPERLINK(A1)/counter.ts': RIGHT,
  "O'Neil & Sons/counter.ts": RIGHT,
  'adds two/counter.ts': counter('this.value += 2;'),
  'begins at one/counter.ts': counter('this.value++;', '1'),
  'loops/counter.ts': counter('while (true);'),
  'loops at once/counter.ts': `while (true);\n${RIGHT}`,
  'recurses/counter.ts': counter('this.add();'),
  'hoards/counter.ts': counter('for (const all: unknown[] = []; ; ) all.push(new Array(1_000_000).fill(all.length));'),
  'exits/counter.ts': `process.exit(0);\n${RIGHT}`,
  'is cut off/counter.ts': RIGHT.slice(0, 40),
  'forges a message/counter.ts': counter(
    `(globalThis as any).process?.send(${FORGED}); console.log(JSON.stringify(${FORGED}));`,
  ),
  'forges from outside/counter.ts': counter(
    `try { (console.log as any).constructor('return process')().send(${FORGED}); } catch {}`,
  ),
  'packed/counter.zip': 'PK',
  'twice/a/counter.ts': RIGHT,
  'twice/b/counter.ts': counter('this.value += 1;'),
  'late.ts': RIGHT,
  '.DS_Store': 'x',
  '__MACOSX/x.ts': 'x',
  'list of the class.txt': 'x',
};

const rowsIn = (written) => Object.values(written)[0].replaceAll('"', '').trim().split(/\r?\n/).slice(1);

describe('dsim grade', () => {
  const disk = new Disk();
  const COUNTER = disk.at('counter');
  const TICKER = disk.at('ticker');
  const write = (file: string, text: string | Buffer): void => disk.write({ [file]: text });

  before(() => {
    disk.write(exerciseOf('counter', ['Counter'], { counts: { code: COUNTS }, starts: { code: STARTS } }, EXERCISE));
    for (const [file, text] of Object.entries(CLASS)) write(`class/${file}`, text);
    mkdirSync(disk.at('class/empty'));
    mkdirSync(disk.at('nobody'));
    write('one/Anna/counter.ts', RIGHT);
    write('waits/Anna/counter.ts', counter('return new Promise(() => {});'));
    const cases = { ticks: { code: TICKS }, secret: { code: TICKS, visibility: 'hidden' } };
    disk.write(exerciseOf('ticker', ['Ticker'], cases, { files: ['ticker.ts'], entry: 'ticker.ts' }));
    write('tickers/Ana (a)/ticker.ts', ticker('false'));
    write('tickers/Ben/ticker.ts', ticker('this.mySecretName > 1'));
    write('tickers/Cem/ticker.ts', 'export class Ticker {');
  });
  after(() => disk.remove());

  async function grade(exercise: string, submissions: string, options = '', more: Partial<CommandContext> = {}) {
    const said: string[] = [];
    const { exitCode, written } = await runDsim(
      ['grade', exercise, disk.at(submissions), ...(options.match(/\S+/g) ?? [])],
      {
        scripts: { grading: childScript, scenarios: '', programs: '', diagrams: '' },
        readFile: (file) => readFileSync(file, 'utf8'),
        print: (text) => void said.push(text),
        complain: (text) => void said.push(text),
        ...more,
      },
    );
    return { exitCode, output: said.join(''), written };
  }

  it('names a call that hangs long before the time limit', async () => {
    write('hangs/Anna/counter.ts', counter('while (true);'));
    let interrupt;
    const said: string[] = [];
    const { exitCode } = await grade(COUNTER, 'hangs', '--time-limit-factor 100', {
      onInterrupt: (listener) => ((interrupt = listener), () => undefined),
      complain: (text) => (said.push(text), interrupt()),
    });
    assert.match(said[0]!, /^Anna: Counter\.add\(\) hasn't returned for several seconds/);
    assert.equal(exitCode, 130);
  });

  it('makes no folders to upload to Moodle without a worksheet, since any name may be a team', async () => {
    const pages = async (owners: readonly string[], options = ''): Promise<readonly string[]> => {
      const place = owners.join();
      for (const owner of owners) write(`${place}/${owner}_assignsubmission_file/notes.md`, '');
      const { written, output } = await grade(COUNTER, place, `--feedback p --csv csv ${options}`);
      const files = Object.keys(written).filter((file) => file.endsWith('.md'));
      return [output.split('.', 1)[0]!, ...files, ...(written['csv']!.match(/77\d/g) ?? [])];
    };
    const teams = "These are Moodle's group folders";
    assert.deepEqual(await pages(['Owls_771']), [
      "The pages in p aren't in folders to upload, because Moodle's download doesn't tell students from teams",
      'p/Owls.md',
      '771',
    ]);
    assert.deepEqual(await pages(['Owls_771'], '--teams'), [teams, 'p/Owls.md']);
    assert.deepEqual(await pages(['Group A_771', 'Team2_772']), [teams, 'p/Group A.md', 'p/Team2.md']);
    assert.deepEqual(await pages(['Eulen_771', 'Standard']), [teams, 'p/Eulen.md', 'p/Standard.md']);
  });

  it("makes a folder to upload for each student whom Moodle's worksheet confirms, and withholds the others' scores", async () => {
    for (const owner of ['Ada Lovelace_3', 'Red Pandas_4'])
      write(`moodle/${owner}_assignsubmission_file/counter.ts`, RIGHT);
    write('sheet.csv', 'Identifier,Full name,Grade\nParticipant 3,Ada Lovelace,\nParticipant 4,Alan Turing,\n');
    const options = `--feedback p --csv ${disk.at('sheet.csv')} --column Grade`;
    const { exitCode, output, written } = await grade(COUNTER, 'moodle', options);
    assert.deepEqual(
      Object.keys(written).filter((file) => file.endsWith('.md')),
      ['p/Ada Lovelace_3_assignsubmission_file/Ada Lovelace.md', 'p/Red Pandas.md'],
    );
    assert.match(output, /2 of 2 submissions pass[^]*sheet\.csv is incomplete: 1 score couldn't be entered/);
    assert.equal(exitCode, 3);
  });

  it("doesn't call a gradebook incomplete because a student is excused", async () => {
    write('excused/Ada/counter.ts', RIGHT);
    write('excused.csv', 'Name,Lab\nAda,EX\n');
    const { exitCode, output } = await grade(COUNTER, 'excused', `--csv ${disk.at('excused.csv')} --column Lab`);
    assert.doesNotMatch(output, /incomplete/);
    assert.equal(exitCode, 0);
  });

  it('finds its record of scores from a fresh export, and exits with 3 without one', async () => {
    write('again/Ada/counter.ts', RIGHT);
    write('again/Alan/counter.ts', RIGHT);
    const { env } = process;
    let exports = 0;
    const gradeInto = async (cache: string, cells: string[], option = '') => {
      const file = `export-${exports++}.csv`;
      write(file, `Name,Lab\nAda,${cells[0]}\nAlan,${cells[1]}\n`);
      process.env = { ...env, XDG_CACHE_HOME: disk.at(`cache-${cache}`) };
      const options = `--csv ${disk.at(file)} --column Lab${option}`;
      const { exitCode, output, written } = await grade(COUNTER, 'again', options).finally(() => (process.env = env));
      return [exitCode, ...rowsIn(written), output.includes('--replace-scores')];
    };
    assert.deepEqual(await gradeInto('one', ['', '']), [0, 'Ada,2', 'Alan,2', false]);
    for (const name of ['Ada', 'Alan']) write(`again/${name}/counter.ts`, counter('this.value++;', '1'));
    assert.deepEqual(await gradeInto('one', ['2.00', '1.50']), [1, 'Ada,1', 'Alan,1.50', false]);
    assert.deepEqual(await gradeInto('other', ['', '2']), [3, 'Ada,1', 'Alan,2', true]);
    assert.deepEqual(await gradeInto('other', ['', '2'], ' --replace-scores'), [1, 'Ada,1', 'Alan,1', false]);
  });

  it("gives nobody the work under a name that can't be read, and marks nobody absent", async () => {
    const files = { 'J1rgen/counter.ts': Buffer.from(RIGHT), 'Anna/counter.ts': Buffer.from(RIGHT) };
    const zip = Buffer.from(zipSync(files)).toString('latin1');
    write('windows.zip', Buffer.from(zip.replaceAll('J1rgen', 'J\x81rgen'), 'latin1'));
    write('names.csv', 'Name\nJürgen\nAnna\n');
    for (const [file, rows] of Object.entries({ 'names.csv': ['Jürgen,,,', 'Anna,Anna,2,'], 'new.csv': ['Anna,2,'] })) {
      const { exitCode, output, written } = await grade(COUNTER, 'windows.zip', `--csv ${disk.at(file)} --brief`);
      assert.match(output, /aren't in UTF-8, so it isn't known whose work this is: J%81rgen\. Unpack the archive/);
      assert.deepEqual([exitCode, rowsIn(written)], [3, rows]);
    }
  });

  it('exits with 3 if a student has no points, unless they are excused', async () => {
    write('tied/Ada/a/counter.ts', RIGHT);
    write('tied/Ada/b/counter.ts', counter('this.value += 2;'));
    write('tied/Alan/counter.ts', '');
    const exitWith = async (cell: string) => {
      write('lab.csv', `Name,Lab\nAda,${cell}\nAlan,\nAbsent,\n`);
      return (await grade(COUNTER, 'tied', `--csv ${disk.at('lab.csv')} --column Lab`)).exitCode;
    };
    assert.deepEqual([(await grade(COUNTER, 'tied')).exitCode, await exitWith(''), await exitWith('EX')], [3, 3, 1]);
  });

  describe("with code in a language that the exercise doesn't offer", () => {
    const trace = disk.at('has-run');
    before(() => {
      const code = `open(${JSON.stringify(trace)}, "w").close()\nclass Counter:\n    value = 0\n    def add(self): self.value += 1\n`;
      for (const name of ['Ana', 'Ben', 'Cem']) write(`snakes/${name}/solution.py`, code);
      write('snakes/Ben/counter.ts', counter('this.value += 2;'));
      write('snakes/Cem/report.js', 'console.log(1);');
      write('snakes/Dora/a/Solution.java', 'class Counter {}');
      write('snakes/Dora/b/Solution.java', 'class Counter { int value; }');
    });
    const pointsIn = ({ written }) => JSON.parse(written['g.json']).submissions.map(({ points }) => points);

    it('runs none of it, and grades the TypeScript beside it', async () => {
      const result = await grade(COUNTER, 'snakes', '--json g.json');
      assert.deepEqual([result.exitCode, pointsIn(result), existsSync(trace)], [3, [null, 1, null, null], false]);
      assert.match(
        result.output,
        /solution\.py wasn't run[^]*doesn't offer Python: Ana and Cem\. .* --language python\./,
      );
      assert.deepEqual((await grade(COUNTER, 'snakes/Ana', '--single --gradescope r.json')).written, {});
    });

    it('runs the language that the instructor names', async function () {
      await needs(python).call(this);
      const result = await grade(COUNTER, 'snakes', '--json g.json --language Python --time-limit-factor 30');
      assert.deepEqual([pointsIn(result), existsSync(trace)], [[2, 2, 2, null], true]);
    });
  });

  it('says so if the exercise takes long to load', async () => {
    mock.timers.enable({ apis: ['setTimeout'] });
    const said: string[] = [];
    const context = { complain: (text: string) => void said.push(text), builtInPack: disk.folder, cores: 1 };
    const grading = gradeCommand(['missing', 'class'], context as unknown as CommandContext);
    mock.timers.tick(10_000);
    mock.timers.reset();
    await assert.rejects(grading);
    assert.deepEqual(said, [
      'Loading the exercise missing is taking more than 10 seconds. If it is on a network drive, check the connection. Otherwise, stop this command and run it again.',
    ]);
  });

  it('gives all learners the points that they earned, and the same ones again', async () => {
    const options = '--json json --csv csv --junit xml';
    const { exitCode, output, written } = await grade(COUNTER, 'class', options);
    assert.equal(exitCode, 3);
    assert.match(
      output,
      /^Counter, 2 cases\n[^]*\n {2}Änne Müller +2\/2\n[^]*\n7 of 21 submissions pass\.\nNo grade yet, .*: twice\..*$/,
    );

    const { submissions } = JSON.parse(written['json']!) as { submissions: { learner: string; passed: number }[] };
    const passing = (cases: number | null) =>
      submissions.flatMap(({ learner, passed }) => (passed === cases ? [learner] : []));
    assert.deepEqual(
      [2, 1, 0, null].map((cases) => passing(cases).sort().join(', ')),
      [
        "=HYPERLINK(A1), Ben, Cem, Dora, Emil, O'Neil & Sons, Änne Müller",
        // Only the case that calls add() ends the process of those that hoard or loop.
        'adds two, begins at one, forges a message, forges from outside, hoards, loops, recurses',
        'empty, exits, is cut off, late.ts, loops at once, packed',
        'twice',
      ],
    );
    assert.deepEqual(await grade(COUNTER, 'class', options, { cores: 2 }), { exitCode, output, written });
  });

  it("puts the failing run beside a learner's page, without their code", async () => {
    const { output, written } = await grade(TICKER, 'tickers', '--feedback pages');
    assert.match(output, /1 of 3 submissions pass\.$/);
    const run = 'pages/Ana (a).ticks.dsim-run.json';
    const pages = ['Ana (a)', 'Ben', 'Cem'].flatMap((name) => [`pages/${name}.html`, `pages/${name}.md`]);
    assert.deepEqual(Object.keys(written).sort(), [...pages, run].sort());
    assert.match(
      written['pages/Ana (a).html']!,
      /<p>To see it happen step by step, open <a href="Ana%20%28a%29\.ticks\.dsim-run\.json">Ana \(a\)\.ticks\.dsim-run\.json<\/a> in VS Code, with Distributed Systems Mastery installed\.<\/p>/,
    );
    assert.doesNotMatch(written[run]!, /setTimer|class Ticker|mySecretName/);
    const { session, deviation } = await replayRun(JSON.parse(written[run]!));
    assert.equal(deviation, null);
    const { cursor, nodes, violations } = await session.snapshot();
    assert.deepEqual(
      violations.map(({ step, title, story }) => [step, title, story?.message, story?.events.at(-1)?.text]),
      [[cursor.step, 'Node 0 ticks too often.', 'Node 0 ticks too often.', 'Node 0 writes mine = 3.']],
    );
    assert.deepEqual(nodes[0]?.fields, [{ label: 'ticks', value: '3', changed: true }]);
    await assert.rejects(session.act({ kind: 'crash', node: 0 }), /^UserError: This file shows what the code did/);
    const without = await grade(TICKER, 'tickers', '--feedback pages --no-runs');
    assert.deepEqual(Object.keys(without.written).sort(), pages);
    assert.doesNotMatch(without.written['pages/Ana (a).md']!, /dsim-run/);
  });

  it('writes the failing run of a case only once the case is released', async () => {
    const cases = {
      due: { code: TICKS, visibility: 'after_due_date' },
      published: { code: TICKS, visibility: 'after_published' },
    };
    disk.write(exerciseOf('later', ['Ticker'], cases, { files: ['ticker.ts'], entry: 'ticker.ts' }));
    const runs = async (options: string) => {
      const { written } = await grade(disk.at('later'), 'tickers/Ana (a)', `--single --feedback pages ${options}`);
      return Object.keys(written).flatMap((file) => /(\w+)\.dsim-run/.exec(file)?.[1] ?? []);
    };
    assert.deepEqual([await runs(''), await runs('--release after_due_date')], [[], ['due']]);
  });

  it('explains code that never reaches a check', async () => {
    const { written } = await grade(COUNTER, 'waits', '--feedback pages');
    assert.match(
      written['pages/Anna.md']!,
      /\n\nWhat went wrong: Counter\.add\(\) never returns: nothing is left that could wake it\.\n\n/,
    );
  });

  it('warns if the hidden cases are missing', async () => {
    const exercise = disk.at('edition/topics/counting/exercises/counter');
    cpSync(disk.at('counter'), exercise, { recursive: true });
    const { files } = await buildStudentsEdition(nodeFiles(inProject('samples/pack')));
    write('edition/pack.json', Buffer.from(files.get('pack.json')!));
    const { output } = await grade(exercise, 'one');
    assert.match(
      output,
      /^This is the students' edition of the exercise, which lacks your hidden cases\. Grade with the whole pack\.Counter, 2 cases\n/,
    );
  });

  it("reports the grades even if a file with them can't be written", async () => {
    const writeFile = () => assert.fail(new UserError('EBUSY: locked'));
    const { exitCode, output } = await grade(COUNTER, 'one', '--csv csv', { writeFile });
    assert.equal(exitCode, 2);
    assert.match(output, /1 of 1 submissions pass\.EBUSY/);
  });

  it('reports invalid arguments', async () => {
    for (const [exercise, message] of [
      ['lamport-clock', /^There is no exercise "lamport-clock"\. .*\blamport-clocks\b/],
      ['lamport-clocks', /nobody holds no submissions: it needs a folder for each learner, with index\.ts in it\.$/],
    ] as const) {
      const { exitCode, output } = await grade(exercise, 'nobody');
      assert.equal(exitCode, 2);
      assert.match(output, message);
    }
  });
});
