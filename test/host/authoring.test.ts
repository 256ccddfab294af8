import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import {
  answering,
  eventually,
  exists,
  extensionParts,
  gradeFolder,
  plain,
  read,
  run,
  statesOf,
  treeText,
  type,
  workspaceFolder,
  write,
} from './support.ts';

const inPack = (...parts: string[]): vscode.Uri => vscode.Uri.joinPath(workspaceFolder(), 'packs', ...parts);

/** Runs a command that asks for a title. */
async function create(command: string, title: string): Promise<void> {
  await answering(
    'showInputBox',
    () => title,
    () => run(command),
  );
}

describe('a pack of the user’s own', () => {
  const settings = () => vscode.workspace.getConfiguration('distributedSystemsMastery');
  let folders: string[];
  before(() => {
    folders = settings().get<string[]>('packFolders', []);
  });
  after(async () => {
    await settings().update('packFolders', folders, vscode.ConfigurationTarget.Global);
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    await vscode.workspace.fs.delete(inPack(), { recursive: true });
  });

  it('appears in the tree as soon as it is created, with its first lesson open', async () => {
    const parts = await extensionParts();
    await create('newPack', 'Queues');
    assert.match(
      await treeText(parts),
      /Queues\n(.*\n)+ +\[\S+\] Queues\n.*Lesson\n.*The leader crashes\n.*Durable counter.*\n.*Questions/,
    );
    assert.equal(vscode.window.activeTextEditor?.document.uri.fsPath, inPack('queues/topics/queues/lesson.md').fsPath);
  });

  it("gets topics and exercises at the author's position", async () => {
    const parts = await extensionParts();
    await create('newTopic', 'Backlogs');
    await create('newExercise', 'Bounded queue');
    assert.match(await treeText(parts), /Backlogs\n.*Lesson\n.*The leader crashes\n.*Bounded queue.*\n.*Questions/);
    assert.equal(
      vscode.window.activeTextEditor?.document.uri.fsPath,
      inPack('queues/topics/backlogs/exercises/bounded-queue/README.md').fsPath,
    );
  });

  it('gets simulations, which run as soon as they are created', async () => {
    const parts = await extensionParts();
    await create('newSimulation', 'Rumor mill');
    const { document } = vscode.window.activeTextEditor!;
    assert.equal(document.uri.fsPath, inPack('queues/simulations/rumor-mill/try-it.dsim').fsPath);
    await vscode.commands.executeCommand('distributedSystemsMastery.openScenario', document.uri);
    const { nodes, scene } = await parts.panels.simulation.opened.at(-1)!.content.state();
    assert.deepEqual([nodes.length, nodes[0]!.role, scene?.moments.length], [10, 'informed', 1]);
  });

  it('never replaces another pack', async () => {
    const lesson = inPack('queues/topics/queues/lesson.md');
    await write(lesson, 'Mine.');
    await create('newPack', 'Queues');
    assert.equal(await read(lesson), 'Mine.');
    assert.ok(await exists(inPack('queues-2/pack.json')));
  });

  it('has the types of the modules that its tests import', async () => {
    const tests = inPack('queues/topics/backlogs/exercises/bounded-queue/tests/index.ts');
    const document = await vscode.workspace.openTextDocument(tests);
    await vscode.window.showTextDocument(document);
    const place = document.positionAt(document.getText().indexOf('t.crash') + 2);
    const hovered = async () => {
      const found = await vscode.commands.executeCommand<vscode.Hover[]>('vscode.executeHoverProvider', tests, place);
      return found
        .flatMap(({ contents }) =>
          contents.map((content) => (typeof content === 'object' && 'value' in content ? content.value : content)),
        )
        .join('\n');
    };
    await eventually(
      async () => /Crashes and restarts the machine/.test(await hovered()),
      'the editor knows what t.crash() does',
    );
  });

  it('has a new exercise whose starter fails and whose solution passes', async () => {
    const parts = await extensionParts();
    const copy = vscode.Uri.joinPath(workspaceFolder(), 'exercises/bounded-queue');
    await run('startExercise', { packId: 'queues', topicId: 'backlogs', itemId: 'bounded-queue' });
    const withStarter = await gradeFolder(parts, copy);
    assert.deepEqual(Object.values(statesOf(withStarter)), ['failed', 'failed']);
    const [first] = withStarter.results.values();
    assert.match(plain(first?.message?.message), /yours to write/);

    const solution = await read(inPack('queues/topics/backlogs/exercises/bounded-queue/solution/counter.ts'));
    await type(vscode.Uri.joinPath(copy, 'counter.ts'), solution);
    assert.deepEqual(Object.values(statesOf(await gradeFolder(parts, copy))), ['passed', 'passed']);
  });

  it('is checked by running its content', async () => {
    const exercise = inPack('queues/topics/backlogs/exercises/bounded-queue');
    const solution = await read(vscode.Uri.joinPath(exercise, 'solution/counter.ts'));
    const check = async (dialog: 'showInformationMessage' | 'showWarningMessage'): Promise<string> => {
      await vscode.window.showTextDocument(vscode.Uri.joinPath(exercise, 'README.md'));
      const [[message] = []] = await answering(
        dialog,
        () => undefined,
        () => run('checkPack'),
      );
      return String(message);
    };
    assert.match(await check('showInformationMessage'), /The pack passed all checks/);
    await write(vscode.Uri.joinPath(exercise, 'mutants/never-syncs/counter.ts'), solution);
    assert.match(await check('showWarningMessage'), /1 problem/);
    const [found] = vscode.languages
      .getDiagnostics(vscode.Uri.joinPath(exercise, 'exercise.json'))
      .filter(({ source }) => source === 'Distributed Systems Mastery');
    assert.match(found?.message ?? '', /never-syncs/);
  });
});
