// @tag slow
/** Tests the parts of the worker grader that need no browser. The rest is in test/runtimes/grader.test.ts. */
import assert from 'node:assert/strict';
import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { registerHooks } from 'node:module';
import { mock } from 'node:test';
import { isDeepStrictEqual as inNode } from 'node:util';
import { Worker } from 'node:worker_threads';
import * as fc from 'fast-check';
import { labWorker } from '#scripts/build/parts.ts';
import { bundleProgram } from '#scripts/lib/bundled.ts';
import { ErrorValue, Opaque } from '#course/grader/realm/wire.ts';
import type { GradeEvent, Grader, GradeRequest, Verdict } from '#course/grader/verdict.ts';
import { createWorkerGrader, type GradingWorker } from '#course/grader/worker-grader.ts';
import { isDeepStrictEqual } from '#course/grader/worker/util.ts';
import { examples } from '#harness/expected.ts';
import { play, pretend, stopPretending } from './child/machine.ts';
import { gradeInProcess } from './in-process.ts';
import { calling, request, timeless } from './support.ts';

describe('the grader with workers', () => {
  afterEach(stopPretending);

  examples(new URL('./worker-grader.txt', import.meta.url), (script) => {
    const log: string[] = [];
    const abort = new AbortController();
    const listeners = new Map<string, (event: unknown) => void>();
    const start = (): GradingWorker => {
      const id = [...listeners.keys()].filter((key) => key.startsWith('error')).length + 1;
      log.push(`start worker ${id}`);
      return {
        postMessage: ({ onSlowMachine }) => log.push(`send job to worker ${id}: ${onSlowMachine}`),
        terminate: () => log.push(`end worker ${id}`),
        addEventListener: (type: string, listener: (event: never) => void) => listeners.set(type + id, listener),
      };
    };
    const grader = createWorkerGrader({ start, onSlowMachine: 'buy another' });
    const options = { signal: abort.signal, onEvent: ({ kind }: GradeEvent) => kind === 'output' && log.push(kind) };
    const content = { event: { kind: 'output', text: '' }, outcome: { kind: 'completed' } };
    pretend(process.platform);
    return play(script, log, {
      async grade() {
        const { outcome } = await grader.grade(request('', 'one: (t) => {}'), options);
        log.push('message' in outcome ? outcome.message : outcome.kind);
      },
      say: (id, kind) => listeners.get(`message${id}`)!({ data: { kind, ...content } }),
      fail: (id, message) => listeners.get(`error${id}`)!({ message }),
      cancel: () => abort.abort(),
      dispose: () => grader.dispose(),
    });
  });
});

/** Gives a Node thread the globals of a Web Worker. */
const AS_IN_A_BROWSER = `const { parentPort, workerData } = require('node:worker_threads');
  globalThis.postMessage = (message) => parentPort.postMessage(message);
  globalThis.addEventListener = (_, listener) => parentPort.on('message', (data) => listener({ data }));
  globalThis.reportError = (error) => { throw error; };
  require(workerData);`;

function startThread(): GradingWorker {
  const script = bundleProgram('src/course/grader/worker/main.ts', 'lab-worker.cjs', {
    ...labWorker(false),
    sourcemap: false,
  });
  const thread = new Worker(AS_IN_A_BROWSER, { eval: true, workerData: script });
  return {
    postMessage: (order) => thread.postMessage(order),
    terminate: () => void thread.terminate(),
    addEventListener: (type: string, listener: (event: never) => void) =>
      void thread.on(type, (data: unknown) => listener(type === 'message' ? { data } : data)),
  };
}

/**
 * Runs the worker's script in this thread.
 * @returns a function that starts a fake worker
 */
async function loadHere(): Promise<() => GradingWorker> {
  const source = "import fs from 'node:fs'; export default fs.readFileSync(new URL(import.meta.url));";
  const hooks = registerHooks({
    load: (url, how, next) =>
      url.endsWith('.wasm') ? { format: 'module', source, shortCircuit: true } : next(url, how),
  });
  const [grader, addEventListener] = [new AsyncLocalStorage<(event: never) => void>(), mock.fn()];
  const postMessage = (data: unknown) => grader.getStore()!({ data });
  Object.assign(globalThis, { addEventListener, postMessage, reportError: assert.ifError });
  await import(`${import.meta.resolve('../../../src/course/grader/worker/main.ts')}?${randomUUID()}`).finally(() =>
    hooks.deregister(),
  );
  const [type, receive] = addEventListener.mock.calls[0]!.arguments as [string, (event: object) => void];
  return (listeners = new Map<string, (event: never) => void>()) => ({
    postMessage: (data) => grader.run(listeners.get(type)!, receive, { data }),
    terminate: () => undefined,
    addEventListener: listeners.set.bind(listeners),
  });
}

describe('QuickJS in a worker', () => {
  let worker: Grader;
  before(async () => (worker = createWorkerGrader({ start: await loadHere() })));
  afterEach(stopPretending);
  after(() => ['addEventListener', 'postMessage', 'reportError'].map((key) => Reflect.deleteProperty(global, key)));

  /** Asserts that the verdict and all events are those of V8. */
  async function gradeInBoth(asked: GradeRequest, grader = worker): Promise<Verdict> {
    const events: GradeEvent[] = [];
    const verdict = await grader.grade(asked, { onEvent: (event) => events.push(event) });
    assert.deepEqual(timeless({ ...verdict, events }), timeless(await gradeInProcess(asked)));
    return verdict;
  }

  const MISTAKES = `class Refusal extends Error { constructor(why) { super(why); } }
      class Conflict extends Refusal {}
      class Box { constructor() { throw new RangeError('→ ' + String(1)); } }
      const helpers = { open: () => [1].map(() => new Box()) };
      export class A {
        constructor(private store) {}
        f(name) { return this[name](); }
        derived() { throw new Conflict('no'); }
        lines() { return this.delete('→→', { size: String(1) }); }
        delete() { return this.#open(...[1]); }
        #open() { return helpers.open?.(); }
        lost() { Promise.reject(new Error('lost')); return 1; }
        caught() { const late = Promise.reject(1); queueMicrotask(() => late.catch(() => 0)); return 1; }
        timer() { return new Promise(() => setTimeout(() => { throw new Error('late'); }, 5)); }
        prints() { console.log('%s:', 'a', new Map([[1, { b: [new Set([2n]), -0] }]]), new Date(), () => 1); return 1; }
        async saves() { await this.store.sync(); return [Math.log(2), Date.now(), Math.random()]; }
      }`;

  for (const place of ['here', 'as a bundle'])
    it(`reports the same errors at the same places, and prints the same, ${place}`, async () => {
      const bundle = createWorkerGrader({ start: startThread });
      const names = ['derived', 'lines', 'lost', 'caught', 'timer', 'prints', 'saves'];
      const { cases } = await gradeInBoth(calling(MISTAKES, names), place === 'here' ? worker : bundle);
      bundle.dispose();
      const passed = cases.filter(({ state }) => state === 'passed').map(({ id }) => id);
      assert.deepEqual(passed, ['caught', 'prints']);
    });

  it('finds the line of a mistake that the engine words itself, and runs no code from strings', async () => {
    const learner = `export class A {\n f(name) {\n if (name === 'text') return eval('1');\n return this.log.length;\n } }`;
    const { cases } = await worker.grade(calling(learner, ['text', 'field']));
    assert.deepEqual(
      cases.map(({ message, location }) => [message, location?.line]),
      [
        ['TypeError: eval is not supported', 3],
        ["TypeError: cannot read property 'length' of undefined", 4],
      ],
    );
  });

  it("explains code that can't be loaded", async () => {
    for (const learner of ['export class A { f( }', 'export class A {\n f() { await this.g(); } }'])
      assert.equal((await gradeInBoth(calling(learner, ['one']))).outcome.kind, 'compile-error');
    const { outcome } = await worker.grade(request('const f = () => { await g(); };', 'one: (t) => {}'));
    assert.deepEqual('location' in outcome && outcome.location, { file: 'index.ts', line: 1, column: 19 });
  });

  it('ends a case at a limit, even if the test catches the error', async () => {
    let now = 0;
    mock.method(performance, 'now', () => (now += 20));
    const learner = 'export const hang = () => { for (;;); }, hoard = () => Array(1e7).fill(1), idle = () => 1;';
    for (const [body, message] of Object.entries({
      "try { t.learner.call('hang'); } catch {}": /^hang did not return within 2 s/,
      "t.learner.call('hoard')": /^Your code exceeded its memory limit of 8 MB/,
      "for (;;) t.learner.call('idle')": /^The case took longer than 40 s.* raise the setting/,
    })) {
      const asked = request(learner, `a: (t) => { ${body} }`, { limits: { seconds: 2, memory: 8 } });
      assert.match((await worker.grade(asked)).cases[0]!.message, message);
    }
  });
});

describe("the worker's isDeepStrictEqual", () => {
  it("agrees with Node's", async () => {
    const leaves: readonly (() => unknown)[] = [
      ...[0, -0, NaN, '0', 0n, null, undefined].map((value) => () => value),
      ...[0, 1].map((time) => () => new Date(time)),
      ...['a', 'b'].flatMap((text) => [
        () => new Error(text),
        () => new Opaque(text),
        () => new ErrorValue({ name: 'Error', message: text, stack: '', instanceOf: [] }),
      ]),
    ];
    const valuesWith = (keyOf) =>
      fc.letrec<{ value: unknown; items: unknown[] }>((tie) => ({
        items: fc.array(tie('value'), { maxLength: 2 }),
        value: fc.oneof(
          { maxDepth: 2 },
          fc.constantFrom(...leaves).map((make) => make()),
          tie('items'),
          tie('items').map((items) => new Set(items)),
          tie('items').map((items) => new Map(items.map((item, at) => [at, item] as const).reverse())),
          tie('items').map((items) => new Map(items.map((item) => [keyOf(item), 0]))),
          fc.dictionary(fc.constantFrom('a', 'b'), tie('value')),
        ),
      })).value;
    // Node throws if a map's key is null or undefined, so its copy of each value has a word for those keys.
    const pairsOf = async (seed) => {
      const sample = (keyOf) => fc.sample(valuesWith(keyOf), { seed, numRuns: 500 });
      const copies = await sample((key) => key ?? String(key));
      return (await sample((key) => key)).map((value, index) => [value, copies[index]]);
    };
    const [ones, others] = [await pairsOf(1), await pairsOf(2)];
    for (const [one, oneForNode] of ones)
      for (const [other, otherForNode] of others)
        if (isDeepStrictEqual(one, other) !== inNode(oneForNode, otherForNode)) assert.fail(fc.stringify([one, other]));
  });
});
