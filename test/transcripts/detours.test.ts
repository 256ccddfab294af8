// @tag slow
/** What happens when people cancel, dismiss a dialog, move files, edit beside a panel or reload the window. */
import { cpSync, renameSync, rmSync } from 'node:fs';
import type { DesignState } from '#shared/contract/design/design.ts';
import type { PlotsState } from '#shared/contract/simulation/plots.ts';
import type { SimulationView } from '#shared/contract/simulation/simulation.ts';
import { until } from '#harness/until.ts';
import { CancellationTokenSource, FakeUri } from '../hosts/vscode/fake.ts';
import { linesOf as quietly } from '#harness/expected.ts';
import {
  CLOCKS,
  COUNTER,
  COURSE,
  DOUBLE,
  DOUBLING,
  ORDER,
  TICKER,
  tickerExercise,
  TICKS_TWICE,
  TINY,
  withCounter,
} from './kit/course.ts';
import { briefly, inEditor, type Editor } from './kit/editor.ts';
import { transcripts } from './kit/transcript.ts';
import { childrenOf } from './kit/views.ts';

const MANIFEST = '.dsim-exercise.json';

/** Presses a button of the Testing view. */
function runsTests(
  editor: Editor,
  what: string,
  profile: Editor['parts']['testing']['profiles']['run'],
  ...request: readonly (ReturnType<typeof childrenOf> | undefined)[]
): AsyncIterable<string> {
  const asked = new editor.window.fake.vscode.TestRunRequest(...request);
  return editor.does(`[${profile.label}] ${what}`, () =>
    profile.runHandler(asked, new CancellationTokenSource().token),
  );
}

/**
 * Types into a file that is shown, and saves it.
 * @param isOver says when the background work that follows has ended
 */
function saves(
  editor: Editor,
  name: string,
  piece: string,
  replacement: string,
  isOver: () => unknown,
): AsyncIterable<string> {
  return editor.does(`Save ${name} with: ${replacement}`, async () => {
    const { documents } = editor.window;
    await documents.show(editor.file(name), 0);
    await documents.types(editor.file(name), editor.disk.read(name).replace(piece, replacement)).save();
    await until(isOver, `${name} is taken over`);
  });
}

const visits: Readonly<Record<string, (editor: Editor) => AsyncIterable<string>>> = {
  async *folders(editor) {
    const { disk, window } = editor;
    const { workspace } = window.fake.vscode;
    const copy = 'workspace/exercises/double';
    const [own] = workspace.workspaceFolders!;
    await editor.install(TINY);
    yield* editor.runsOn('openExercise', DOUBLE);
    Object.assign(workspace, { workspaceFolders: undefined });
    yield '\nNo folder is open.';
    yield* editor.runsOn('startExercise', DOUBLE, 'Open Folder…');
    yield* editor.runs('newPack');
    yield* editor.runsOn('startExercise', DOUBLE, 'Open Folder…', 'workspace');
    yield* briefly(
      editor.does('The folder opens, and the extension starts again', async () => {
        Object.assign(workspace, { workspaceFolders: [own] });
        editor.restart();
        await until(() => editor.says('editor: '), 'the exercise is open');
      }),
    );
    Object.assign(workspace, { workspaceFolders: undefined });
    await editor.parts.copies.refresh();
    yield '\nThe folder is closed again.';
    yield* editor.runsOn('openExercise', DOUBLE);
    rmSync(disk.at(copy), { recursive: true });
    window.fake.notices('Delete', editor.file(copy));

    disk.write({ 'archive/notes.txt': '' });
    Object.assign(workspace, {
      workspaceFolders: [own, { name: 'archive', uri: new FakeUri('zip', editor.file('archive').path) }],
    });
    yield '\nTwo folders are open, and one is read-only.';
    for (const answers of [[], ['archive'], ['workspace']])
      yield* briefly(editor.runsOn('startExercise', DOUBLE, ...answers));
    rmSync(disk.at(copy, 'index.ts'));
    yield* editor.runsOn('openExercise', DOUBLE);
    const tested = editor.file(`${copy}/index.ts`);
    yield* editor.runsOn('runTests', tested);
    editor.setTrust(false);
    yield* editor.runsOn('runTests', tested);
    editor.setTrust(true);
    yield* editor.runsOn('openExercise', DOUBLE, 'Restore File');
    rmSync(tested.fsPath);
    for (const answers of [[], ['Open the Existing Files'], ['Keep My Files']])
      yield* briefly(editor.runsOn('startExercise', DOUBLE, 'workspace', ...answers));

    const changes = (what: string, change: () => void) =>
      editor.does(what, () => {
        change();
        return new Promise((resolve) => {
          const listening = editor.parts.copies.onDidChange(() => resolve(listening.dispose()));
        });
      });
    yield* changes('Copies appear at all depths', () => {
      for (const place of ['1/2/3/4/5', '1/2/3/4/5/6', 'node_modules/1'])
        disk.write({
          [`archive/${place}/${MANIFEST}`]: Buffer.from(`\ufeff${disk.read(`${copy}/${MANIFEST}`)}`, 'utf16le'),
        });
      window.fake.notices('Create', editor.file('archive/1'));
    });
    yield* editor.looksAt('Testing');
    for (const command of ['openExercise', 'runExercise'] as const) yield* editor.runsOn(command, DOUBLE);
    yield* briefly(
      changes('The folder with the exercises is deleted', () => {
        rmSync(disk.at('workspace/exercises'), { recursive: true });
        window.fake.notices('Delete', editor.file('workspace/exercises'));
      }),
    );
    yield* editor.looksAt('Testing');
  },

  async *'test-buttons'(editor) {
    const { disk, window } = editor;
    const file = 'workspace/exercises/counter/index.ts';
    const cases = {
      starts: { code: `t.seeds(1, (t) => t.expect.ok(true, 'It starts.'))`, hints: ['Begin.'] },
      ticks: { code: TICKS_TWICE, hints: ['Count.', 'Stop at two.'] },
    };
    await editor.install(withCounter(tickerExercise('counter', cases, { hints: ['Read.'] })));
    await quietly(editor.runsOn('startExercise', COUNTER));
    const { profiles, items } = editor.parts.testing;
    const [test] = items.all();
    const [starts, ticks] = childrenOf(test);
    yield* editor.runsOn('showHint', { message: {}, test: ticks });
    yield* editor.runsOn('showHint', test);
    yield* briefly(runsTests(editor, 'all but one case', profiles.run, undefined, [ticks!]));
    yield* (await quietly(runsTests(editor, 'one case', profiles.more, [starts!]))).filter(
      (line) => !/ \d00 more/.test(line),
    );
    yield* runsTests(editor, 'one case', profiles.debug, [starts!]);

    await quietly(editor.edits(file));
    window.documents.types(editor.file(file), TICKER.replace('ticks = 0;', 'ticks = (() => { for (;;); })();'));
    window.answers.push('Cancel');
    yield* runsTests(editor, 'an endless loop that is not saved yet', profiles.run, [ticks!]);
    yield `  it is saved: ${disk.read(file).includes('for (;;)')}`;
    window.documents.types(editor.file(file), TICKER);
    await quietly(runsTests(editor, '', profiles.run, [ticks!, starts!]));
    yield editor.readsTheLog();
    yield* briefly(editor.runsOn('openFailingRun', { folder: test!.id, caseId: 'ticks' }));
    yield* briefly(editor.runsOn('openFailingRun', test));
    await quietly(editor.asks('seek', { step: 3 }));
    yield* editor.reloads(() => editor.restart());

    yield '\nThe learner corrects the code, and reloads the window.';
    window.documents.types(editor.file(file), TICKER.replace('this.onStart(); }', '}'));
    yield* editor.reloads(() => editor.restart());
    yield* briefly(editor.solves(COUNTER));
    yield* briefly(editor.runsOn('showSolution', { ...COUNTER, isAlternative: true }));
    window.fake.settings.set('distributedSystemsMastery.hideSolutions', true);
    window.fake.fire('onDidChangeConfiguration', { affectsConfiguration: (name) => name.endsWith('hideSolutions') });
    yield* editor.runsOn('showSolution', editor.parts.testing.items.all()[0]);
  },

  async *'several-scenarios'(editor) {
    const { disk, window } = editor;
    const { controller, profile, items } = editor.parts.scenarios;
    const scenario = (rest: string) => `scenario "Twin"\nsystem raft { nodes 3 }\nuntil 50ms\n${rest}`;
    const claims = ['One', 'Two', 'Three'].map((name) => `never "${name}": n1 is crashed`).join('\n');
    await editor.install(COURSE);
    disk.write(
      { 'b.dsim': scenario(claims), 'a.dsim': scenario('sweep nodes 3, 5'), 'c.dsim': 'scenario' },
      'workspace',
    );
    yield* runsTests(editor, 'everything, before the view was opened', profile);
    const [a, b, c] = items.all();
    const [one, two, three] = childrenOf(b);
    yield* runsTests(editor, 'two claims', profile, [three!, one!]);
    yield* runsTests(editor, 'all but a scenario and a claim', profile, undefined, [a!, c!, two!]);
    window.answers.push('Cancel');
    yield* runsTests(editor, 'two scenarios', profile, [b!, a!]);
    yield* editor.does('A scenario is renamed and unfolded', async () => {
      renameSync(disk.at('workspace/c.dsim'), disk.at('workspace/d.dsim'));
      disk.write({ 'workspace/d.dsim': scenario('at 9ms { crash n1 }\nnever "Down": n1 is crashed') });
      window.fake.fire('onDidRenameFiles', { files: [] });
      await controller.resolveHandler?.(
        await until(() => items.itemOf(editor.file('workspace/d.dsim')), 'it is listed'),
      );
    });
    yield* editor.looksAt('Testing');
    const failing = items.all().at(-1);
    await quietly(runsTests(editor, '', profile, [failing!]));
    for (const answers of [['Cancel'], []])
      yield* briefly(editor.runsOn('openFailingRun', { message: {}, test: childrenOf(failing)[0] }, ...answers));

    await quietly(editor.runsOn('plotScenario', editor.file('workspace/a.dsim')));
    await editor.waitsUntil(({ progress }: PlotsState) => progress === null);
    await quietly(editor.edits('workspace/a.dsim'));
    yield* saves(editor, 'workspace/a.dsim', '3, 5', '3', () => window.fake.logged.includes('outdated results: Twin'));
    yield* editor.asks('run', {}, { isOver: ({ progress }: PlotsState) => progress === null });
  },

  async *'beside-a-lesson'(editor) {
    await editor.install(COURSE);
    await quietly(editor.runsOn('openLesson', CLOCKS));
    yield* editor.reloads();
    const follows = async function* (kind: string, target: string): AsyncIterable<string> {
      yield* briefly(editor.asks('open', { kind, target }));
      await quietly(editor.closes());
    };
    yield* follows('questions', 'sample/order');
    yield* follows('exercise', 'sample/clocks/counter');
    yield* briefly(editor.asks('open', { kind: 'topic', target: 'sample/clocks' }));
    yield* briefly(editor.asks('pointAt', { name: 'n1' }));
    yield* editor.runsOn('openLesson', CLOCKS);
    yield* briefly(editor.runs('markDone'));
    yield* briefly(editor.asks('continue'));
    await quietly(editor.closes());
    yield* briefly(editor.runs('search', 'type tick', 'Tick'));
    await quietly(editor.asks('act', { kind: 'crash', node: 0 }));
    yield* briefly(editor.runs('search', 'type count', 'Counter'));
    yield* briefly(editor.runs('openSimulation'));
    yield* briefly(editor.runsOn('openQuestions', ORDER));
    yield* editor.asks('show', { question: 3 });
    yield* briefly(editor.asks('continue'));
    yield* briefly(editor.runsOn('practice', { packId: 'sample', moduleId: 'basics' }));
    yield* briefly(editor.runs('practice'));
    yield* briefly(editor.runsOn('practice', { check: true }));
    yield* editor.runs('showLog');
    yield `  shown: ${editor.window.fake.shown.join()}`;
  },

  async *'while-writing'(editor) {
    const { disk, parts, window } = editor;
    const topic = 'mine/topics/doubling';
    await editor.install(COURSE);
    cpSync(TINY, disk.at('mine'), { recursive: true });
    yield* editor.runs('addPackFolder');
    await quietly(editor.runs('addPackFolder', 'mine'));
    window.fake.fire('onDidChangeConfiguration', { affectsConfiguration: (id: string) => id.endsWith('.packFolders') });
    await until(() => parts.course.current.topic(DOUBLING), 'the pack is loaded');
    await quietly(editor.edits(`${topic}/lesson.md`));
    yield* briefly(editor.runs('preview'));
    const { current } = parts.course;
    yield* saves(
      editor,
      `${topic}/lesson.md`,
      'Twice a number',
      'Two times a number',
      () => parts.course.current !== current,
    );
    yield* editor.asks('open', { kind: 'exercise', target: 'tiny/doubling/double' });
    await quietly(editor.closes());
    yield* briefly(editor.asks('pointAt', { name: 'n1' }));
    await quietly(editor.runsOn('preview', editor.file(`${topic}/scenarios/leads.dsim`)));
    yield* briefly(
      saves(editor, `${topic}/scenarios/leads.dsim`, 'By which majority?', 'By how many?', async () =>
        JSON.stringify(await editor.waitsUntil<SimulationView>(() => true)).includes('By how many?'),
      ),
    );
    yield* briefly(editor.asks('setDown', { answers: { '0.0': [1] }, predictions: {}, bookmarks: [] }));
    yield `  the author's progress: ${JSON.stringify(parts.progress.current.items)}`;
    for (const { viewType, dispose } of window.fake.panels) if (viewType.endsWith('lesson')) dispose();
    yield* briefly(editor.runs('openSimulation', 'type SOMEBODY', 'Doubling'));

    window.documents.closeAll();
    for (const command of ['newPack', 'newTopic', 'newExercise', 'newSimulation'] as const)
      yield* editor.runs(command, ' ');
    await quietly(editor.runs('newPack', 'Second'));
    for (const command of [
      'newTopic',
      'newExercise',
      'newSimulation',
      'checkPack',
      'findGaps',
      'exportForStudents',
    ] as const)
      yield* briefly(editor.runs(command));
    rmSync(disk.at(topic), { recursive: true });
    await quietly(editor.runs('refresh'));
    for (const command of ['newExercise', 'findGaps'] as const) yield* briefly(editor.runs(command, 'A tiny pack'));
  },

  async *'changing-a-design'(editor) {
    const { disk, window } = editor;
    const shop = 'flowchart LR\n  users --> api\n  %% users: 5 requests a second\n  %% goal: p99 below 1 ms\n';
    await editor.install(COURSE);
    disk.write({ 'workspace/shop.mmd': shop });
    yield* editor.runs('runDesign', 'New Design…');
    await quietly(editor.edits('workspace/shop.mmd'));
    await quietly(editor.runsOn('runDesign', editor.file('workspace/shop.mmd')));
    yield* editor.runs('runDesign');
    yield* editor.asks('openRun', { of: 'goals', row: 0 });
    await quietly(editor.closes());
    await editor.answerTo('whatBreaks', {});
    yield* editor.asks('cancel', {});
    yield* editor.does('The learner types a mistake', () =>
      window.documents.types(editor.file('workspace/shop.mmd'), 'flowchart LR\n  users -->'),
    );
    yield* editor.asks('whatBreaks', {});
    await quietly(
      editor.does('', () => window.documents.types(editor.file('workspace/shop.mmd'), shop.replace('5 req', '6 req'))),
    );
    yield* editor.asks('compare', {}, { isOver: () => editor.says('(dismissed)') });
    yield* editor.does('The file is renamed', async () => {
      const [oldUri, newUri] = [editor.file('workspace/shop.mmd'), editor.file('workspace/store.mmd')];
      renameSync(oldUri.fsPath, newUri.fsPath);
      window.fake.fire('onDidRenameFiles', { files: [{ oldUri, newUri }] });
      await window.documents.show(newUri, 0);
      await editor.waitsUntil(({ name }: DesignState) => name === 'store.mmd');
    });
    yield* editor.reloads(() => editor.restart());
  },
};

transcripts('./detours', Object.keys(visits), (name) => inEditor(visits[name]!));
