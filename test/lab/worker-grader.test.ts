/** What needs no browser. The rest is in test/runtimes/grader.test.ts. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { isDeepStrictEqual as inNode } from 'node:util';
import { Worker } from 'node:worker_threads';
import fc from 'fast-check';
import { labWorker } from '../../scripts/build/parts.ts';
import { bundled } from '../../scripts/lib/bundled.ts';
import { ErrorValue, Opaque } from '../../src/lab/realm/wire.ts';
import type { GradeEvent, GradeRequest, Verdict } from '../../src/lab/verdict.ts';
import { createWorkerGrader, type GradingWorker } from '../../src/lab/worker-grader.ts';
import { isDeepStrictEqual } from '../../src/lab/worker/util.ts';
import { gradeInProcess } from './in-process.ts';
import { calling, request, timeless } from './support.ts';

/** Does nothing but what the test makes it say. */
class Puppet implements GradingWorker {
  private readonly listeners = new Map<string, (event: never) => void>();
  isTerminated = false;
  postMessage(): void {}
  terminate(): void {
    this.isTerminated = true;
  }
  addEventListener(type: string, listener: (event: never) => void): void {
    this.listeners.set(type, listener);
  }
  say(type: 'message' | 'error', event: object = {}): void {
    this.listeners.get(type)?.(event as never);
  }
}

function puppetGrader() {
  const workers: Puppet[] = [];
  const start = (): GradingWorker => workers[workers.push(new Puppet()) - 1]!;
  return { workers, grader: createWorkerGrader({ start }) };
}

describe('the grader with workers', () => {
  const asked = request('', 'one: (t) => {}');

  it("reports a script that can't be loaded, and tries a new worker for the next run", async () => {
    const { workers, grader } = puppetGrader();
    const offline = grader.grade(asked);
    workers[0]!.say('error');
    assert.deepEqual((await offline).outcome, {
      kind: 'crashed',
      message: 'The worker that runs your code failed. Check your connection, and run it again.',
    });
    workers[1]!.say('error');
    const online = grader.grade(asked);
    workers[2]!.say('message', { data: { kind: 'ended', outcome: { kind: 'completed' } } });
    assert.deepEqual((await online).outcome, { kind: 'completed' });
    grader.dispose();
    assert.equal(workers.map(({ isTerminated }) => isTerminated).join(), 'true,true,true,true');
  });

  it("gives up on a worker that doesn't start, or doesn't end", async () => {
    const { workers, grader } = puppetGrader();
    mock.timers.enable({ apis: ['setTimeout'] });
    try {
      const silent = grader.grade(asked);
      mock.timers.tick(120_000);
      assert.deepEqual((await silent).outcome, {
        kind: 'crashed',
        message: 'The worker that runs your code did not start within 120 s. Check your connection, and run it again.',
      });
      const stuck = grader.grade(asked);
      workers[1]!.say('message', { data: { kind: 'begun' } });
      mock.timers.tick(2_009_999);
      assert.equal(workers[1]!.isTerminated, false);
      mock.timers.tick(1);
      assert.equal((await stuck).outcome.kind, 'timed-out');
    } finally {
      mock.timers.reset();
    }
  });

  it('ends a run when it is disposed, and starts nothing afterwards', async () => {
    const { workers, grader } = puppetGrader();
    const running = grader.grade(asked);
    grader.dispose();
    const kinds = [(await running).outcome.kind, (await grader.grade(asked)).outcome.kind];
    assert.deepEqual([kinds, workers.map(({ isTerminated }) => isTerminated)], [['cancelled', 'cancelled'], [true]]);
  });
});

/** What a Web Worker has, for a thread of Node. */
const AS_IN_A_BROWSER = `const { parentPort, workerData } = require('node:worker_threads');
  globalThis.postMessage = (message) => parentPort.postMessage(message);
  globalThis.addEventListener = (_, listener) => parentPort.on('message', (data) => listener({ data }));
  globalThis.reportError = (error) => { throw error; };
  require(workerData);`;

function startThread(): GradingWorker {
  const script = bundled('src/lab/worker/main.ts', 'lab-worker.cjs', { ...labWorker(false), sourcemap: false });
  const thread = new Worker(AS_IN_A_BROWSER, { eval: true, workerData: script });
  return {
    postMessage: (order) => thread.postMessage(order),
    terminate: () => void thread.terminate(),
    addEventListener: (type: string, listener: (event: never) => void) =>
      void thread.on(type, (data: unknown) => listener((type === 'message' ? { data } : data) as never)),
  };
}

describe('QuickJS in a worker', () => {
  const worker = createWorkerGrader({ start: startThread });
  after(() => worker.dispose());

  /** Asserts that the verdict and all events are those of V8. */
  async function gradeInBoth(asked: GradeRequest): Promise<Verdict> {
    const events: GradeEvent[] = [];
    const verdict = await worker.grade(asked, { onEvent: (event) => events.push(event) });
    assert.deepEqual(timeless({ ...verdict, events }), timeless(await gradeInProcess(asked)));
    return verdict;
  }

  it('reports the same errors at the same places, and prints the same', async () => {
    const learner = `class Refusal extends Error { constructor(why) { super(why); } }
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
    const names = ['derived', 'lines', 'lost', 'caught', 'timer', 'prints', 'saves'];
    const { cases } = await gradeInBoth(calling(learner, names));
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
  });
});

describe("the worker's isDeepStrictEqual", () => {
  it("agrees with Node's", () => {
    const leaves: readonly (() => unknown)[] = [
      ...[0, -0, NaN, '0', 0n, null, undefined].map((value) => () => value),
      ...[0, 1].map((time) => () => new Date(time)),
      ...['a', 'b'].flatMap((text) => [
        () => new Error(text),
        () => new Opaque(text),
        () => new ErrorValue({ name: 'Error', message: text, stack: '', instanceOf: [] }),
      ]),
    ];
    const { value } = fc.letrec<{ value: unknown; items: unknown[] }>((tie) => ({
      items: fc.array(tie('value'), { maxLength: 2 }),
      value: fc.oneof(
        { maxDepth: 2 },
        fc.constantFrom(...leaves).map((make) => make()),
        tie('items'),
        tie('items').map((items) => new Set(items)),
        tie('items').map((items) => new Map(items.map((item, at) => [at, item] as const).reverse())),
        tie('items').map((items) => new Map(items.map((item) => [item, 0]))),
        fc.dictionary(fc.constantFrom('a', 'b'), tie('value')),
      ),
    }));
    const [ones, others] = [1, 2].map((seed) => fc.sample(value, { seed, numRuns: 500 })) as [unknown[], unknown[]];
    for (const one of ones)
      for (const other of others)
        if (isDeepStrictEqual(one, other) !== inNode(one, other)) assert.fail(fc.stringify([one, other]));
  });
});
