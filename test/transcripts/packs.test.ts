// @tag slow
/** What checking a pack tells its author about content that loads, but goes wrong when it runs. */
import { readFileSync } from 'node:fs';
import { diagramScript } from '#scripts/lib/diagram-script.ts';
import { inProject } from '#scripts/lib/project.ts';
import { scenarioWorker } from '#scripts/lib/scenario-worker.ts';
import { checkPack } from '#authoring/check/check-pack.ts';
import { buildStudentsEdition } from '#authoring/publish/students-edition.ts';
import { memoryFiles, SAMPLE, type Files } from '../course/pack/packs.ts';
import { childScript } from '../course/grader/support.ts';
import { transcripts } from './kit/transcript.ts';

const scripts = { grading: childScript, programs: '', scenarios: scenarioWorker(), diagrams: diagramScript() };

const GOES =
  'scenario "Leader"\nsystem raft { nodes 3 }\nseeds 1..3\nuntil 2s\nfinally "Somebody leads.": some server is leader\n';
const DIAGRAM = '```mermaid\n%% alt: A points to B.\nflowchart LR\n  A["(a)"] --> B\n```\n';
const fenced = (scenario: string): string => `\`\`\`dsim\n${scenario}\`\`\`\n`;

const NEXT = `  - id: q
    kind: what-happens-next
    difficulty: beginner
    prompt: What next?
    scenario: |
      scenario "Next"
      system raft { nodes 3 }
      until 2s
    outcomes:
      - text: Somebody leads.
        claim: "finally: some server is leader"
      - text: Nobody leads.
        claim: "finally: no server is leader"
    solution: Somebody leads.
`;

/** The example of the manual, with a load that is quick to run. */
const DESIGN = /### Designs that run\n.*?```yaml\nquestions:\n(.*?)```/s
  .exec(readFileSync(inProject('docs/reference/interview-format.md'), 'utf8'))![1]!
  .replace('load: 500 ', 'load: 100 ');

/** One question for each change. */
function questions(question: string, ...changes: readonly (readonly [string, string])[]): Files {
  const all = changes.map((change, index) => question.replace(/id: \S+/, `id: q${index}`).replace(...change));
  return { 'questions.yaml': `questions:\n${all.join('')}` };
}

const counter = (start: number, step: number): string =>
  `export class Counter {\n  value = ${start};\n  add() {\n    this.value += ${step};\n  }\n}\n`;
const inPython = (step: string): string =>
  `class Counter:\n    value = 0\n    def add(self):\n        self.value += ${step}\n`;
const BROKEN = 'export class Counter {\n';
const PATCH = '--- a/counter.ts\n+++ b/counter.ts\n@@ -2 +2 @@\n-  value = 0;\n+  value = 1;\n';
const STARTER = 'starter/counter.ts';
const SOLUTION = 'solution/counter.ts';
const MUTANT = 'mutants/off-by-one/counter.ts';
const PYTHON_STARTER = 'languages/python/starter/solution.py';
const PYTHON_SOLUTION = 'languages/python/solution/solution.py';
const SETTINGS = SAMPLE['topics/clocks/exercises/counter/exercise.json'];

const COUNTER: Files = {
  'exercise.json': SETTINGS,
  'README.md': 'Count.',
  [STARTER]: counter(0, 0),
  [SOLUTION]: counter(0, 1),
  [MUTANT]: counter(1, 1),
  'tests/index.ts': `export default {
  starts: (t) => t.expect.equal(t.learner.create('Counter').get('value'), 0, 'It starts at zero.'),
  runs: (t) => t.learner.create('Counter'),
  counts: (t) => {
    const counter = t.learner.create('Counter');
    counter.call('add');
    t.expect.equal(counter.get('value'), 1, 'It counts from zero.');
  },
};`,
};

const withCase = (id: string, more = ''): Files => ({
  'exercise.json': SETTINGS.replace(
    '"cases": [',
    `"cases": [{ "id": "${id}", "title": "It", "description": "So."${more} },`,
  ),
});
const PASSES = ', "starterPasses": true';

/** Exercises by their ids, each with the files that differ from the counter's. */
function exercises(all: Readonly<Record<string, Readonly<Record<string, Files[string] | undefined>>>>): Files {
  return Object.fromEntries(
    Object.entries(all).flatMap(([id, own]) =>
      Object.entries({ ...COUNTER, ...own }).flatMap(([file, text]) => {
        const content = file === 'exercise.json' ? String(text).replace('"counter"', `"${id}"`) : text;
        return content === undefined ? [] : [[`exercises/${id}/${file}`, content]];
      }),
    ),
  );
}

const LATIN_1 = new Uint8Array([0x2f, 0x2f, 0xfc]);

/** The files of a pack's only topic. What is called `fine` has no problem. */
const TOPICS: Readonly<Record<string, Files>> = {
  lessons: {
    'scenarios/fine.dsim': GOES,
    'scenarios/typo.dsim': GOES.replace('until 2s', 'until 2'),
    'scenarios/untrue.dsim': GOES.replace('some server', 'no server'),
    'scenarios/stuck.dsim': `${GOES}at 1s { crash n1 crash n1 }`,
    'scenarios/halfway.dsim': `${GOES}at 1s { crash n1 wait until crash happens restart n1 }`,
    'lesson.md': [
      DIAGRAM,
      fenced(GOES),
      fenced(GOES.replace('until 2s', 'until 2')),
      DIAGRAM.replace('-->', '--'),
      DIAGRAM.replace('flowchart', 'flwchart'),
    ].join('\n'),
    ...questions(
      NEXT,
      ['', ''],
      ['until 2s', 'until 2'],
      ['no server', 'no sevrer'],
      ['no server', 'some server'],
      ['some server', 'no server'],
    ),
  },
  exercises: exercises({
    fine: { 'alternative/counter.ts': `// Another way.\n${counter(0, 1)}`, ...withCase('starts', PASSES) },
    'fine-patch': { [MUTANT]: undefined, 'mutants/off-by-one.patch': PATCH },
    solved: { [STARTER]: counter(0, 1), [MUTANT]: counter(0, 1) },
    'half-solved': withCase('starts'),
    promised: { ...withCase('starts', PASSES), [STARTER]: counter(5, 0) },
    toothless: withCase('runs', PASSES),
    alternative: { 'alternative/counter.ts': counter(0, 2) },
    'no-mutant': { [MUTANT]: undefined },
    'stray-mutant': { [MUTANT]: undefined, 'mutants/off-by-one/count.ts': counter(1, 1) },
    'old-patch': { [MUTANT]: undefined, 'mutants/off-by-one.patch': PATCH.replace('= 0', '= 7') },
    broken: { [STARTER]: BROKEN, [SOLUTION]: counter(0, 2), [MUTANT]: BROKEN },
    marks: { 'harmless.yaml': '- because: So.\n  change: x\n' },
  }),
  python: exercises({
    fine: { [PYTHON_STARTER]: inPython('0'), [PYTHON_SOLUTION]: inPython('1') },
    swapped: { [PYTHON_STARTER]: inPython('1'), [PYTHON_SOLUTION]: inPython('0') },
    broken: { [PYTHON_STARTER]: 'counter = 1', [PYTHON_SOLUTION]: '\n\ncounter = 1' },
  }),
  designs: questions(
    DESIGN,
    ['2 replicas', '2 replicas, no replica reads'],
    ['"- %% db: synchronous replication"', '"+ %% api: 30 ms"'],
    ['when: a store crashes # left', '# left'],
    ['"- %% db: synchronous replication"', '"- %% db: sync"'],
    ['p99 below 500 ms', 'quick enough'],
    ['users: hot key 5%', 'visitors: hot key 5%'],
    ['hot key 5%', '3 replicas'],
    ['%% db: 2 replicas', '%% api -> cache: 1 retry'],
  ),
  unreadable: {
    ...exercises({ old: { [STARTER]: LATIN_1 } }),
    'lesson.md': LATIN_1,
    'scenarios/old.dsim': LATIN_1,
    'questions.yaml': 'questions: 3\n',
  },
};

function packWith(topic: Files): Files {
  const named = (pattern: RegExp): string[] => Object.keys(topic).flatMap((file) => pattern.exec(file)?.[1] ?? []);
  const described = {
    id: 'clocks',
    title: 'Clocks',
    summary: 'Time.',
    difficulty: 'beginner',
    prerequisites: [],
    objectives: ['Read a clock'],
    references: [],
    scenes: named(/^scenarios\/(.*)\.dsim$/).map((id) => ({ id, title: 'Leader', description: 'One leads.' })),
    exercises: named(/^exercises\/(.*)\/exercise\.json$/),
  };
  return {
    'pack.json': SAMPLE['pack.json'].replace('"clocks", "order"', '"clocks"'),
    'topics/clocks/topic.json': JSON.stringify(described),
    ...Object.fromEntries(Object.entries(topic).map(([file, text]) => [`topics/clocks/${file}`, text])),
  };
}

async function* checked(files: Files): AsyncIterable<string> {
  const problems = await checkPack(memoryFiles(files), { scripts, jobs: 1, timeLimitFactor: 10 });
  for (const { file, line, column, message, remedy } of problems)
    yield `${file.replace(/topics\/clocks\/(exercises\/)?/, '')}:${line}:${column} ${message}\n  ${remedy}`;
}

async function* checkedForStudents(): AsyncIterable<string> {
  const pack = packWith(exercises({ fine: {}, solved: { [STARTER]: counter(0, 1).replace('= 0', '= 1 - 1') } }));
  yield* checked(Object.fromEntries((await buildStudentsEdition(memoryFiles(pack))).files));
}

transcripts('./packs', [...Object.keys(TOPICS), 'students'], (name) =>
  name === 'students' ? checkedForStudents() : checked(packWith(TOPICS[name]!)),
);
