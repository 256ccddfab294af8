// @tag slow
import assert from 'node:assert/strict';
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type * as vscode from 'vscode';
import type { LessonState } from '#shared/contract/course/lesson.ts';
import { PROTOCOL_VERSION } from '#shared/contract/messaging/protocol.ts';
import type { SimulationView } from '#shared/contract/simulation/simulation.ts';
import { recordGrade } from '#course/progress/progress.ts';
import { coreIndex } from '../../course/pack/loaded.ts';
import { createSession } from '#harness/sessions.ts';
import { coreOf } from '#course/pack/core.ts';
import { activateExtension, type ActivationContext, type ExtensionParts } from '#hosts/vscode/activate.ts';
import { commandId, commandTable, type CommandName } from '#hosts/vscode/commands.ts';
import { linkWithBookmarks } from '#simulation/workers/run-link.ts';
import { until } from '#harness/until.ts';
import { createFake, createMemento, createSecrets, FakeUri, type Fake, type FakePanel } from './fake.ts';

const project = path.resolve(import.meta.dirname, '../../..');
/** The extension as it is installed: with an index of the course, which takes a fraction of the time to read. */
const root = mkdtempSync(path.join(tmpdir(), 'extension-'));
const ID = 'distributed-systems-mastery.distributed-systems-mastery';
const TOPIC = { packId: 'core', topicId: 'time-and-order' };

interface Answer {
  readonly kind: string;
  readonly id: number;
  readonly result: unknown;
  readonly restore: unknown;
}

let requests = 0;

async function ask({ webview }: FakePanel, method: string, params: unknown): Promise<Answer> {
  const id = ++requests;
  webview.receive({ kind: 'request', id, method, params });
  return structuredClone(
    await until(() => (webview.sent as Answer[]).find((message) => message.id === id), `${method} is answered`),
  );
}

/** The first message to a panel's page. */
interface Told {
  readonly kind: string;
  readonly state: SimulationView;
  readonly restore: { readonly saved: object };
  readonly look: unknown;
}

async function stateOf({ webview }: FakePanel): Promise<Told> {
  webview.receive({ kind: 'ready', version: PROTOCOL_VERSION });
  return structuredClone(
    await until(() => (webview.sent as Told[]).find(({ kind }) => kind === 'state'), 'the panel is sent a state'),
  );
}

const ORDER = { method: 'walk', bounds: {}, worlds: 1_000, seconds: 1, megabytes: 10, seed: 1 };
const PROGRESS = { worlds: 1_000, steps: 1_000, frontier: 0, depth: 0, walks: 3, bytes: 0, seconds: 1 };

describe('the assembled extension', () => {
  before(async () => {
    symlinkSync(path.join(project, 'exercises'), path.join(root, 'exercises'), 'junction');
    mkdirSync(path.join(root, 'dist'));

    writeFileSync(path.join(root, 'dist/course.json'), await coreIndex());
  });
  after(() => rmSync(root, { recursive: true }));

  let fake: Fake;
  let parts: ExtensionParts;
  const subscriptions: vscode.Disposable[] = [];
  beforeEach(() => activate());

  /** @param prepare changes the window before the extension starts */
  function activate(prepare = (): unknown => undefined): void {
    for (const subscription of subscriptions.splice(0)) subscription.dispose();
    fake = createFake();
    prepare();
    // Scenes are read through the editor's file system.
    for (const file of globSync('exercises/core/topics/{paxos,raft}/scenarios/*', { cwd: project }))
      fake.files.set(path.join(root, file), readFileSync(path.join(project, file), 'utf8'));
    const context = {
      extensionPath: root,
      extensionUri: FakeUri.file(root),
      extension: { id: ID },
      globalState: createMemento(),
      globalStorageUri: FakeUri.file(mkdtempSync(path.join(root, 'storage-'))),
      workspaceState: createMemento(),
      secrets: createSecrets(),
      subscriptions,
    };
    parts = activateExtension(fake.vscode, context as unknown as ActivationContext);
  }
  afterEach(() => {
    for (const subscription of subscriptions.splice(0)) subscription.dispose();
    assert.deepEqual(fake.alive(), []);
  });

  const run = (name: CommandName, ...args: unknown[]) => fake.commands.get(commandId(name))!(...args);
  const titles = () => fake.panels.map(({ title }) => title);

  async function storeRun(): Promise<void> {
    const session = createSession('raft');
    await session.seek({ step: 50 });
    fake.files.set('/a/raft.dsim-run.json', (await session.exportRun({ format: 'run', from: 1, to: 1 })).text);
  }

  async function restored(kind: string, data: unknown, column?: number): Promise<FakePanel> {
    const panel = fake.panel(`distributedSystemsMastery.${kind}`, column);
    await fake.serializers.get(panel.viewType)?.deserializeWebviewPanel(panel as unknown as vscode.WebviewPanel, data);
    return panel;
  }

  describe('in a project with a Markdown file open', () => {
    /** @returns what the extension has started, once it has had time to look at the workspace */
    async function startedWith(...files: string[]) {
      const findFiles = mock.fn(async () => []);
      activate(() => {
        for (const file of ['README.md', ...files]) fake.files.set(`/project/${file}`, '');
        const document = { uri: FakeUri.file('/project/README.md'), languageId: 'markdown', getText: () => '' };
        const workspaceFolders = [{ uri: FakeUri.file('/project') }];
        Object.assign(fake.vscode.workspace, { workspaceFolders, textDocuments: [document], findFiles });
        Object.assign(fake.vscode.window, { visibleTextEditors: [{ document }] });
      });
      await setImmediate();
      return {
        controllers: controllers(),
        searches: findFiles.mock.callCount(),
        watchers: fake.alive().filter((each) => each.includes('"events"') && !each.includes('/assistant-mocks/'))
          .length,
      };
    }
    const controllers = (): number => fake.alive().filter((each) => each === 'test controller').length;

    it('shows no tests, searches nothing and watches nothing in it, until the course is opened', async () => {
      assert.deepEqual(await startedWith('src/main.ts'), { controllers: 0, searches: 0, watchers: 0 });
      await parts.course.catalog();
      assert.equal(controllers(), 2);
    });

    for (const file of ['exercises/.dsim-exercises', 'raft.dsim'])
      it(`shows its tests if the project has ${file}`, async () =>
        assert.equal((await startedWith(file)).controllers, 2));
  });

  it('registers every command of the table, and a handler for links', () => {
    assert.ok(fake.alive().includes('URI handler'));
    assert.deepEqual(
      [...fake.commands.keys()].sort(),
      (Object.keys(commandTable) as CommandName[]).map(commandId).sort(),
    );
  });

  it("keeps previews, and everything opened from them, out of the author's progress", async () => {
    const subject = { packId: 'core', topicId: 'paxos' };
    const topic = path.join(root, 'exercises/core/topics/paxos');
    for (const file of ['lesson.md', 'questions.yaml']) await run('preview', FakeUri.file(path.join(topic, file)));
    const [lesson, questions] = fake.panels as [FakePanel, FakePanel];
    lesson.isPinned = true;
    const found = parts.course.current.topic(subject)!.topic;
    const links = [
      ['questions', 'core/paxos'],
      ['simulation', `core/paxos/${found.examples[0]!.simulationId}`],
      ['exercise', `core/paxos/${found.exercises[0]!.exerciseId}`],
      ['topic', 'core/cap'],
    ];
    for (const [kind, target] of links) await ask(lesson, 'open', { kind, target });
    const { result } = await ask(lesson, 'setDone', { done: true });
    const { state, next } = result as LessonState;
    assert.equal(state, 'done', 'it looks as it does to a learner');
    assert.equal(
      next,
      coreOf(found).examples.find(({ isPuzzle }) => isPuzzle).title,
      'the next step of somebody who has read this lesson',
    );
    parts.panels.simulation.panels[0]!.dispose();
    await ask(lesson, 'continue', null);
    assert.ok((await ask(questions, 'answer', { kind: 'choice', chosen: [0] })).result, 'the answer is judged');
    await run('markDone');
    assert.equal(parts.panels.simulation.panels.length, 1);
    assert.deepEqual(parts.progress.current.items, {});
    await run('openLesson', TOPIC);
    assert.equal(Object.keys(parts.progress.current.items).length, 1, 'a lesson that is read counts');
  });

  it("starts an exercise with the learner's unfinished code, and with the course's only on request", async () => {
    const { workspace, Uri } = fake.vscode;
    const manifests = () => [...fake.files.keys()].filter((file) => file.endsWith('.dsim-exercise.json'));
    const findFiles = async () => manifests().map((file) => Uri.file(file));
    Object.assign(workspace, { workspaceFolders: [{ uri: Uri.file('/w') }], findFiles });
    Object.assign(workspace.fs, { isWritableFileSystem: () => true, createDirectory: async () => undefined });
    fake.settings.set('distributedSystemsMastery.exerciseLanguage', 'typescript');
    fake.files.set(path.join(root, 'dist/dsim.d.ts'), '');
    await parts.exercises.start({ packId: 'core', topicId: 'raft', itemId: 'raft-election' });
    fake.files.set('/w/exercises/raft-election/index.ts', '// Mine.');
    const startWith = async (choice) => {
      fake.vscode.window.showQuickPick = async (items) => items.find(({ label }) => label === choice);
      await parts.exercises.start({ packId: 'core', topicId: 'raft', itemId: 'raft-log' });
      return fake.files.get('/w/exercises/raft-log/index.ts');
    };
    assert.equal(await startWith(undefined), undefined);
    assert.equal(await startWith('Continue with My Code'), '// Mine.');

    for (const file of fake.files.keys()) if (file.startsWith('/w/exercises/raft-log/')) fake.files.delete(file);
    fake.files.delete('/w/exercises/raft-election/index.ts');
    fake.files.set('/w/exercises/raft-election/src/index.ts', '// Moved.');
    assert.equal(await startWith('Continue with My Code'), undefined, 'The starter would hide the moved code.');
    assert.equal(fake.files.get('/w/exercises/raft-log/src/index.ts'), '// Moved.');
  });

  it("puts a learner's own Raft beside the new entry of the capstone", async () => {
    const { workspace, Uri } = fake.vscode;
    const manifests = () => [...fake.files.keys()].filter((file) => file.endsWith('.dsim-exercise.json'));
    const findFiles = async () => manifests().map((file) => Uri.file(file));
    Object.assign(workspace, { workspaceFolders: [{ uri: Uri.file('/w') }], findFiles });
    Object.assign(workspace.fs, { isWritableFileSystem: () => true, createDirectory: async () => undefined });
    fake.settings.set('distributedSystemsMastery.exerciseLanguage', 'typescript');
    fake.files.set(path.join(root, 'dist/dsim.d.ts'), '');
    const raftLog = { packId: 'core', topicId: 'raft', itemId: 'raft-log' };
    fake.vscode.window.showQuickPick = async (items) => items.find(({ label }) => label.includes("Course's Code"));
    await parts.exercises.start(raftLog);
    assert.match(fake.files.get('/w/exercises/raft-log/index.ts') ?? '', /Yours to write/);
    fake.files.set('/w/exercises/raft-log/index.ts', '// Mine.');
    await parts.progress.update((before, now) => recordGrade(before, { kind: 'exercise', ...raftLog }, [], [], now));
    await parts.exercises.start({ packId: 'core', topicId: 'replicated-store', itemId: 'kv-service' });
    assert.equal(fake.files.get('/w/exercises/kv-service/raft.ts'), '// Mine.');
    assert.match(fake.files.get('/w/exercises/kv-service/index.ts') ?? '', /export class KvServer/);
  });

  it("opens a lesson's links in the column next to it, wherever the focus is", async () => {
    await run('openLesson', TOPIC);
    const { restore } = await stateOf(fake.panels[0]!);
    fake.panels[0]?.dispose();
    await ask(await restored('lesson', restore, 2), 'open', { kind: 'simulation', target: 'core/raft/leader-crash' });
    assert.deepEqual(fake.panels.at(-1)?.viewColumn, 1);
    await run('openLesson', { packId: 'core', topicId: 'cap' });
    assert.deepEqual(fake.panels.at(-1)?.viewColumn, 2);
  });

  it("doesn't send the course to the window as the result of a refresh", async () =>
    assert.ok((await run('refresh')) === undefined));

  it("releases a panel's resources when the panel is closed", async () => {
    await run('refresh');
    // The first page reads the plan, and the store of its documents then watches for other windows.
    await run('openLesson', TOPIC);
    fake.panels[0]?.dispose();
    const before = fake.alive();
    await run('openLesson', TOPIC);
    assert.ok(fake.alive().length > before.length);
    fake.panels[1]?.dispose();
    assert.deepEqual(fake.alive(), before);
  });

  it('restores a run that was closed in the middle, until it is started over', async () => {
    const open = () => run('openSimulation', { packId: 'core', topicId: 'raft', itemId: 'lost-vote' });
    const stepOf = async (panel: FakePanel | undefined) => (await stateOf(panel!)).state.cursor.step;
    await open();
    await ask(fake.panels[0]!, 'seek', { step: 42 });
    fake.panels[0]?.dispose();
    await open();
    assert.equal(await stepOf(fake.panels[1]), 42);
    assert.match(fake.shown.at(-1) ?? '', /continues where you left off\./);
    fake.panels[1]?.dispose();
    fake.answers.message = 'Start Over';
    await open();
    const asItWas = fake.panels[2]?.webview.html;
    await until(() => fake.panels[2]?.webview.html !== asItWas, 'the page is loaded again');
    // The panel is back at the beginning of its scene.
    const begin = await stepOf(fake.panels[2]);
    assert.notEqual(begin, 42);
    fake.panels[2]?.dispose();
    const { length } = fake.shown;
    await open();
    assert.equal(await stepOf(fake.panels[3]), begin);
    assert.equal(fake.shown.length, length, 'where nothing had been done, nothing is said');
  });

  it("restores a panel's layout and search results, whether the panel was closed or the window reloaded", async () => {
    const open = () => run('openSimulation', { packId: 'core', topicId: 'raft', itemId: 'leader-crash' });
    const look = { picture: 'both' };
    await open();
    fake.panels[0]?.webview.receive({ kind: 'arranged', look });
    fake.panels[0]?.dispose();
    await open();
    const reopened = await stateOf(fake.panels[1]!);
    assert.deepEqual(reopened.look, look);
    const result = { outcome: 'clear', headline: 'Nothing is violated.', details: [], hasRun: false };
    const job = { status: 'ended', order: ORDER, progress: PROGRESS, ...result };
    Object.assign(reopened.restore.saved, { search: { job, found: null } });
    fake.panels[1]?.dispose();
    (await restored('simulation', { ...reopened.restore, look })).dispose();
    await open();
    const again = await stateOf(fake.panels.at(-1)!);
    assert.deepEqual(again.look, look);
    assert.deepEqual(again.state.search, job);
  });

  it('opens a stored run in a panel of its own, once', async () => {
    await storeRun();
    const open = (...args: unknown[]) => run('openRun', ...args);
    await open(FakeUri.file('/a/raft.dsim-run.json'));
    fake.answers.open = '/a/raft.dsim-run.json';
    await open();
    assert.deepEqual(titles(), ['Run: raft.dsim-run.json']);
    assert.deepEqual(parts.panels.simulation.activeSubject, { run: 'file:///a/raft.dsim-run.json' });
    assert.equal(parts.panels.activeItem(), undefined);
    await run('markDone');
    delete fake.answers.open;
    await open();
    assert.deepEqual(fake.shown, []);
  });

  it("shows a run file wherever files are opened, and explains why a file isn't one", async () => {
    const editor = fake.editors.get('distributedSystemsMastery.run')!;
    const open = async (name: string): Promise<FakePanel> => {
      const uri = FakeUri.file(`/a/${name}`) as unknown as vscode.Uri;
      const panel = fake.panel('distributedSystemsMastery.run');
      const token = {} as vscode.CancellationToken;
      const document = await editor.openCustomDocument(uri, {} as vscode.CustomDocumentOpenContext, token);
      await editor.resolveCustomEditor(document, panel as unknown as vscode.WebviewPanel, token);
      return panel;
    };
    await storeRun();
    fake.files.set('/a/bad.dsim-run.json', '{}');
    assert.equal((await stateOf(await open('raft.dsim-run.json'))).state.cursor.step, 50);
    assert.equal(parts.panels.simulation.panels.length, 1);
    assert.match(
      (await open('bad.dsim-run.json')).webview.html,
      /<h1>This file can&#39;t be shown<\/h1>\n<p role="alert">&#34;bad\.dsim-run\.json&#34; can&#39;t be opened\. This isn’t a stored run/,
    );
    assert.deepEqual(fake.shown, []);
  });

  it('opens a scenario that is being written, and updates it when it is saved or requested again', async () => {
    const file = FakeUri.file('/a/leads.dsim');
    const textOf = (title: string) =>
      `scenario "${title}"\nsystem raft { nodes 3 }\nuntil 2s\nfinally: some server is leader\n`;
    const document = { uri: file, languageId: 'dsim', isDirty: false, text: '', getText: () => document.text };
    document.text = textOf('First');
    Object.assign(fake.vscode.workspace, { openTextDocument: async () => document, textDocuments: [document] });
    const open = (...args: unknown[]) => run('openScenario', ...args);
    await open(file);
    const [panel] = fake.panels;
    assert.equal(panel?.title, 'First');
    document.text = textOf('Second');
    fake.fire('onDidSaveTextDocument', document);
    await until(() => panel.title === 'Second', 'it follows a save');
    document.text = 'scenario';
    document.isDirty = true;
    await open(file);
    assert.match(fake.shown.join(), /can't run/);
    assert.equal(panel.title, 'Second', 'it stays as it was');
    document.text = textOf('Third');
    await open(file);
    assert.deepEqual(titles(), ['Third']);
  });

  it('opens a link at its moment, copies it again, and restores its panel with an older notebook', async () => {
    const session = createSession('raft', { seed: 11 });
    await session.seek({ step: 77 });
    const named = [{ branch: 0, step: 30, time: 90_000, label: 'here it begins' }];
    const link = linkWithBookmarks(`vscode://${ID}`, await session.shared(), { bookmarks: named }, 0)?.link;
    fake.answers.message = 'Open Run';
    const { pathname, search } = new URL(link ?? '');
    await parts.uris.handleUri({ path: pathname, query: search.slice(1) } as vscode.Uri);
    const [panel] = fake.panels;
    assert.equal(panel?.title, 'Shared: Raft');
    assert.deepEqual((await ask(panel, 'copyLink', null)).result, { isCopied: true, remark: null });
    assert.deepEqual(fake.copied, [link], 'with the bookmarks that it brought');
    const restore = (await ask(panel, 'seek', { step: 77 })).restore as { saved: { notebook: object } };
    restore.saved.notebook = { answers: {}, predictions: { '0.17': true } };
    panel.dispose();
    const again = await restored('simulation', restore);
    const { notebook, cursor } = (await ask(again, 'seek', { step: 76 })).result as SimulationView;
    assert.deepEqual(notebook, { answers: {}, predictions: { '0.17': true }, bookmarks: [] });
    assert.equal(cursor.step, 76);
    const bookmarks = [{ branch: 0, step: 76, time: cursor.time, label: 'here' }];
    const noted = (await ask(again, 'setDown', { ...notebook, bookmarks })).restore as typeof restore;
    assert.deepEqual(noted.saved.notebook, { ...notebook, bookmarks });
    const configured = (await ask(again, 'configure', { seed: 12 })).result as SimulationView;
    assert.deepEqual(configured.notebook.bookmarks, [], 'its branches are gone');
  });

  it("starts a panel over after a reload, and says so, if its run can't be read", async () => {
    const subject = { packId: 'core', topicId: 'raft', itemId: 'leader-crash' };
    const look = { picture: 'both' };
    const panel = await restored('simulation', { version: 1, subject, saved: { version: 99 }, look });
    assert.match(panel.webview.html, /data-packed="state"/);
    const { title } = parts.course.current.simulation(subject)!.simulation;
    assert.deepEqual(fake.shown, [
      `"${title}" could not be restored and starts over. This version can't read the panel's stored state.`,
    ]);
  });
});
