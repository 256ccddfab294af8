import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { go, java, python, type Language } from '#course/grader/languages/language.ts';
import { createDebugSetup } from '#hosts/vscode/testing/debug.ts';
import { createFake, type Fake } from '../fake.ts';

describe('createDebugSetup', () => {
  function begin({ vscode }: Fake, language?: Language, stop = new AbortController(), folder = 'file:///mine') {
    const copy = { folder: vscode.Uri.parse(folder), found: { exercise: { title: 'Counter' } } };
    const log = vscode.window.createOutputChannel('', { log: true });
    return createDebugSetup(vscode, log, 'the test')({ onDidDispose() {} }, copy, language, stop);
  }

  const MISSING = 'Debugging needs the extension "Go" (golang.go), which is not installed or is disabled.';
  const REPEAT = 'Repeat This Run in a Terminal';
  const REPEATING = ['distributedSystemsMastery.repeatFailingRun', 'the test'];

  /** Debugging fails with this message, and the user presses this button. @returns the commands that then run */
  async function commandsAfter(language: Language, message: string, button: string) {
    const fake = createFake();
    fake.answers.message = button;
    await assert.rejects(begin(fake, language), { message });
    await setImmediate();
    assert.deepEqual(fake.shown, [message]);
    return fake.executed;
  }

  it('offers to install a missing debugger', async () =>
    assert.deepEqual(await commandsAfter(go, MISSING, 'Install'), [
      ['workbench.extensions.installExtension', 'golang.go'],
    ]));

  it("offers to install Delve, for which Go's extension has only a name until then", async () => {
    const fake = createFake();
    const api = { settings: { getExecutionCommand: (binPath: string) => ({ binPath }) } };
    Object.assign(fake.vscode.extensions, { getExtension: () => ({ activate: async () => api }) });
    fake.answers.message = 'Install';
    await assert.rejects(begin(fake, go), /Debugging needs Delve \(dlv\), which is not installed\./);
    await setImmediate();
    assert.deepEqual(fake.executed, [['go.tools.install']]);
  });

  it('offers to repeat the run in a terminal instead', async () =>
    assert.deepEqual(await commandsAfter(go, MISSING, REPEAT), [REPEATING]));

  it('offers the terminal for a language without any debugger', async () => {
    const rust = { ...go, id: 'own', title: 'Rust' };
    assert.deepEqual(await commandsAfter(rust, 'VS Code has no debugger for solutions in Rust.', REPEAT), [REPEATING]);
  });

  it('needs a folder on disk', () =>
    assert.rejects(begin(createFake(), go, undefined, 'zip:///mine'), {
      message: 'Only exercises in a folder on disk can be debugged.',
    }));

  /** @param accepts whether the debugger attaches */
  async function attached(language: Language | undefined, accepts = true) {
    const fake = createFake();
    const api = {
      debug: { getDebuggerPackagePath: async () => '/libs/debugpy' },
      settings: { getExecutionCommand: (name: string) => ({ binPath: `/bin/${name}` }) },
    };
    const ended = new fake.vscode.EventEmitter<object>();
    const started = Promise.withResolvers<Record<string, unknown>>();
    const startDebugging = async (_: unknown, given: Record<string, unknown>) => (started.resolve(given), accepts);
    Object.assign(fake.vscode.debug, { startDebugging, onDidTerminateDebugSession: ended.event });
    Object.assign(fake.vscode.extensions, { getExtension: () => ({ activate: async () => api }) });
    Object.assign(fake.vscode.workspace, { getWorkspaceFolder() {} });
    const stop = new AbortController();
    const { tool, onListening } = await begin(fake, language, stop);
    onListening({ host: 'localhost', port: 7, folder: '/copy' });
    await setImmediate();
    return { ...fake, tool, ended, signal: stop.signal, configuration: await started.promise };
  }

  const ATTACH = { request: 'attach', name: 'Debug Counter', port: 7, internalConsoleOptions: 'neverOpen' };

  it("attaches Node's debugger to TypeScript", async () => {
    const { runId: _, ...configuration } = (await attached(undefined)).configuration;
    assert.deepEqual(configuration, {
      ...ATTACH,
      type: 'node',
      address: 'localhost',
      skipFiles: ['<node_internals>/**', '**/lab-child.cjs', 'dsim:*', 'exercise:*', 'exercise:*/**', 'evalmachine.*'],
    });
  });

  it("attaches Java's debugger, with the learner's folder as its sources", async () => {
    const { runId: _, ...configuration } = (await attached(java)).configuration;
    assert.deepEqual(configuration, {
      ...ATTACH,
      type: 'java',
      hostName: 'localhost',
      sourcePaths: ['/mine'],
      stepFilters: { skipClasses: ['$JDK', 'dsimdriver.*'] },
    });
  });

  it("runs Python with the debugpy of Python's extension", async () =>
    assert.equal((await attached(python)).tool, '/libs'));

  it("runs Go with the Delve of Go's extension", async () => {
    const { tool, configuration, ended } = await attached(go);
    ended.fire({ configuration });
    assert.equal(tool, '/bin/dlv');
    assert.equal(configuration['debugAdapter'], 'dlv-dap');
    assert.notEqual(configuration['port'], 7, 'the editor attaches to the step filter');
  });

  it('shows the variables', async () =>
    assert.deepEqual((await attached(undefined)).executed, [['workbench.debug.action.focusVariablesView']]));

  it('ends the run when its own session ends, and only then', async () => {
    const { ended, signal, configuration } = await attached(undefined);
    ended.fire({ configuration: { runId: 'earlier' } });
    assert.equal(signal.aborted, false, 'after an earlier session');
    ended.fire({ configuration, parentSession: {} });
    assert.equal(signal.aborted, false, 'after a child session');
    ended.fire({ configuration });
    assert.equal(signal.aborted, true);
  });

  it('ends the run if the debugger refuses to attach', async () => {
    const { signal, logged } = await attached(undefined, false);
    assert.equal(signal.aborted, true);
    assert.deepEqual(logged, ['error: The debugger could not be attached. The debugger refused to attach.']);
  });
});
