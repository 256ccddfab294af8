import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mock } from 'node:test';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { getEnvironmentData } from 'node:worker_threads';
import { inProject } from '#scripts/lib/project.ts';
import * as inBrowser from '#shared/os/thread.browser.ts';
import { startThread, type WorkerThread } from '#shared/os/thread.ts';
import { until } from '#harness/until.ts';

/** Collects everything that a thread reports until it ends. */
function heardFrom(thread: WorkerThread): Promise<readonly unknown[]> {
  const heard: unknown[] = [];
  return new Promise((resolve) =>
    thread.listen({
      message: (message) => heard.push(message),
      error: (error, isOutOfMemory) => heard.push(isOutOfMemory ? 'out of memory' : `error: ${error.message}`),
      exit: () => resolve(heard),
    }),
  );
}

describe('a thread in Node', () => {
  const THREAD = pathToFileURL(inProject('src/shared/os/thread.ts')).href;
  const scriptOf = (code: string): URL =>
    new URL(`data:text/javascript,${encodeURIComponent(`import * as t from '${THREAD}'; ${code}`)}`);
  const start = (code: string, budget = 200): WorkerThread => startThread({ script: scriptOf(code), input: 1 }, budget);

  it('finds a variable in any letter case on Windows', async () => {
    const platform = Object.getOwnPropertyDescriptor(process, 'platform');
    process.env['Dsm_Path'] = 'tools';
    Object.defineProperty(process, 'platform', { value: 'win32' });
    const thread = start('t.tellParent(process.env.DSM_PATH)');
    Object.defineProperty(process, 'platform', platform);
    delete process.env['Dsm_Path'];
    assert.deepEqual(await heardFrom(thread), ['tools']);
  });

  for (const [code, heard] of [
    ['t.hearParent((more) => { t.tellParent(t.threadInput() + more); t.finishThread(); })', 3],
    ['throw new Error("no luck")', 'error: no luck'],
    ['process.chdir(".")', 'error: process.chdir() is not supported in workers'],
    ['throw "a text"', 'error: a text'],
    ['for (const all = []; ; ) all.push(new Array(1e5).fill(0.5))', 'out of memory'],
  ] as const)
    it(`is heard: ${heard}`, async () => {
      const thread = start(code);
      thread.post(2);
      assert.deepEqual(await heardFrom(thread), [heard]);
    });

  it('is ended when it outgrows the budget', async () => {
    // The thread stops growing at 200 MB, and ends by itself after 100 s.
    const grow = `globalThis.all = Array.from({ length: 250 }, () => new Array(1e5).fill(0.5));
        for (const end = Date.now() + 100_000; Date.now() < end; );`;
    const main = `const { startThread } = await import('${pathToFileURL(inProject('src/shared/os/thread.ts')).href}');
        const script = new URL(${JSON.stringify(`data:text/javascript,${encodeURIComponent(grow)}`)});
        startThread({ script }, 64).listen({
          error: (_, isOutOfMemory) => console.log({ isOutOfMemory }),
          exit: () => console.log('ended'),
        });`;
    const args = ['--max-old-space-size=2048', '--input-type=module', '--eval', main];
    const { stdout } = await promisify(execFile)(process.execPath, args);
    assert.equal(stdout, '{ isOutOfMemory: true }\nended\n');
  });

  describe('beside other threads', () => {
    /** Keeps that many megabytes, says so, and waits. */
    const holding = (megabytes: number): string =>
      `globalThis.all = Array.from({ length: ${megabytes} }, () => new Array(2 ** 17).fill(0.5));
      t.tellParent('holds'); t.hearParent((message) => (t.tellParent(message), t.finishThread()));`;
    /** A thread that has been measured with its whole heap. */
    async function grown(megabytes: number, code = holding(megabytes)): Promise<WorkerThread> {
      const thread = start(code);
      await new Promise((message) => thread.listen({ message, error: assert.ifError, exit() {} }));
      const isItsSize = (measured: number) => measured >= megabytes && measured < megabytes + 50;
      await until(() => getEnvironmentData('dsim.heaps').megabytes.some(isItsSize), 'the heap to be measured');
      return thread;
    }
    async function assertAlive(thread: WorkerThread): Promise<void> {
      thread.post('alive');
      assert.equal((await heardFrom(thread)).at(-1), 'alive');
    }

    it('is ended if it is the largest when they exceed their budget together', async () => {
      const large = await grown(130);
      const heard = heardFrom(large);
      const small = await grown(80);
      assert.deepEqual(await heard, ['out of memory']);
      await assertAlive(small);
    });

    it('is ended in place of a larger one that is idle', async () => {
      const idle = await grown(130);
      idle.listen(undefined);
      assert.equal((await heardFrom(start(holding(80)))).at(-1), 'out of memory');
      await assertAlive(idle);
    });

    it('shares the budget with the threads of other threads, until those end', async () => {
      const inner = JSON.stringify(scriptOf(holding(80)).href);
      const outer = await grown(80, `t.startThread({ script: new URL(${inner}) }).listen({ message: t.tellParent })`);
      assert.equal((await heardFrom(start(holding(130)))).at(-1), 'out of memory');
      outer.end();
      await heardFrom(outer);
      await assertAlive(await grown(130));
    });
  });

  it('ends on request, even in an endless loop', async () => {
    const thread = start('for (;;);');
    thread.end();
    assert.deepEqual(await heardFrom(thread), []);
  });
});

describe('a thread in a browser', () => {
  /** A fake of either side of a Web Worker. */
  class Port extends EventTarget {
    readonly did: unknown[] = [];
    onerror?: (event: object) => void;
    onunhandledrejection?: (event: object) => void;
    postMessage = (message: unknown) => this.did.push(message);
    reportError = (error: unknown) => this.did.push(`reported ${String(error)}`);
    terminate = () => this.did.push('terminated');
    close = () => this.did.push('closed');
    receive = (data: unknown) => this.dispatchEvent(new MessageEvent('message', { data }));
  }
  let port: Port;
  function Worker(address: string): Port {
    port.did.push(address);
    return port;
  }
  beforeEach(() => {
    port = new Port();
    Object.assign(globalThis, { self: port, Worker });
  });
  afterEach(() => ['self', 'Worker'].forEach((name) => Reflect.deleteProperty(globalThis, name)));

  for (const [message, error] of [
    ['Uncaught RangeError: no luck', 'no luck'],
    [undefined, "The thread couldn't be loaded. Check your connection, and try again."],
  ])
    it(`gets its name and input first, and ends after an error: ${error}`, async () => {
      const thread = inBrowser.startThread({ script: 'all.js#search', input: 1 });
      const heard = heardFrom(thread);
      thread.post(2);
      port.receive(3);
      port.onerror?.({ message });
      assert.deepEqual(port.did, ['all.js', { name: 'search', input: 1 }, 2, 'terminated']);
      assert.deepEqual(await heard, [3, `error: ${error}`]);
    });

  it('loads the module that its first message names, and talks to its parent', () => {
    const search = mock.fn(async () =>
      inBrowser.hearParent((more) => inBrowser.tellParent([inBrowser.threadInput(), more])),
    );
    inBrowser.serveThread({ search });
    port.receive({ name: 'search', input: 1 });
    port.receive(2);
    port.onunhandledrejection?.({ reason: 'no luck' });
    inBrowser.finishThread();
    assert.deepEqual([search.mock.callCount(), ...port.did], [1, [1, 2], 'reported no luck', 'closed']);
  });
});
