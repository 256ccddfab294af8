import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import * as vscode from 'vscode';
import {
  answering,
  DOUBLE,
  eventually,
  exists,
  extensionParts,
  gradeFolder,
  plain,
  recordRun,
  SOLUTION,
  testItem,
  type,
  workspaceFolder,
  write,
} from './support.ts';

const folder = (name = 'double'): vscode.Uri => vscode.Uri.joinPath(workspaceFolder(), 'exercises', name);
const entry = (): vscode.Uri => vscode.Uri.joinPath(folder(), 'index.ts');

describe('an exercise', () => {
  before(async () => {
    const { exercises } = await extensionParts();
    await exercises.start(DOUBLE);
  });

  it('can exist twice, distinguished by the folder', async () => {
    const parts = await extensionParts();
    await answering(
      'showQuickPick',
      (items: readonly { choice: string }[]) => items.find(({ choice }) => choice === 'beside'),
      () => parts.exercises.start(DOUBLE),
    );
    const [first, second] = [await testItem(parts, folder()), await testItem(parts, folder('double-2'))];
    assert.deepEqual([first.label, second.label], ['Double a number', 'Double a number']);
    assert.deepEqual([first.description, second.description], ['exercises/double', 'exercises/double-2']);
  });

  it('is still found after its folder was renamed and moved', async () => {
    const parts = await extensionParts();
    await testItem(parts, folder('double-2'));
    const moved = vscode.Uri.joinPath(workspaceFolder(), 'elsewhere', 'my name for it');
    await vscode.workspace.fs.rename(folder('double-2'), moved);
    const item = await testItem(parts, moved);
    assert.equal(item.description, 'elsewhere/my name for it');
    await eventually(() => parts.testing.items.itemOf(folder('double-2')) === undefined, 'the old place is forgotten');
    await vscode.workspace.fs.delete(vscode.Uri.joinPath(moved, '..'), { recursive: true });
    await eventually(() => parts.testing.items.itemOf(moved) === undefined, 'a removed copy is forgotten');
  });
});

describe('grading', () => {
  before(async () => {
    const { exercises } = await extensionParts();
    if (!(await exists(folder()))) await exercises.start(DOUBLE);
  });

  it('grades the text in the editor, and saves it', async () => {
    const parts = await extensionParts();
    const document = await type(entry(), SOLUTION);
    assert.ok(document.isDirty);
    const { results } = await gradeFolder(parts, folder());
    assert.equal(results.get('negative')?.state, 'passed');
    assert.equal(document.isDirty, false);
  });

  it("shows the learner's output, with carriage returns", async () => {
    const parts = await extensionParts();
    await type(
      entry(),
      `export function double(value: number): number {\n  console.log('doubling', value);\n  return value * 2;\n}\n`,
    );
    const { output } = await gradeFolder(parts, folder());
    assert.match(output, /doubling 2\r\n/);
    assert.doesNotMatch(output, /[^\r]\n/);
  });

  const verdicts: readonly (readonly [name: string, source: string, message: RegExp])[] = [
    [
      'an endless loop',
      'export function double(): number {\n  for (;;);\n}\n',
      /did not return within 3 s.*infinite loop/,
    ],
    [
      'a loop of awaits',
      'export async function double(): Promise<number> {\n  for (;;) await null;\n}\n',
      /did not return within 3 s.*infinite loop/,
    ],
    [
      'a lack of memory',
      'export function double(): number {\n  const all: number[][] = [];\n  for (;;) all.push(new Array<number>(1e6).fill(1));\n}\n',
      /memory/i,
    ],
  ];
  for (const [name, source, message] of verdicts) {
    it(`reports ${name}, and leaves no process behind`, async () => {
      const parts = await extensionParts();
      await type(entry(), source);
      const { results } = await gradeFolder(parts, folder());
      const positive = results.get('positive');
      assert.equal(positive?.state, 'errored');
      assert.match(plain(positive.message?.message), message);
      assert.equal(positive.message?.location, undefined, 'no line is shown to be at fault');
      assert.equal(results.size, 2, 'every case has ended');
      await eventually(() => busyChildren() === 0, 'the process is gone');
    });
  }

  for (const options of [{}, { more: 1_000 }])
    it(`stops when it is cancelled, and every case ends${options.more ? ': a thousand more seeds' : ''}`, async () => {
      const parts = await extensionParts();
      await type(entry(), 'export function double(): number {\n  for (;;);\n}\n');
      const item = await testItem(parts, folder());
      const { controller } = parts.testing;
      const { results } = await recordRun(parts, async () => {
        const create = controller.createTestRun.bind(controller);
        const source = new vscode.CancellationTokenSource();
        controller.createTestRun = (...args) => {
          const run = create(...args);
          const started = run.started.bind(run);
          run.started = (test) => {
            started(test);
            source.cancel();
          };
          return new Proxy(run, {
            get: (target, name) => (name === 'token' ? source.token : Reflect.get(target, name)) as unknown,
          });
        };
        await parts.testing.run(new vscode.TestRunRequest([item]), options);
      });
      assert.deepEqual(
        [...results.values()].map(({ state }) => state),
        ['skipped', 'skipped'],
      );
      await eventually(() => busyChildren() === 0, 'the process is gone');
    });

  it('grades again when a file is saved during a continuous run', async () => {
    const parts = await extensionParts();
    const item = await testItem(parts, folder());
    const source = new vscode.CancellationTokenSource();
    const runProfile = parts.testing.profiles.run;
    void runProfile.runHandler(new vscode.TestRunRequest([item], undefined, runProfile, true), source.token);
    const { results } = await recordRun(parts, async () => {
      await (await type(entry(), SOLUTION)).save();
    });
    source.cancel();
    assert.equal(results.get('negative')?.state, 'passed');
  });

  it('stops at a breakpoint under a debugger, with access to the values', async () => {
    const parts = await extensionParts();
    await (
      await type(
        entry(),
        'export function double(value: number): number {\n  const twice = value * 2;\n  return twice;\n}\n',
      )
    ).save();
    const item = await testItem(parts, folder());
    const breakpoint = new vscode.SourceBreakpoint(new vscode.Location(entry(), new vscode.Position(2, 2)));
    vscode.debug.addBreakpoints([breakpoint]);
    const seen: string[] = [];
    const stopped = vscode.debug.registerDebugAdapterTrackerFactory('pwa-node', {
      createDebugAdapterTracker: (session) => ({
        onDidSendMessage: (message: {
          type?: string;
          event?: string;
          body?: { reason?: string; threadId?: number };
        }) => {
          if (message.event !== 'stopped' || message.body?.reason !== 'breakpoint') return;
          void session
            .customRequest('stackTrace', { threadId: message.body.threadId })
            .then(
              async ({
                stackFrames: [frame],
              }: {
                stackFrames: { id: number; line: number; source: { path: string } }[];
              }) => {
                const { result } = (await session.customRequest('evaluate', {
                  expression: 'twice',
                  frameId: frame?.id,
                  context: 'watch',
                })) as { result: string };
                seen.push(`${frame?.source.path.split(/[\\/]/).slice(-2).join('/')}:${frame?.line} twice = ${result}`);
                await session.customRequest('continue', { threadId: message.body?.threadId });
              },
            );
        },
      }),
    });
    const { debug } = parts.testing.profiles;
    try {
      const source = new vscode.CancellationTokenSource();
      // The second run begins while the first one's session is still ending.
      for (const round of ['first', 'second']) {
        const { results } = await recordRun(parts, () =>
          Promise.resolve(debug.runHandler(new vscode.TestRunRequest([item], undefined, debug), source.token)),
        );
        assert.deepEqual(
          [round, ...[...results.values()].map(({ state, message }) => (message ? plain(message.message) : state))],
          [round, 'passed', 'passed'],
        );
        assert.deepEqual(seen.splice(0), ['double/index.ts:3 twice = 4', 'double/index.ts:3 twice = -6']);
      }
    } finally {
      stopped.dispose();
      vscode.debug.removeBreakpoints([breakpoint]);
    }
  });

  it("shows the solution beside the learner's code, which stays unchanged", async () => {
    const parts = await extensionParts();
    const item = await testItem(parts, folder());
    await answering(
      'showWarningMessage',
      (_text: string, show: string) => show,
      () => Promise.resolve(vscode.commands.executeCommand('distributedSystemsMastery.showSolution', item)),
    );
    const editor = vscode.window.activeTextEditor;
    assert.match(editor?.document.uri.path ?? '', /^\/double\/Course solution\.ts$/);
    await vscode.commands.executeCommand('type', { text: 'x' });
    assert.equal(editor?.document.isDirty, false);
  });

  // This test comes last, because an edit right after a write to the disk conflicts with it, and can't be saved.
  it('reads files in UTF-16 as well', async () => {
    const parts = await extensionParts();
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    await vscode.workspace.fs.writeFile(entry(), Buffer.from(`\uFEFF${SOLUTION}`, 'utf16le'));
    const { results } = await gradeFolder(parts, folder());
    assert.equal(results.get('negative')?.state, 'passed');
    await write(entry(), SOLUTION);
  });
});

/** Counts the grader's processes that are using the CPU. An idle one is kept ready on purpose. */
function busyChildren(): number {
  if (process.platform === 'win32') return 0;
  const lines = execFileSync('ps', ['-eo', 'ppid=,stat=,args=']).toString().split('\n');
  return lines.filter(
    (line) => line.trim().startsWith(`${process.pid} `) && /^\s*\d+\s+R/.test(line) && line.includes('lab-child'),
  ).length;
}
