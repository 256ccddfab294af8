// @tag slow
/** What the editor offers around files and panels: lenses, problems, tooltips, the Testing view, and their commands. */
import { cpSync, rmSync } from 'node:fs';

import { inProject } from '#scripts/lib/project.ts';
import type { DesignState, DesignEdit } from '#shared/contract/design/design.ts';
import type { SimulationView } from '#shared/contract/simulation/simulation.ts';
import { hidePrograms } from '../course/grader/languages/machine.ts';
import { linesOf } from '#harness/expected.ts';
import { COURSE, DOUBLE, DOUBLING, TICKER, tickerExercise, TINY } from './kit/course.ts';
import { indented } from './kit/disk.ts';
import { inEditor, type Editor } from './kit/editor.ts';

import { builtFiles, summaryOfPage } from './kit/saved-page.ts';
import { transcripts } from './kit/transcript.ts';
import { childrenOf } from './kit/views.ts';

const BLOG = 'flowchart LR\n  users --> api --> db[(MySQL)]\n  %% users: 5 requests a second\n  %% api: 1 at a time\n';

async function* savesPage(editor: Editor, params: unknown, ...answers: readonly string[]): AsyncIterable<string> {
  editor.disk.write(builtFiles('extension/dist'));
  yield* editor.asks('savePage', params, {
    answers: [...answers, 'page.html', 'Open in Browser'],
    isOver: () => editor.says('the browser opens'),
  });
  yield indented(summaryOfPage(editor.disk.read('page.html')));
}

/** Plays steps without adding them to this transcript, because others show them. */
const quietly = linesOf;

const visits: Readonly<Record<string, (editor: Editor) => AsyncIterable<string>>> = {
  async *tree(editor) {
    await editor.install(COURSE);
    yield* editor.looksAt('the tree');
    yield* editor.runsOn('continue', { packId: 'sample', moduleId: 'basics' });
    for (const url of ['https://example.org/paper', 'file:///notes.txt']) yield* editor.asks('openExternal', { url });
    yield* editor.asks('manageTrust');
    yield* editor.asks('openScenario', { scenario: 0 });
    yield* editor.runs('markDone');
    await quietly(editor.runsOn('openQuestions', { packId: 'sample', topicId: 'order' }));
    await quietly(editor.asks('answer', { kind: 'choice', chosen: [1] }));
    yield '\nThe learner gives a wrong answer.';
    yield* editor.looksAt('the tree');
    yield* editor.runs('search', 'type sort them', 'Sort them.');
    yield* editor.runs('search', 'type nobody leads');
    yield* editor.runs('search', 'type how they tick', 'How they tick');
    for (const command of ['openLesson', 'openQuestions', 'takeAssessment', 'openExercise'] as const)
      yield* editor.runsOn(command, {
        packId: 'sample',
        moduleId: 'no-module',
        topicId: 'no-topic',
        itemId: 'no-item',
      });
    for (const command of [
      'openTour',
      'openManual',
      'openAuthorsGuide',
      'showPublishedNumbers',
      'openWalkthrough',
    ] as const)
      yield* editor.runs(command);
    yield* editor.runsOn('openAuthorsGuide', 'pack-format.md#topicjson');
    yield editor.readsTheLog();
  },

  async *'own-pack'(editor) {
    const { disk } = editor;
    const topic = 'mine/topics/doubling';
    const spoil = (file: string, piece: string | RegExp, replacement: string): void =>
      disk.write({ [`${topic}/${file}`]: disk.read(`${topic}/${file}`).replace(piece, replacement) });
    await editor.install(COURSE);
    editor.installThread('check-worker', inProject('src/hosts/vscode/authoring/check-worker.ts'));
    cpSync(TINY, disk.at('mine'), { recursive: true });
    spoil('exercises/double/exercise.json', '"seconds": 3', '"seconds": 60');
    spoil('lesson.md', /```mermaid.*/s, '');
    for (const command of ['checkPack', 'preview'] as const) yield* editor.runs(command);
    for (const folder of ['mine', 'mine', 'mine/topics']) yield* editor.runs('addPackFolder', folder);
    await quietly(editor.runs('refresh'));
    yield* (await quietly(editor.looksAt('the tree'))).filter((line) =>
      /^\n|^ {2}(pack|module|simulation):/.test(line),
    );
    for (const file of ['lesson.md', 'questions.yaml', 'scenarios/leads.dsim']) {
      yield* editor.runsOn('preview', editor.file(`${topic}/${file}`));
      yield* editor.closes();
    }
    yield* editor.does('The Testing view opens', () => editor.parts.scenarios.discover());
    yield* editor.looksAt('Testing');
    spoil('exercises/double/solution/index.ts', /return .*/, 'return value > 9 ? value + value : 2 * value;');
    yield* editor.runs('findGaps', 'Show Problems');
    yield* editor.looksAt('Problems');
    yield* editor.runs('findGaps', 'Cancel');
    spoil('scenarios/leads.dsim', 'finally: some', 'finally: no');
    yield* editor.runs('checkPack');
    yield* editor.looksAt('Problems');
    spoil('topic.json', '"beginner"', '"easy"');
    await quietly(editor.runs('refresh'));
    yield '\nThe author makes a mistake in topic.json.';
    for (const view of ['Problems', 'the tree'] as const) yield* editor.looksAt(view);
    Object.assign(editor.window.fake.vscode.workspace, { isTrusted: false });
    yield '\nThe workspace is no longer trusted.';
    for (const command of ['checkPack', 'findGaps', 'newPack'] as const) yield* editor.runs(command);
  },

  async *'failed-test'(editor) {
    const { disk, parts, window } = editor;
    const copy = 'workspace/exercises/double';
    await editor.install(TINY);
    await quietly(editor.runsOn('startExercise', DOUBLE));
    disk.write({ [`${copy}/index.ts`]: '\nexport function double() {\n  throw new Error("$(bug)");\n}' });
    yield* editor.edits(`${copy}/index.ts`);
    yield* editor.runs('runExercise');
    const [test] = parts.testing.items.all();
    const [, negative] = childrenOf(test);
    yield* editor.runs('openFailingRun');
    yield* editor.runsOn('openFailingRun', negative);
    yield* editor.runsOn('openFailingRun', { folder: editor.file(copy).toString(), caseId: 'gone' });
    yield* editor.runsOn('openInstructions', negative);
    rmSync(disk.at(copy, 'README.md'));
    yield* editor.runsOn('openInstructions', test);
    disk.write({
      'workspace/cut/.dsim-exercise.json': '{ "packId": 1 }',
      'workspace/other/.dsim-exercise.json': disk.read(`${copy}/.dsim-exercise.json`).replace('"double"', '"triple"'),
    });
    yield* editor.does('Refresh Tests', () => parts.testing.controller.refreshHandler?.(undefined));
    yield* editor.looksAt('Testing');
    yield* editor.does('Run All Tests', () =>
      parts.testing.run(new window.fake.vscode.TestRunRequest(undefined, [test!])),
    );
    editor.setTrust(false);
    yield '\nThe workspace is no longer trusted.';
    yield* editor.runs('runExercise');
  },

  async *'next-exercise'(editor) {
    const { disk, parts } = editor;
    const ticks = `t.seeds(2, (t) => t.simulate({ nodes: 2, process: 'Ticker', until: 19, check: (run) => t.expect.ok(run.now < 10, 'Too late.') }))`;
    const topic = 'extension/exercises/tiny/topics/doubling';
    cpSync(TINY, disk.at('extension/exercises/tiny'), { recursive: true });
    disk.write(
      {
        ...tickerExercise('first', { ticks: { code: 't.expect.ok(true, "It loads.")' } }),
        ...tickerExercise('second', { ticks: { code: ticks } }, { continues: 'first', approach: 'Tick *earlier*.' }),
        'second/README.md': 'Tick twice, in `index.ts`.',
        'second/languages/python/starter/solution.py': 'class Ticker:\n    pass\n',
        'second/languages/python/solution/solution.py': 'class Ticker:\n    pass\n',
      },
      `${topic}/exercises`,
    );
    disk.write({
      [`${topic}/topic.json`]: disk.read(`${topic}/topic.json`).replace('"double"', '"double", "first", "second"'),
    });
    await editor.install({});
    const [first, second] = ['first', 'second'].map((itemId) => ({ ...DOUBLING, itemId }));
    await quietly(editor.runsOn('startExercise', first));
    disk.write({ 'workspace/exercises/first/index.ts': `// My own.\n${TICKER}` });
    yield* editor.edits('workspace/exercises/first/index.ts');
    await quietly(editor.solves(first));
    for (const answers of [[], ['TypeScript']]) yield* editor.runsOn('startExercise', second, ...answers);
    yield `  it begins with: ${disk.read('workspace/exercises/second/index.ts').split('\n', 1).join()}`;
    yield* editor.runsOn('runExercise', second);
    const test = parts.testing.items.all().at(-1);
    for (const command of ['showHint', 'repeatFailingRun'] as const) yield* editor.runsOn(command, test);
    // Otherwise, it would depend on timing whether debugging has to wait for the recording.
    await parts.testing.failingRuns.open(parts.testing.failingRuns.latest);
    yield* editor.runsOn('debugFailingRun', childrenOf(test)[0]);
    editor.window.fake.settings.set('distributedSystemsMastery.exerciseLanguage', 'go');
    yield '\nThe learner changes the setting to Go.';
    const hidden = hidePrograms();
    try {
      const inPython = ['Start Again in a New Folder', 'Python', 'Use Python anyway'];
      for (const origin of ['Go to "The first" First', "Start with the Course's Code"])
        yield* editor.runsOn('startExercise', second, ...inPython, origin);
    } finally {
      hidden.restore();
    }
    yield* editor.looksAt('Testing');
    yield* editor.runsOn('showSolution', parts.testing.items.all().at(-1), 'Show Solution');
  },

  async *'scenario-files'(editor) {
    const { disk, parts, window } = editor;
    const scenario = (rest: string) => `// Mine\r\n  scenario "Soon"\r\nsystem raft\r\nuntil 300ms\r\n${rest}`;
    await editor.install(COURSE);
    disk.write(
      {
        'a.dsim': scenario('at 9ms { crash n1 }\r\nnever "Down": n1 is crashed'),
        'b.dsim': scenario('sweep nodes 3, 5'),
        'c.dsim': '',
      },
      'workspace',
    );
    yield* editor.runs('runScenario');
    yield* editor.does('The Testing view opens', () => parts.scenarios.discover());
    yield* editor.looksAt('Testing');
    for (const name of ['c', 'b', 'a']) yield* editor.edits(`workspace/${name}.dsim`);
    yield* editor.runs('runScenario');
    yield* editor.runs('openFailingRun');
    yield* editor.closes();
    disk.write({ 'workspace/a.dsim': scenario('never "Down": n1 is crashed\r\nfinally "Up": n2 is crashed') });
    yield* editor.edits('workspace/a.dsim');
    yield* editor.looksAt('Testing', 'Up');
    const [claim] = childrenOf(parts.scenarios.items.all()[0]);
    yield* editor.does('Run one claim', () => parts.scenarios.run(new window.fake.vscode.TestRunRequest([claim!])));
    window.documents.closeAll();
    rmSync(disk.at('workspace/b.dsim'));
    yield* editor.does('Refresh Tests', () => parts.scenarios.controller.refreshHandler?.(undefined));
    yield* editor.looksAt('Testing');
  },

  async *'design-files'(editor) {
    const { disk, window } = editor;
    const fenced = (title: string, chart: string) => `# ${title}\n\`\`\`mermaid\n${chart}\`\`\`\n`;
    await editor.install(COURSE);
    disk.write({ 'workspace/blog.mmd': BLOG });
    yield* editor.runs('runDesign');
    await quietly(editor.runs('runDesign', 'blog.mmd'));
    yield* editor.asks('compare', {}, { isOver: () => editor.says('error') });
    yield* savesPage(editor, null, ' ', '');
    disk.write({
      'workspace/notes.md': [
        fenced('Release', 'flowchart LR\n  commit --> build --> deploy\n'),
        fenced('Bigger', `${BLOG.replace('--> api', '--> api[API x2]')}  %% db: 3 replikas\n`),
      ].join('\n'),
      'workspace/empty.mmd': '',
    });
    for (const name of ['empty.mmd', 'notes.md']) yield* editor.edits(`workspace/${name}`);
    yield* editor.looksAt('Problems', 'notes.md');
    window.documents.closeAll();
    yield* editor.looksAt('Problems');
    yield* editor.asks(
      'compare',
      {},
      { answers: ['Bigger'], isOver: ({ comparison }: DesignState) => comparison !== null },
    );
    const { comparison } = await editor.waitsUntil<DesignState>(() => true);
    const row = comparison?.rows.findIndex(({ cells }) => cells[1]?.hasRun);
    for (const run of [{ of: 'comparison', row, side: 1 }, null]) {
      yield* editor.asks('openRun', run);
      yield* editor.closes();
    }
    yield* editor.asks('openRun', { of: 'goals', row: 9 });
    yield* editor.asks('closeComparison', {});
    yield* editor.asks('savePage', null, { answers: ['Cancel'], isOver: () => editor.says('→ Cancel') });
    disk.write({ 'workspace/twins.md': fenced('Twin', BLOG).repeat(3) });
    yield* editor.edits('workspace/twins.md', 9);
    await quietly(editor.runs('runDesign'));
    yield `  runDesign, with the cursor in the second flowchart, opens “${window.fake.panels.at(-1)?.title}”`;
  },

  async *drawing(editor) {
    await editor.install(COURSE);
    await quietly(editor.runsOn('openQuestions', { packId: 'sample', topicId: 'clocks' }));
    await editor.answerTo('show', { question: 3 });
    let text = '';
    for (const edit of [
      { action: 'begin' },
      { action: 'add', kind: 'cache', from: 'api' },
      { action: 'connect', from: 'api', to: 'db', waits: false },
      { action: 'rename', id: 'api', label: ' Shop ' },
      { action: 'correct', id: 'db', kind: 'queue' },
      { action: 'correct', id: 'db', kind: null },
      { action: 'correct', id: 'db', kind: 'mainframe' },
      { action: 'remove', target: { from: 'api', to: 'cache' } },
      { action: 'remove', target: 'cache' },
    ] satisfies DesignEdit[]) {
      const answer = await editor.answerTo('draw', { text, edit });
      const drawn =
        answer.kind === 'response' ? (answer.result as Pick<DesignState, 'boxes'> & { text: string }) : null;
      text = drawn?.text ?? text;
      yield `\nThe learner draws: ${JSON.stringify(edit)}\n${indented(drawn ? text : JSON.stringify(answer))}`;
      if (edit.action === 'begin')
        for (const { id, numbers } of drawn?.boxes ?? []) yield `  ${id}: ${numbers.map(({ name }) => name).join()}`;
    }
  },

  async *'simulation-panel'(editor) {
    editor.installThread('search-worker', inProject('src/hosts/search/worker.ts'));
    await editor.install(TINY);
    await quietly(editor.runsOn('openSimulation', { ...DOUBLING, itemId: 'leads' }));
    yield* savesPage(editor, null, ' Zoë’s <first> run ', ' Look at n2. ');
    yield* editor.asks(
      'savePicture',
      { format: 'svg', data: '<svg/>' },
      { answers: ['workspace/picture.svg'], isOver: () => editor.says('is saved') },
    );
    yield* editor.asks('setDown', { answers: { '0.0': [1] }, predictions: {}, bookmarks: [] });
    yield* editor.closes();
    await quietly(editor.runsOn('openSimulation', { ...DOUBLING, itemId: 'watch' }));
    yield* editor.asks('openFound');
    const limits = { method: 'walk', worlds: 300_000, seconds: 3_600, megabytes: 200, seed: 1 };
    yield* editor.asks('configure', { nodes: 3, flaw: 2 });
    for (const bounds of [{ servers: 0 }, { commands: 0, maximalTerm: 1 }]) {
      await editor.answerTo('startSearch', { ...limits, bounds });
      const { search } = await editor.waitsUntil((view: SimulationView) => view.search?.status === 'ended');
      if (search?.status === 'ended')
        yield `\nA search within ${JSON.stringify(bounds)}: ${search.outcome}, ${search.hasRun ? 'with' : 'without'} a run. ${search.headline}`;
    }
    yield* editor.reloads();
    yield* editor.asks('openFound');
  },
};

transcripts('./menus', Object.keys(visits), (name) => inEditor(visits[name]!));
