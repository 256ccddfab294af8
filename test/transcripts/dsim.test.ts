// @tag slow
/** Every command of `dsim`, with all that it prints and writes. The inputs are untidy on purpose. */
import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { gzipSync, strToU8, zipSync } from 'fflate';
import { inProject } from '#scripts/lib/project.ts';
import { tools } from '#hosts/assistant-tools/tools.ts';
import { dsim, OVERVIEW } from '#hosts/cli/dsim.ts';
import { runMaelstrom } from '#hosts/cli/maelstrom/maelstrom.ts';
import { namesOf, WORKLOAD_NAMES } from '#simulation/catalog/user-systems/maelstrom/choices.ts';
import { programFor, State } from '../programs/maelstrom/programs.ts';
import { launchIn, replyTo, VirtualClock, type Instance } from '../programs/maelstrom/virtual.ts';
import { linesOf } from '#harness/expected.ts';
import { exerciseOf } from './kit/exercise.ts';
import { builtFiles, summaryOfPage } from './kit/saved-page.ts';
import { inTerminal, type Terminal } from './kit/terminal.ts';
import { transcripts } from './kit/transcript.ts';

const fromWindows = (text: string): string => `\ufeff${text.replaceAll('\n', '\r\n')}`;

const SCENARIOS = {
  'goes.dsim': 'scenario "It goes"\nsystem raft\nuntil 2s\nat 1s { crash n1 }\nfinally: n1 is crashed\n',
  'it fails.dsim': fromWindows(
    'scenario "It <fails>"\nsystem raft\nseeds 3..5\nuntil 2s\nat 1s { crash n1 }\nnever "n1 \\u0007 \\"crashes\\"": n1 is crashed\n',
  ),
  'swept.dsim': `scenario "Swept"
system raft
seeds 1..4
until 400ms
sweep nodes 5, 3, 4
sweep pre-vote on, off
plot "First leader": time of first leader
finally "Soon.": time of first leader <= 240ms
`,
  'wrong/typo.dsim': 'scenario "a"\nsystem raft\nat 1s { crash n9 }\nfinally: some server is laeder',
};

const SHOP = `flowchart LR
  users[Shoppers] --> api[API] --> db[(PostgreSQL)]
  api --> pay[Stripe]
  %% users: 100 requests a second
  %% api -> pay: timeout 1 s, 1 retry
  %% request "order": 10%, writes, charges, api -> db, api -> pay
  %% goal: nobody charged twice
`;

const FRAGILE_SHOP = `flowchart LR
  users[Shoppers] --> lb[Load balancer] --> api[API x3]
  api --> redis[(Redis)]
  api --> db[(PostgreSQL)]
  api -.-> queue[[Orders queue]] --> worker[Worker x2] --> payments[Stripe]
  api --> Prometheus
  %% users: 50 requests a second
  %% api: 8 at a time, timeout 500 ms, 2 retries
  %% db: 1 replica, 2 at a time, 20 ms, writes 40 ms
  %% request "browse": 70%, reads
  %% request "place an order": 30%, writes, charges
  %% goal: p99 below 500 ms, no accepted order lost, nobody charged twice
`;

const BLOG =
  'graph TD\n  Users --> api[API] --> db[(MySQL)]\n  %% users: 20 requests a second\n  %% api: 2 at a time\n';

const DESIGNS = {
  'shop.mmd': FRAGILE_SHOP,
  'blog.mmd': BLOG,
  'bigger blog.mmd': BLOG.replace('[API]', '[API x3] --> cache[(Redis)]\n  api').replace('20 req', '5 req'),
  'release.mmd': 'flowchart LR\n  commit --> build --> test --> deploy\n',
  'notes.md': fromWindows(
    ['flowchart LR\n  commit --> build --> deploy\n', `${BLOG}  %% db: 3 replikas\n  %% goal: p99 below 50 ms\n`, BLOG]
      .map((chart) => `# A drawing\n\n\`\`\`mermaid\n${chart}\`\`\`\n`)
      .join('\n'),
  ),
  'empty.md': '# Nothing yet\n',
};

const COUNTER = exerciseOf('counter', ['Counter'], {
  counts: {
    points: 2.5,
    code: `t.seeds(9, (t) => {
      const counter = t.learner.create('Counter');
      const before = counter.get('value');
      counter.call('add');
      if (t.seed > 6) t.expect.equal(counter.get('value') - before, 1, 'It counts; "one" at a time.', { at: 'Counter.add' });
    })`,
  },
  starts: {
    visibility: 'hidden',
    code: `t.expect.equal(t.learner.create('Counter').get('value'), 0, 'It starts at zero.')`,
  },
});

const counter = (add: string, start = 0): string =>
  `export class Counter {\n  value = ${start};\n  add() {\n    ${add}\n  }\n}\n`;

/** Transactions whose lines have no process, and in which a read misses a write that an earlier line has. */
const WITHOUT_PROCESS = `{:type :ok, :f :txn, :value [[:append :x 1]]}
{:type :ok, :f :txn, :value [[:r :x []]]}
{:type :ok, :f :txn, :value [[:r :x [1]] [:append :y 2]]}
`;

/** Wraps a program so that it refuses every third request, ignores every seventh, and tells another node about each. */
function unreliable(program: Instance): Instance {
  let count = 0;
  return (message, hands) => {
    if (hands.names.includes(message.src)) return;
    hands.send(hands.names.find((name) => name !== hands.name) ?? '', { type: 'news' });
    count++;
    if (count % 3 === 0) replyTo(message, hands, { type: 'error', code: 11, text: 'busy' });
    else if (count % 7 !== 0) program(message, hands);
  };
}

const visits: Readonly<Record<string, (terminal: Terminal) => AsyncIterable<string>>> = {
  async *help(terminal) {
    for (const line of ['', '--help', '--version', 'walk goes.dsim']) yield* terminal.runs(line);
    for (const command of OVERVIEW.match(/(?<=^ {2})[a-z-]+/gm)) {
      const lines = await Array.fromAsync(terminal.runs(`${command} ${command === 'merge' ? '-h' : '--help'}`));
      assert.match(lines.join('\n'), /exit code: 0 /u, `The help of ${command} has to list its exit codes.`);
      yield* lines;
    }
    yield `\nThe tools of dsim mcp:\n${JSON.stringify(tools, ['name', 'title', 'description'], 2)}`;
  },

  /** The usage that follows a complaint is in `help`. */
  async *'wrong-arguments'(terminal) {
    terminal.disk.write({
      ...COUNTER,
      ...SCENARIOS,
      'broken/exercise.json': '{ "id": 1 }',
      'class/Ana/index.ts': counter(''),
    });
    terminal.disk.write(
      {
        'pack.json': readFileSync(inProject('samples/pack/pack.json')),
        'simulations/rumor/simulation.json': '{ "title": 1 }',
        'goes.dsim': SCENARIOS['goes.dsim'],
      },
      'mine',
    );
    for (const line of [
      'run mine/goes.dsim',
      ...['check-pack', 'pack', 'page', 'new-pack'].flatMap((command) => [command, `${command} ${'a '.repeat(60)}`]),
      'site',
      'site class --out site',
      'reference Context Store',
      'check-pack class --find-gaps',
      'repeat counter class/Ana',
      'repeat counter class/Ana counts starts',
      'grade counter',
      'grade counter class more',
      'grade counter class --update',
      'grade broken class',
      ...['0', '101', 'slow'].map((factor) => `grade counter class --time-limit-factor ${factor}`),
      'maelstrom -w echo',
      'maelstrom ./program',
      'mcp --editor my:editor',
      'check-history',
      'check-history a b',
      'repeat counter mine/simulations counts',
      'grade counter class --only Ben --jobs 2',
      'check-pack class --jobs 0',
      'run swept.dsim --seeds 1..9000000',
    ])
      yield* terminal.runs(line.trim());
  },

  async *interrupted(terminal) {
    const { disk } = terminal;
    disk.write({
      ...COUNTER,
      ...SCENARIOS,
      ...DESIGNS,
      'class/Ana/index.ts': counter(''),
      'class/Ben/solution.py': 'pass',
    });
    cpSync(inProject('samples/pack'), disk.at('pack'), { recursive: true });
    for (const line of [
      'run goes.dsim --json report.json',
      'page blog.mmd',
      'design blog.mmd',
      'design blog.mmd blog.mmd',
      'grade counter class --csv grades.csv --language python',
      'repeat counter class/Ana counts',
      'check-pack pack',
      'check-pack pack --find-gaps --json gaps.json',
    ])
      yield* terminal.runs(line, { interrupts: true });
  },

  async *'scenarios-of-designs'(terminal) {
    const naming = (system: string, rest = 'until 1s') => `scenario "A"\nsystem ${system}\n${rest}\n`;
    const fenced = (chart: string) => `\`\`\`mermaid\n${chart}\`\`\`\n`;
    terminal.disk.write({
      'shop.mmd': fromWindows(SHOP),
      'docs/README.md': `# Shop\n${fenced('flowchart TD\n  Start --> Check{Tests pass?} --> End\n')}\n${fenced(SHOP)}`,
      'twice.dsim': naming('"./shop.mmd"', 'until 9s\nat 1s { pay does "slow 10x" }'),
      'swept.dsim': naming(
        '"docs/README.md"',
        `until 2500ms
sweep api-servers 1, 2
plot "Busy": busy of api
plot "Slowest": p99 of users
finally: users has errors < 1% and db is keeping-up`,
      ),
      'two.md': `${fenced(SHOP)}${fenced(SHOP)}`,
      'typo.md': `# Shop\n${fenced(`${SHOP}  %% goal: nobody is unhappy\n`)}`,
      'notes.md': '# Notes',
      'pack/pack.json': '{}',
      'pack/outside.dsim': naming('"../shop.mmd"'),
      'wrong.dsim': naming(
        '"./shop.mmd" { scale 2, db-retries 1 }',
        'at 1s { crash database }\nexpect violation of charged-once',
      ),
      ...Object.fromEntries(
        ['two.md', 'typo.md', 'notes.md', 'none.mmd'].map((name) => [`${name}.dsim`, naming(`"${name}"`)]),
      ),
    });
    yield* terminal.runs('run twice.dsim --run twice.json', { isShown: () => false });
    yield* terminal.runs('run swept.dsim');
    for (const name of ['two.md', 'typo.md', 'notes.md', 'none.mmd', 'pack/outside', 'wrong'])
      yield* terminal.runs(`run ${name}.dsim`);

    const topic = 'my pack/topics/my-topic';
    const sample = (file: string) => readFileSync(inProject(`samples/pack/${file}`), 'utf8');
    const inLesson = (file: string) => `\n\`\`\`dsim\n${naming(`"${file}"`)}\`\`\`\n`;
    terminal.disk.write({
      'my pack/pack.json': sample('pack.json'),
      [`${topic}/topic.json`]: sample('topics/my-topic/topic.json').replace('"durable-counter"', ''),
      [`${topic}/scenarios/shop.mmd`]: SHOP,
      [`${topic}/scenarios/leader-crashes.dsim`]: naming('"./shop.mmd"', 'until 1s\nfinally: db is crashed'),
      [`${topic}/lesson.md`]: `Two runs.\n${inLesson('topics/my-topic/scenarios/shop.mmd')}${inLesson('../shop.mmd')}`,
    });
    yield* terminal.runs('check-pack "my pack"');
  },

  async *run(terminal) {
    terminal.disk.write(SCENARIOS);
    yield* terminal.runs('run goes.dsim --seeds 7..9 --jobs 2', { watches: true });
    yield* terminal.runs('run goes.dsim --no-progress', { watches: true });
    yield* terminal.runs('run goes.dsim *s.dsim --json report.json --junit report.xml', { watches: true });
    yield* terminal.runs('run "it fails.dsim" --seeds 4 --no-shrink --run whole.json');
    yield* terminal.runs('run swept.dsim --no-run --plot plot.svg');
    terminal.disk.write({
      'many.dsim':
        'scenario "Many"\nsystem raft\nuntil 1ms\nsweep nodes 3, 4, 5, 6, 7, 8\nsweep pre-vote on, off\nfinally: n1 is crashed',
      'goes.dsim.gz': gzipSync(strToU8(SCENARIOS['goes.dsim'])),
    });
    yield* terminal.runs('run many.dsim goes.dsim.gz --no-run');
    terminal.disk.write({
      'halfway.dsim':
        'scenario "Halfway"\nsystem raft\nuntil 1s\nat 1ms { crash n1 wait until crash happens restart n1 }\nfinally: n2 is up',
    });
    yield* terminal.runs('run halfway.dsim --junit halfway.xml');
    for (const wrong of ['', 'wrong/typo.dsim', 'none.dsim', 'wrong']) yield* terminal.runs(`run ${wrong}`);
    for (const option of ['--plot o.svg', '--sheds 1']) yield* terminal.runs(`run goes.dsim ${option}`);
    for (const [option, values] of Object.entries({
      seeds: ['5..1', 'x', '-1', '1..', '5000000000', '1..4000000000'],
      jobs: ['0', '-1', 'two', '257'],
      shard: ['0/2', '3/2', '1', '1/', '1/2/3'],
    }))
      for (const value of values) yield* terminal.runs(`run goes.dsim --${option}=${value}`);
  },

  async *design(terminal) {
    terminal.disk.write(DESIGNS);
    for (const line of ['shop.mmd', 'notes.md --quick --sources', 'blog.mmd "bigger blog.mmd"'])
      yield* terminal.runs(`design ${line}`, { watches: true });
    for (const wrong of [
      '',
      'release.mmd',
      'notes.md:4',
      'notes.md:1',
      'empty.md',
      'none.mmd',
      'blog.mmd shop.mmd --quick',
    ])
      yield* terminal.runs(`design ${wrong}`);
  },

  async *merge(terminal) {
    terminal.disk.write(SCENARIOS);
    const quietly = { isShown: () => false };
    for (const shard of [2, 1])
      yield* terminal.runs(`run swept.dsim goes.dsim --no-run --shard ${shard}/2 --json ${shard}.json`, quietly);
    terminal.disk.write({ 'windows.json': fromWindows(terminal.disk.read('2.json')) });
    yield* terminal.runs('merge windows.json 1.json --json all.json --junit all.xml');
    await linesOf(terminal.runs('run goes.dsim --no-run --shard 2/2 --json fewer.json'));
    for (const wrong of ['', '2.json', '1.json 2.json windows.json', '1.json fewer.json', 'all.json', 'goes.dsim'])
      yield* terminal.runs(`merge ${wrong}`);
  },

  async *grade(terminal) {
    terminal.disk.write(COUNTER);
    terminal.disk.write(
      {
        'Änne Müller/src/My Counter.ts': fromWindows(counter('this.value++;')),
        '=Ben & "Sons"/index.ts': counter('console.log("<b>two</b>"); this.value += 2;', 1),
        'cem.zip': zipSync({ 'counter/index.ts': strToU8(counter('throw new Error("no *way*");')) }),
        'Dora/index.ts': counter('').slice(0, 40),
        'Emil/notes.docx': 'PK',
      },
      'class',
    );
    yield* terminal.runs(
      'grade counter class --csv grades.csv --json grades.json --junit grades.xml --feedback pages',
      { isShown: (file) => !file.endsWith('.html') || file.includes('Ben') },
    );
    terminal.disk.write({ 'class/Dora/index.ts': counter('this.value += 1;', 1) });
    yield '\nDora hands in again.';
    yield* terminal.runs('grade counter class --csv grades.csv --semicolons', { watches: true });
    terminal.disk.write({ 'class/Emil/index.ts': counter('this.value++;') });
    yield '\nSo does Emil.';
    for (const rest of ['--only EMIL --csv grades.csv', '--only e', '--update --csv none.csv'])
      yield* terminal.runs(`grade counter class ${rest}`);
    yield* terminal.runs('grade counter class/Dora --single --gradescope results.json');
    terminal.disk.write({
      'class/Finn/index.ts': counter('this.value++;'),
      ...Object.fromEntries([...'abcdefg'].map((name) => [`class/Gül/${name}.ts`, `export const ${name} = 1;`])),
      'twice.csv': terminal.disk.read('grades.csv').replace(/^.*Emil.*$/m, '$&\n$&'),
    });
    yield '\nFinn and Gül are late.';
    for (const rest of ['--only Finn --only Gül --csv grades.csv', '--only Emil --csv twice.csv'])
      yield* terminal.runs(`grade counter class ${rest}`, { isShown: () => false });
    terminal.disk.write({
      'canvas.csv':
        'Student,ID,Section,Lab (7)\n    Points Possible,,,5.00\n"Novak, Ana",1,A,4.00\n"Okafor, Ben",2,A,EX\n"Silva, Carla",3,A,\n',
      ...Object.fromEntries(
        ['novakana_1', 'okaforben_2', 'newnia_9'].map((name) => [
          `canvas/${name}_8_index.ts`,
          counter('this.value++;'),
        ]),
      ),
    });
    yield '\nAnother class is on Canvas.';
    yield* terminal.runs('grade counter canvas --csv canvas.csv --column Lab --feedback canvas-pages', {
      isShown: (file) => file.endsWith('.csv') || file.endsWith('novakana.md'),
    });
    for (const wrong of [
      'counter none',
      'counter canvas --csv none.csv --column Lab',
      'counter class --gradescope results.json',
    ])
      yield* terminal.runs(`grade ${wrong}`);
  },

  async *repeat(terminal) {
    terminal.disk.write({ ...COUNTER, 'my copy/index.ts': counter('console.log("at", this.value); this.value += 2;') });
    for (const rest of ['counts --seed 8', 'counts --seed 3', 'counts', 'count', 'counts --seed x'])
      yield* terminal.runs(`repeat counter "my copy" ${rest}`);
  },

  async *packs(terminal) {
    const { disk } = terminal;
    const topic = 'my pack/topics/my-topic';
    const spoil = (file: string, piece: string | RegExp, replacement: string): void =>
      disk.write({ [`${topic}/${file}`]: disk.read(`${topic}/${file}`).replace(piece, replacement) });
    cpSync(inProject('samples/pack'), disk.at('my pack'), { recursive: true });
    yield* terminal.runs('pack "my pack" --vsix mine.vsix');
    yield* terminal.runs('pack "my pack"', { isShown: (file) => /(pack|exercise)\.json$/.test(file) });
    yield* terminal.runs('pack "my pack"');
    spoil('exercises/durable-counter/tests/index.ts', 't.crash();', '');
    yield '\nThe author removes the crash from the tests.';
    yield* terminal.runs('pack "my pack" --out mine.zip', { isShown: () => false });
    yield* terminal.runs('check-pack "my pack"', { watches: true });
    yield* terminal.runs('check-pack "my pack" --find-gaps counter');
    spoil('topic.json', '"difficulty"', '"dificulty"');
    spoil('questions.yaml', /kind: \w+/, 'kind: Choise');
    yield '\nThe author makes two typos.';
    for (const command of ['check-pack', 'pack --out other']) yield* terminal.runs(`${command} "my pack"`);
    yield* terminal.runs('check-pack nowhere');
  },

  async *drafts(terminal) {
    const { disk } = terminal;
    const topic = 'pack/topics/my-topic';
    const exercise = `${topic}/exercises/durable-counter`;
    cpSync(inProject('samples/pack'), 'pack', { recursive: true });
    cpSync(exercise, `${topic}/exercises/next-week`, { recursive: true });
    const draft = `${topic}/exercises/next-week/exercise.json`;
    disk.write({
      [draft]: disk.read(draft).replace('durable-counter', 'next-week'),
      'pack/grades.json': ' '.repeat(600_000),
      'pack/topics/later/lesson.md': 'To do.',
      [`${topic}/notes.md`]: 'Sync first.',
      [`${exercise}/README.md`]:
        '# Counter\n\n![A counter](counter.svg)\n![A disk](disk.svg)\nRead [the paper](paper.pdf).',
      [`${exercise}/counter.svg`]: '<svg/>',
      [`${exercise}/paper.pdf`]: '',
      [`${exercise}/starter/__pycache__/counter.pyc`]: '',
    });
    yield "\nThe pack has grades, notes and next week's exercise. The instructions refer to three files.";
    yield* terminal.runs('check-pack pack');
    yield* terminal.runs('pack pack', { isShown: () => false });
    disk.write({
      [`${topic}/scenarios/leader-crashes.dsim`]: 'scenario "Unfinished"',
      [`${exercise}/README.md`]: '# Counter',
      [`${topic}/exercises/next-week/solution/counter.ts`]: disk.read(`${exercise}/starter/counter.ts`),
      'pack/simulations/my-simulation/node.ts': 'export class {',
    });
    yield "\nThe author breaks a scene, a simulation and the solution of next week's exercise, and checks single parts.";
    for (const only of [
      'durable-counter',
      'my-topic/next-week',
      'my-topic',
      'later',
      'durable-counter --only next-week',
      'counter',
      'my-topik',
      'raft',
      'durable-counter --find-gaps',
    ])
      yield* terminal.runs(`check-pack pack --only ${only}`, { watches: true });
    cpSync(exercise, 'pack/topics/later/exercises/durable-counter', { recursive: true });
    yield '\nThe author copies the exercise into the later topic.';
    yield* terminal.runs('check-pack pack --only durable-counter');
  },

  async *authors(terminal) {
    const { disk } = terminal;
    const exercise = 'zoes-queues/topics/zoes-queues/exercises/durable-counter';
    for (let time = 0; time < 2; time++) yield* terminal.runs('new-pack "Zoë’s queues"', { isShown: () => false });
    yield* terminal.runs('check-pack zoes-queues');
    for await (const line of terminal.runs('site zoes-queues --out site', { isShown: () => false }))
      if (!line.startsWith('writes site/assets/')) yield line;
    for (const name of ['', 'Context', 't.expect.equal', 'sync()', 'gossip', 'Contxt'])
      yield* terminal.runs(`reference ${name}`);
    const added = (file: string, after: string, more: string): string =>
      disk.read(`${exercise}/${file}`).replace(after, after + more);
    disk.write(
      {
        'exercise.json': added(
          'exercise.json',
          '"cases": [',
          '\n{ "id": "idle", "title": "Idle", "description": "It adds." },',
        ),
        'tests/index.ts': added(
          'tests/index.ts',
          'cases({',
          "idle: (t) => void t.learner.create('Counter', t.learner.store).call('add', 1),",
        ),
        'languages/python/starter/solution.py':
          'class Counter:\n    def __init__(self, store):\n        raise NotImplementedError\n',
        'languages/python/solution/solution.py': 'class Counter:\n    def __init__(self, store)\n',
      },
      exercise,
    );
    yield '\nThe author adds a case that checks nothing, and a solution in Python with a syntax error.';
    yield* terminal.runs('check-pack zoes-queues');
    disk.write(
      { 'starter/old.ts': disk.read(`${exercise}/solution/counter.ts`), 'starter/notes.txt': 'Sync first.' },
      exercise,
    );
    yield '\nThe author leaves two files in the starter.';
    yield* terminal.runs('pack zoes-queues --vsix queues.vsix', { isShown: () => false });
    disk.write({ 'starter/old.ts': 'export {};' }, exercise);
    yield '\nThe author takes the solution out of one of them.';
    yield* terminal.runs('pack zoes-queues --vsix queues.vsix', { isShown: () => false });
  },

  async *'check-history'(terminal) {
    const { disk } = terminal;
    cpSync(inProject('test/fixtures/histories'), disk.folder, { recursive: true });
    disk.write({
      'txn-without-process.edn': WITHOUT_PROCESS,
      'txn-of-one-process.edn': WITHOUT_PROCESS.replaceAll('{', '{:process 0, '),
      'register-without-process.edn': '{:type :ok, :f :write, :value 1}\n{:type :ok, :f :read, :value nil}\n',
      'empty.edn': '\n',
    });
    for (const file of disk.files()) yield* terminal.runs(`check-history ${file}`);
    for (const line of [
      'late-write.log --consistency sequential',
      'late-write.log --json',
      'starts-at-zero.log --initial 0 --all',
      'stale-read-txn.edn --consistency serializable',
      'aborted-read.edn --json',
      'failed-cas-no-error.edn --failed-cas nothing',
      'txn-starts-at-zero.edn --initial 0',
      'unordered-queue.edn --model unordered-queue',
      'late-write.log --consistency strong',
    ])
      yield* terminal.runs(`check-history ${line}`);
  },

  /** What a page shows is tested in a browser (test/webviews/saved-page.test.ts). */
  async *page(terminal) {
    terminal.disk.write({ 'broken.json': '{"format":', 'other.json': '{}', 'notes.md': '# Notes' });
    const wrong = ['a.dsim', 'broken.json', 'other.json', 'notes.md', 'notes.md --at 1s', 'other.json --at soon'];
    for (const line of wrong) yield* terminal.runs(`page ${line}`);
    terminal.disk.write({ ...SCENARIOS, ...builtFiles('built') });
    await linesOf(terminal.runs('run "it fails.dsim" --no-shrink --run first.dsim-run.json'));
    for (const options of ['', '--at 300MS --title Early --text "Look at n1." -o early.html', '--at 0.5s'])
      yield* terminal.runs(`page first.dsim-run.json ${options}`, {
        command: (args, context) =>
          dsim(args, {
            ...context,
            built: 'built',
            writeFile: (_, html) => context.print(summaryOfPage(String(html))),
          }),
      });
  },

  /** The programs run in virtual time, so that the numbers are the same each time. */
  async *maelstrom(terminal) {
    const runs = (line: string, start: () => Instance, person = {}) =>
      terminal.runs(`maelstrom ${line}`, {
        ...person,
        command: (args, context) => {
          const clock = new VirtualClock();
          return runMaelstrom(args.slice(1), context, () => ({ clock, launch: launchIn(clock, start) }));
        },
      });
    for (const workload of namesOf(WORKLOAD_NAMES)) {
      const options = `-w ${workload} --nodes 3 --rate 100 --time 1 --recovery 1 --latency 5`;
      const shared = new State();
      yield* runs(`${options} ./acts-as-one`, () => programFor(workload, shared));
      yield* runs(`${options} ./shares-nothing`, () =>
        // For echo, the count is the number of requests by which the program's answers lag.
        programFor(workload, Object.assign(new State(), { count: workload === 'echo' ? 1 : 0 })),
      );
    }
    const store = new State();
    const rough = '--faults "kill, pause,partition" --loss 10% --latency 20 --latency-dist exponential --seed 7';
    yield* runs(`-w lin-kv --rate 40 --time 3 ${rough} --json it.json ./unreliable`, () =>
      unreliable(programFor('lin-kv', store)),
    );
    const registers = new State();
    const theirs = '--node-count 2 --concurrency 2n --time-limit=2 --rate 20 --nemesis partition --nemesis-interval 1';
    yield* runs(
      `test -w txn-rw-register --bin node ${theirs} --consistency-models serializable --availability total`,
      () => unreliable(programFor('txn-rw-register', registers)),
    );
    yield* runs(
      'test -w g-set --bin node --nodes 2 --time 1 --rate 10 --logs logs --log-stderr --json lost.json',
      () => {
        const program = programFor('g-set', new State());
        return (message, hands) => {
          if (message.body['type'] === 'add') hands.events.logged(`adds ${String(message.body['element'])}`);
          program(message, hands);
        };
      },
    );
    for (const person of [{ watches: true }, { interrupts: true }])
      yield* runs('-w echo --nodes 1 --time 2.5 ./echo', () => programFor('echo', new State()), person);
    const wrong = ['--rate=', '--nodes 0', '--nodes 1.5', '--loss 101%', '--faults partition,flood', '--log-net-send'];
    for (const options of wrong) yield* terminal.runs(`maelstrom -w echo ${options} ./program`);
    yield* terminal.runs('maelstrom serve');
  },
};

// In `grade`, a folder has quotation marks in its name, which Windows forbids.
transcripts('./dsim', Object.keys(visits), (name) => inTerminal(visits[name]!), { unixOnly: ['grade'] });
