/** An exercise in another language, from the start through the failing run to green. */
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { EXTENSION_ID, extensionParts, gradeFolder, read, recordRun, type, workspaceFolder } from './support.ts';

const CLOCKS = { packId: 'core', topicId: 'time-and-order', itemId: 'lamport-clocks' };
const CASE = 'clock-condition';

describe('an exercise in Python', function () {
  // The whole exercise is graded, and a machine that runs tests may be busy with others.
  this.timeout(240_000);
  const folder = (): vscode.Uri => vscode.Uri.joinPath(workspaceFolder(), 'exercises', CLOCKS.itemId);
  const configure = async (language?: string, factor?: number): Promise<void> => {
    const settings = vscode.workspace.getConfiguration('distributedSystemsMastery');
    await settings.update('exerciseLanguage', language, vscode.ConfigurationTarget.Workspace);
    await settings.update('timeLimitFactor', factor, vscode.ConfigurationTarget.Global);
  };
  /** Removes the exercise's folder, as learners do to start over in another language. */
  const remove = (): Promise<void> =>
    Promise.resolve(vscode.workspace.fs.delete(folder(), { recursive: true })).catch(() => undefined);
  let parts: Awaited<ReturnType<typeof extensionParts>>;
  let solution: string;
  before(async () => {
    parts = await extensionParts();
    solution = await read(
      vscode.Uri.joinPath(
        vscode.extensions.getExtension(EXTENSION_ID)!.extensionUri,
        'exercises/core/topics/time-and-order/exercises/lamport-clocks/languages/python/solution/solution.py',
      ),
    );
    await remove();
    await configure('python', 10);
  });
  after(async () => {
    await remove();
    await configure();
  });
  const code = (): vscode.Uri => vscode.Uri.joinPath(folder(), 'solution.py');
  const itemOf = (id: string): vscode.TestItem => parts.testing.items.itemOf(folder())!.children.get(id)!;

  it('starts, fails, and shows the failing run', async () => {
    await vscode.commands.executeCommand('distributedSystemsMastery.startExercise', CLOCKS);
    assert.match(await read(code()), /raise NotImplementedError\("tick\(\) is yours to write/);

    await type(code(), solution.replace('max(self._counter, sent.counter)', 'self._counter'));
    const failed = await gradeFolder(parts, folder());
    const { state, messages = [] } = failed.results.get(CASE) ?? {};
    assert.equal(state, 'failed');
    assert.deepEqual(
      messages.map(({ location }) => location),
      [undefined],
      'no line is shown to be at fault',
    );

    const { failingRuns, items } = parts.testing;
    const copy = items.copyOf(items.itemOf(folder())!)!;
    const { session, step } = await failingRuns.open(failingRuns.nameOf(copy, CASE));
    assert.equal((await session.seek({ step })).violations[0]?.step, step);
    assert.equal(await exitCodeOf('distributedSystemsMastery.repeatFailingRun', itemOf(CASE)), 1);
  });

  describe('under debugpy', () => {
    let line: number;
    before(async function () {
      const debugpy = await vscode.extensions.getExtension('ms-python.debugpy')!.activate();
      if ((await debugpy.debug.getDebuggerPackagePath()) === undefined) this.skip();
      line = solution.split('\n').findIndex((each) => each.includes('sent.counter'));
    });
    const debugThisRun = (id: string) => async () =>
      void (await vscode.commands.executeCommand('distributedSystemsMastery.debugFailingRun', itemOf(id)));

    it('stops at a breakpoint in the failing run', async () => {
      const stop = await firstStop(code(), line, 'sent.counter', debugThisRun(CASE));
      assert.deepEqual(stop, ['lamport-clocks/solution.py', line + 1, '1']);
    });

    it('stops in the failing call of a case without a simulated network', async () => {
      const stop = await firstStop(code(), undefined, 'sent.counter', debugThisRun('receive-rule'));
      assert.deepEqual(stop, ['lamport-clocks/solution.py', line + 1, '10']);
    });

    it('stops at a breakpoint after Debug Test, and then reports the result', async () => {
      const { debug } = parts.testing.profiles;
      const request = new vscode.TestRunRequest([itemOf('receive-rule')], undefined, debug);
      const { token } = new vscode.CancellationTokenSource();
      let stop;
      const { results } = await recordRun(parts, async () => {
        stop = await firstStop(code(), line, 'sent.counter >= 0', async () => debug.runHandler(request, token));
      });
      assert.deepEqual(stop, ['lamport-clocks/solution.py', line + 1, 'True']);
      assert.equal(results.get('receive-rule')?.state, 'failed');
    });
  });

  // Mocha runs a suite's own tests before its nested suites, and the debugger needs the wrong code.
  describe('once it is corrected', () => {
    it('passes', async () => {
      await type(code(), solution);
      const { results } = await gradeFolder(parts, folder());
      assert.deepEqual([...new Set([...results.values()].map(({ state }) => state))], ['passed']);
    });
  });
});

/** Runs a command that opens a terminal. */
async function exitCodeOf(command: string, item: vscode.TestItem): Promise<number> {
  const { createTerminal } = vscode.window;
  const ended = new Promise<number>((resolve) => {
    const watched = (options: vscode.ExtensionTerminalOptions) => {
      options.pty.onDidWrite((text) => {
        const [, code] = /Ended with exit code (\d+)/.exec(text) ?? [];
        if (code) resolve(Number(code));
      });
      return createTerminal(options);
    };
    Object.assign(vscode.window, { createTerminal: watched });
  });
  await vscode.commands.executeCommand(command, item);
  Object.assign(vscode.window, { createTerminal });
  return ended;
}

/**
 * Debugs until the first stop.
 * @param line of a breakpoint, if there is to be one
 * @returns the stop's file, its line, and the value of an expression
 */
async function firstStop(
  file: vscode.Uri,
  line: number | undefined,
  expression: string,
  debug: () => Promise<void>,
): Promise<readonly unknown[]> {
  const breakpoints =
    line === undefined ? [] : [new vscode.SourceBreakpoint(new vscode.Location(file, new vscode.Position(line, 0)))];
  vscode.debug.addBreakpoints(breakpoints);
  const seen: unknown[] = [];
  const look = async (session: vscode.DebugSession, threadId: number): Promise<void> => {
    const { stackFrames } = (await session.customRequest('stackTrace', { threadId })) as {
      stackFrames: { id: number; line: number; source: { path: string } }[];
    };
    const [frame] = stackFrames;
    const { result } = (await session.customRequest('evaluate', { expression, frameId: frame?.id })) as {
      result: string;
    };
    seen.push(frame?.source.path.split('/').slice(-2).join('/'), frame?.line, result);
    vscode.debug.removeBreakpoints(breakpoints);
    await session.customRequest('continue', { threadId });
  };
  const tracker = vscode.debug.registerDebugAdapterTrackerFactory('debugpy', {
    createDebugAdapterTracker: (session) => ({
      onDidSendMessage: ({ event, body }: { event?: string; body?: { threadId: number } }) =>
        event === 'stopped' && body && seen.length === 0 ? void look(session, body.threadId) : undefined,
    }),
  });
  try {
    await debug();
    return seen;
  } finally {
    tracker.dispose();
    vscode.debug.removeBreakpoints(breakpoints);
  }
}
