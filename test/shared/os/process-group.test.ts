// @tag slow
import assert from 'node:assert/strict';
import childProcess, { spawn, type ChildProcess } from 'node:child_process';
import { EventEmitter, getEventListeners } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import { mock } from 'node:test';
import { pathToFileURL } from 'node:url';
import { inProject } from '#scripts/lib/project.ts';
import type * as groups from '#shared/os/process-group.ts';
import type * as reaper from '#shared/os/reaper.ts';
import { runToEnd } from '#shared/os/run-to-end.ts';
import { untilDescendants, untilGone, type Running } from './processes.ts';
import { onUnix } from '#harness/systems.ts';

/** A program that ignores HUP, INT and TERM, and has a child. Both end by themselves, in case a test fails. */
const STUBBORN = ['sh', '-c', 'trap "" HUP INT TERM; sleep 600 & wait'];

const START = `const { ProcessGroup } = await import(${JSON.stringify(pathToFileURL(inProject('src/shared/os/process-group.ts')))});
const [file, ...args] = ${JSON.stringify(STUBBORN)};
const start = () => new ProcessGroup(file, args, { stdio: 'ignore' });`;

const BLOCK = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600_000);';

const sleeps = (count: number) => (found: readonly Running[]) =>
  found.filter(({ command }) => command === 'sleep 600').length === count;

function node(code: string): ChildProcess & { readonly pid: number } {
  return spawn(process.execPath, ['--input-type=module', '-e', code], {
    stdio: ['pipe', 'inherit', 'inherit'],
  }) as ReturnType<typeof node>;
}

onUnix.describe('a process group', () => {
  for (const signal of ['SIGKILL', 'SIGTERM', 'SIGHUP', 'SIGINT'] as const) {
    it(`ends when its busy owner gets ${signal}`, async () => {
      const owner = node(`${START} start(); start().end(); start(); ${BLOCK}`);
      const started = await untilDescendants(owner.pid, sleeps(2));
      owner.kill(signal);
      await untilGone(started.map(({ pid }) => pid));
    });
  }

  it('ends with its owner while it is paused', async () => {
    const owner = node(`${START} const group = start(); process.stdin.on('data', () => group.signal('SIGSTOP'));`);
    await untilDescendants(owner.pid, sleeps(1));
    owner.stdin?.write('pause');
    const started = await untilDescendants(owner.pid, (found) => found.some(({ state }) => state.startsWith('T')));
    owner.kill('SIGKILL');
    await untilGone(started.map(({ pid }) => pid));
  });

  it('ends with the thread that started it', async () => {
    const owner = node(`import { Worker } from 'node:worker_threads';
      const thread = new Worker(${JSON.stringify(`${START} start();`)}, { eval: true });
      process.stdin.on('data', () => thread.terminate());`);
    const started = await untilDescendants(owner.pid, sleeps(1));
    owner.stdin?.write('terminate');
    await untilGone(started.map(({ pid }) => pid));
    owner.stdin?.end();
  });

  describe('of a tool', () => {
    const timeout = 600_000;

    it('ends with the tool', async () => {
      const ending = await runToEnd(['sh', '-c', 'sleep 600 & echo $!; echo no >&2; exit 3'], { timeout });
      assert.deepEqual([ending.failure, ending.stderr], ['"sh" exited with code 3.', 'no\n']);
      await untilGone([Number(ending.stdout)]);
    });

    it('ends at the time limit, and on request', async () => {
      const ended = { failure: '"sh" was ended by SIGKILL.', stdout: '', stderr: '' };
      assert.deepEqual(await runToEnd(STUBBORN, { timeout: 1 }), { ...ended, isTimedOut: true });
      const stopping = new AbortController();
      const running = runToEnd(STUBBORN, { timeout, signal: stopping.signal });
      stopping.abort();
      assert.deepEqual(await running, { ...ended, isTimedOut: false });
      assert.deepEqual(await runToEnd(STUBBORN, { timeout, signal: stopping.signal }), { ...ended, isTimedOut: false });
    });

    it('keeps only the beginning of a flood, and lets go of its signal', async () => {
      const { signal } = new AbortController();
      const { failure, stdout } = await runToEnd(['head', '-c', '3000000', '/dev/zero'], { timeout, signal });
      assert.deepEqual(
        [failure, Math.floor(stdout.length / 1e6), getEventListeners(signal, 'abort')],
        [undefined, 1, []],
      );
    });

    it("says why the tool can't start", async () => {
      assert.equal((await runToEnd(['./nothing'], { timeout })).failure, 'There is no "./nothing" here.');
      assert.match((await runToEnd(['/'], { timeout })).failure ?? '', /^"\/" can't be started: spawn \/ EACCES\.$/);
    });
  });
});

describe('what a process group asks of the system', () => {
  const { platform } = process;
  let asked: string[];
  let children: (EventEmitter & { exitCode: number | null; signalCode: string | null })[];
  let copies = 0;

  /** Loads a module anew, on a fake system that only logs its calls. Programs with "none" in their name don't start. */
  async function load<Module>(name: string, system: string): Promise<Module> {
    [asked, children] = [[], []];
    const note = (...words: readonly unknown[]): void => void asked.push(words.join(' ').trim());
    mock.method(process, 'kill', note);
    mock.method(childProcess, 'execFile', (file: string, args: string[], _: unknown, done: (error: Error) => void) => {
      note(file, ...args);
      done(new Error('There is no taskkill.'));
    });
    mock.method(
      childProcess,
      'spawn',
      (file: string, _: unknown, { detached, windowsHide }: Record<string, boolean>) => {
        note('start', file, detached ? 'detached' : 'attached', windowsHide ? 'hidden' : '');
        const stdin = { write: (line: string) => note('reap', line), on: () => stdin, unref: () => stdin };
        const pid = file.includes('none') ? undefined : 70 + children.length;
        const child = { pid, stdin, exitCode: null, signalCode: null, unref: () => note('unref'), kill: note };
        return children[children.push(Object.assign(new EventEmitter(), child)) - 1];
      },
    );
    syncBuiltinESMExports();
    Object.defineProperty(process, 'platform', { value: system });
    return (await import(`${pathToFileURL(inProject('src/shared/os', name)).href}?${++copies}`)) as Module;
  }
  afterEach(() => {
    Object.defineProperty(process, 'platform', { value: platform });
    mock.reset();
    syncBuiltinESMExports();
  });

  it('on Windows, ends a tree once, and never one whose id may be in use again', async () => {
    const { ProcessGroup } = await load<typeof groups>('process-group.ts', 'win32');
    const all = ['running', 'exited', 'killed', 'none'].map((file) => new ProcessGroup(file, [], {}));
    [children[1]!.exitCode, children[2]!.signalCode] = [0, 'SIGTERM'];
    assert.deepEqual(asked.splice(0).at(0), 'start running attached hidden');
    all[0]!.signal('SIGTERM');
    all[3]!.signal('SIGTERM');
    for (const group of [...all, ...all]) group.end();
    all[0]!.signal('SIGCONT');
    assert.deepEqual(asked, [
      '70 SIGTERM',
      `${process.env.SystemRoot ?? 'C:\\Windows'}\\System32\\taskkill.exe /pid 70 /T /F`,
      'SIGKILL',
    ]);
  });

  it('elsewhere, keeps its shell up to date, and replaces one that has ended', async () => {
    const { reapAfterUs } = await load<typeof reaper>('reaper.ts', 'linux');
    const forget = reapAfterUs(1);
    reapAfterUs(2);
    children[0]!.emit('error');
    children[0]!.emit('exit');
    forget();
    const start = ['start /bin/sh detached', 'unref'];
    assert.deepEqual(asked, [...start, 'reap 1', 'reap 1 2', ...start, 'reap 2']);
  });
});
