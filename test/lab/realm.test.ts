import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { inspect } from 'node:util';
import { Script } from 'node:vm';
import { LearnerError } from '../../src/lab/realm/learner-error.ts';
import { sandbox } from './realm-support.ts';

describe('the realm of learner code', () => {
  describe('asynchronous code in virtual time', () => {
    it("runs timers, immediates and microtasks in JavaScript's order", async () => {
      const { t } = await sandbox(`
        const order: string[] = [];
        const note = (text: string) => () => { order.push(text + '@' + (Date.now() - start)); };
        const start = Date.now();
        export function begin(): void {
          setTimeout(note('timeout 5'), 5);
          setTimeout(note('timeout 0'), 0);
          setTimeout(note('timeout 1'), 1);
          setImmediate(note('immediate'));
          queueMicrotask(note('microtask'));
          void Promise.resolve().then(note('then'));
          note('synchronous')();
        }
        export function look(): string[] { return order; }
      `);
      t.learner.call('begin');
      t.advance(4);
      const expected = 'synchronous@0, microtask@0, then@0, immediate@0, timeout 0@1, timeout 1@1';
      assert.equal(t.learner.call<string[]>('look').join(', '), expected);
      t.advance(1);
      assert.equal(t.learner.call<string[]>('look').at(-1), 'timeout 5@5');
    });

    it('throws the errors of timers and microtasks, with their place', async () => {
      const { t } = await sandbox(`
        export const timer = () => { setTimeout(() => { throw new TypeError('late'); }, 5); };
        export const microtask = () => { queueMicrotask(() => { throw new TypeError('soon'); }); };
      `);
      t.learner.call('timer');
      assert.throws(
        () => t.advance(10),
        (error) =>
          error instanceof LearnerError && /^TypeError: late/.test(error.message) && error.frames[0]?.line === 2,
      );
      assert.throws(() => t.learner.call('microtask'), /TypeError: soon/);
    });

    it('treats a storm of timers as an endless loop', async () => {
      const { t } = await sandbox('export function storm() { setImmediate(storm); }');
      t.learner.call('storm');
      assert.throws(() => t.advance(1), /no end of events/);
    });
  });

  describe('lives', () => {
    const COUNTER = `
      let count = 0;
      export class Counter { next() { return ++count; } }
      export const later = (store) => { store.set('seen', ++count); return store.sync(); };
      export const look = (store) => store.get('seen');
    `;

    it('share no module state, neither between nodes nor across a crash', async () => {
      const { t } = await sandbox(COUNTER);
      const one = t.learner.create('Counter');
      assert.deepEqual([one.call('next'), one.call('next')], [1, 2]);
      t.seeds(1, (other) => assert.equal(other.learner.create('Counter').call('next'), 1));
      t.crash();
      assert.equal(t.learner.create('Counter').call('next'), 1);
      assert.throws(() => one.call('next'), /This life of the node is over/);
    });

    it('lose only unsynced writes in a crash', async () => {
      const { t } = await sandbox(COUNTER);
      const { store } = t.learner;
      t.learner.call('later', store);
      t.learner.start('later', store);
      assert.equal(t.learner.call('look', store), 2);
      t.crash();
      assert.equal(t.learner.call('look', store), 1);
    });

    it('keep, with several running syncs, only the writes before each call', async () => {
      const { t } = await sandbox(`
        export async function write(store, value) { store.set('last', value); await store.sync(); }
        export function add(store, value) { store.set('last', value); }
        export const look = (store) => store.get('last');
      `);
      const { store } = t.learner;
      const first = t.learner.start('write', store, 1);
      t.advance(0.4);
      const second = t.learner.start('write', store, 2);
      t.learner.call('add', store, 3);
      t.advance(0.8);
      assert.deepEqual([first.state, second.state], ['returned', 'pending']);
      t.crash();
      assert.equal(t.learner.call('look', store), 1);
      t.learner.start('write', store, 4);
      t.learner.call('add', store, 5);
      t.advance(1);
      t.crash();
      assert.equal(t.learner.call('look', store), 4);
    });

    it('know which writes a running sync covers, also after an earlier one has finished', async () => {
      const { t } = await sandbox(
        'export function write(store, key, syncs) { store.set(key, 1); if (syncs) store.sync(); }',
      );
      for (const key of 'abc') {
        t.learner.call('write', t.learner.store, key, key !== 'c');
        t.advance(0.4);
      }
      assert.deepEqual(t.life.unsyncedWrites(), [
        { key: 'b', isSyncing: true },
        { key: 'c', isSyncing: false },
      ]);
    });

    it('are dropped, not rejected: none of their continuations or finally blocks runs', async () => {
      const { t, printed } = await sandbox(`
        import { sleep } from 'dsim';
        export async function run() { try { await sleep(10); } finally { console.log('finally'); } }
      `);
      const call = t.learner.start('run');
      t.crash();
      t.advance(100);
      assert.equal(call.state, 'pending');
      assert.deepEqual(printed, []);
    });

    it("begin cheaply, because a module's script is compiled once for all of them", async () => {
      const { realm, program, t } = await sandbox(COUNTER);
      const { mock: run } = mock.method(Script.prototype, 'runInContext');
      for (let index = 0; index < 10; index++) {
        const life = realm.begin(t.life.machine);
        life.construct('Counter', []);
        life.end();
      }
      run.restore();
      const modules = new Set<unknown>(program.scripts.values());
      assert.ok(modules.size > 0 && run.callCount() > 0);
      assert.ok(!run.calls.some(({ this: script }) => modules.has(script)));
    });
  });

  it('has modules that import each other, even in circles, with default exports and namespaces', async () => {
    const { t } = await sandbox(
      `import twice, { base } from './lib/twice'; import * as all from "./lib/twice.ts"; export const run = () => [twice(base), Object.keys(all).sort()]; export const one = 1;`,
      {
        'lib/twice.ts': `import { one } from '../index.ts'; export default (x: number) => x * 2 * one; export const base = 21;`,
      },
    );
    assert.deepEqual(t.learner.call('run'), [42, ['base', 'default']]);
  });

  describe('values', () => {
    it("cross as plain data, including those that JSON can't express", async () => {
      const { t } = await sandbox('export const echo = (value) => value;');
      const value = {
        a: [1, -0, NaN, Infinity, undefined, null, 'ü', 10n],
        map: new Map([[{ k: 1 }, new Set([1])]]),
        date: new Date(5),
        $: 'escaped',
        nested: { $: 'map', v: 5 },
      };
      assert.deepEqual(t.learner.call('echo', value), value);
    });

    it("that can't cross are described", async () => {
      const { t } = await sandbox(`
        export const odd = () => { const circle: any = {}; circle.self = circle; return [circle, () => 1, Symbol('s'), class Box { x = 1 }, new (class Box { x = 1 })()]; };
        export const hostile = () => new Proxy({}, { ownKeys() { throw new Error('no keys'); } });
        export const getter = () => ({ get trap() { throw new RangeError('trapped'); } });
      `);
      const texts = ['[Function: anonymous]', 'Symbol(s)', '[Function: Box]'].map((text) => ({ text }));
      const expected = [{ self: { text: '[Circular]' } }, ...texts, { x: 1 }];
      assert.equal(JSON.stringify(t.learner.call('odd')), JSON.stringify(expected));
      assert.throws(() => t.learner.call('hostile'), /Error: no keys/);
      assert.throws(() => t.learner.call('getter'), /RangeError: trapped/);
    });

    it('that are thrown are described, whatever they are', async () => {
      const { t } = await sandbox(`
        export class Refused extends Error {}
        const things = { text: 'plain text', nothing: undefined, object: { code: 7 }, refused: new Refused('no'), proxy: new Proxy({}, { getPrototypeOf() { throw 1; }, ownKeys() { throw 1; } }), frozen: Object.freeze({ name: 5, get message() { throw 1; } }) };
        export const raise = (name) => { throw things[name]; };
        export const reject = async (name) => { throw things[name]; };
      `);
      for (const method of ['raise', 'reject']) {
        const throws = (name: string, text: RegExp) => assert.throws(() => t.learner.call(method, name), text);
        throws('text', /^Error: Thrown value: plain text$/);
        throws('nothing', /^Error: Thrown value: undefined$/);
        throws('object', /^Error: Thrown value: {"code":7}$/);
        throws('refused', /^Error: Refused: no$/);
        throws('proxy', /^Error: Thrown value: a value that throws when it is looked at$/);
        throws('frozen', /Thrown value/);
      }
      t.learner.start('raise', 'refused');
      const { state, error } = t.learner.start('reject', 'refused');
      assert.deepEqual([state, error?.is('Refused'), error?.is('raise')], ['threw', true, false]);
    });

    it('cross to functions of the test and back, and promises settle in virtual time', async () => {
      const { t } = await sandbox(`
        export const use = async (work, early) => [await work(1, { two: 2 }), await early, typeof work.constructor];
        export const rejected = async (work) => { try { await work(); } catch (error) { return [error instanceof Error, error.name, error.message]; } };
      `);
      const seen: unknown[] = [];
      const early = t.after(5, 'early');
      const work = t.callback((...values: unknown[]) => {
        seen.push(values);
        return t.after(20, 'done');
      });
      assert.deepEqual(t.learner.call('use', work, early), ['done', 'early', 'function']);
      assert.deepEqual([seen, t.now], [[[1, { two: 2 }]], 20]);
      const failing = t.callback(() => t.failAfter(1, 'later'));
      assert.deepEqual(t.learner.call('rejected', failing), [true, 'Error', 'later']);
      const thrower = t.callback(() => {
        throw new RangeError('at once');
      });
      assert.deepEqual(t.learner.call('rejected', thrower), [true, 'RangeError', 'at once']);
    });

    it('that are errors belong to the exported class of their name', async () => {
      const { t } = await sandbox(`
        export class Refusal extends Error {}
        export class Plain {}
        export function classesOf(work) {
          try { work(); } catch (error) { return [error instanceof Refusal, error instanceof Plain, error.message]; }
        }
      `);
      const throwing = (name: string) =>
        t.callback(() => {
          throw Object.assign(new Error('no'), { name });
        });
      assert.deepEqual(t.learner.call('classesOf', throwing('Refusal')), [true, false, 'no']);
      assert.deepEqual(t.learner.call('classesOf', throwing('Plain')), [false, false, 'no']);
    });

    it('that are held stay the same objects, and show their latest state', async () => {
      const { t } = await sandbox(`
        export class Counter {
          #counts = { sum: 0 };
          add(by) { this.#counts.sum += by.amount; by.amount = 0; return this.#counts; }
          async addLater(by) { await null; return this.add(by); }
        }
        export const areSame = (one, other) => one === other;
      `);
      const counter = t.learner.create('Counter');
      const by = t.learner.hold({ amount: 2 });
      const first = counter.hold('add', by);
      assert.deepEqual([first.value, by.value], [{ sum: 2 }, { amount: 0 }]);
      const second = counter.hold('addLater', { amount: 3 });
      assert.deepEqual(first.value, { sum: 5 });
      assert.equal(t.learner.call('areSame', first, second), true);
      assert.equal(t.learner.call('areSame', first, first.value), false);
      assert.throws(() => counter.hold('subtract'), /TypeError: There is no method subtract\./);
    });
  });

  it('prints any value with the place of the call', async () => {
    const { t, printed } = await sandbox(
      "export const run = () => { console.log('a', { b: [1] }); console.assert(false, 'c'); console.assert(true, 'd'); console.assert(0); for (const name of ['error', 'warn', 'info', 'debug', 'trace', 'dir']) console[name](() => 1); };",
    );
    t.learner.call('run');
    const functions = new Array<unknown>(6).fill([{ text: '[Function: anonymous]' }]);
    const expected = [['a', { b: [1] }], ['c'], ['Assertion failed'], ...functions];
    assert.equal(JSON.stringify(printed), JSON.stringify(expected));
  });

  it("never gets a function of the test directly, and can't be entered from a function that it has called", async () => {
    const { t } = await sandbox('export const run = (work) => work();');
    const why = /Learner code can't be given a function: a function goes through t\.callback/;
    assert.throws(() => t.learner.call('run', () => 1), why);
    const nested = t.callback(() => t.learner.call('run', 1));
    assert.throws(() => t.learner.call('run', nested), /can't call learner code itself/);
  });
});

/** The body of an async function that gets `store` and `context`, and what it returns or throws. */
const BUILT_INS: Readonly<Record<string, string>> = {
  'const then = new Date(); await sleep(1500.5); return [Date.now() - then, performance.now(), then]':
    '[ 1500, 1500.5, 2030-01-01T00:00:00.000Z ]',
  'return [new Date(2020, 1, 3).getFullYear(), Date.UTC(1970, 0), Date.parse("1970-01-02"), typeof Date()]':
    "[ 2020, 0, 86400000, 'string' ]",
  'return [new Date().constructor === Date, Date.name, Date.length, new (class extends Date {})() instanceof Date]':
    "[ true, 'Date', 7, true ]",
  'for (const delay of [2 ** 31 - 1, 2 ** 31]) setTimeout(() => store.set("at", delay), delay); await sleep(5); return store.get("at")':
    '2147483648',
  'clearImmediate(setImmediate(() => store.set("a", 1))); await sleep(0); return store.get("a")': 'undefined',
  'setTimeout(5)': 'TypeError: A timer calls a function; its first argument is not one.',
  'queueMicrotask(5)': 'TypeError: queueMicrotask calls a function; its argument is not one.',
  'await sleep(-1)': 'RangeError: sleep takes a number of milliseconds from 0 on, not -1.',
  'await sleep(Infinity)': 'RangeError: sleep takes a number of milliseconds from 0 on, not Infinity.',
  'return [Math.exp(0), Math.log(1), Math.log2(8), Math.log10(100), Math.pow(2, "5"), Math.hypot(3, 4)]':
    '[ 1, 0, 3, 2, 32, 5 ]',
  'Math.cbrt(8)':
    'Error: Math.cbrt is not available here: JavaScript engines differ in its last digits, so a run could not be repeated.',
  'return structuredClone({ m: new Map([[{}, new Set([[1]])]]), d: new Date(3), e: new RangeError("r"), l: [1, null] })':
    '{ m: Map(1) { {} => Set(1) { [ 1 ] } }, d: 1970-01-01T00:00:00.003Z, e: RangeError: r, l: [ 1, null ] }',
  'const a = [new Map(), new Set(), {}]; a[0].set(1, a[0]); a[1].add(a[1]); a.push(a); const b = structuredClone(a); return [b[0].get(1) === b[0], b[1].has(b[1]), b[2] !== a[2], b[3] === b]':
    '[ true, true, true, true ]',
  'structuredClone([Symbol("s")])': "TypeError: Symbol(s) can't be cloned.",
  'structuredClone(() => 1)': "TypeError: () => 1 can't be cloned.",
  'structuredClone(sleep(1))': "TypeError: A promise can't be cloned.",
  'const all = [-0, 1n, new Map([[1, 2], [3, 4]]), new Set([1, 2]), { $: 1 }, false]; store.set(1, all); return store.get("1")':
    "[ -0, 1n, Map(2) { 1 => 2, 3 => 4 }, Set(2) { 1, 2 }, { '$': 1 }, false ]",
  'store.set("a", 1); store.delete("a"); return store.get("a")': 'undefined',
  'const a = []; a.push([a]); store.set("a", a)': 'TypeError: [Circular] is no plain data: an object contains itself.',
  'store.set("a", { method() {} })':
    'TypeError: [Function: method] is no plain data: a function belongs to the code that made it.',
  'store.set("a", Symbol("s"))': 'TypeError: Symbol(s) is no plain data: a symbol means nothing to another node.',
  'store.set("a", sleep(1))': 'TypeError: [Promise] is no plain data: a promise is not its value; await it first.',
  'let a = []; for (let i = 0; i < 64; i++) a = [a]; store.set("a", a); try { store.set("a", [a]); } catch (error) { return error.message; }':
    "'[…] is no plain data: it is nested more than 64 levels deep.'",
  'store.set("a", new Array(200_000).fill(0))': 'TypeError: […] is no plain data: it has more than 200000 parts.',
  'return [context.id, context.peers, context.now(), context.store === store]': '[ -1, [], 0, true ]',
  'context.send(0, 1)': 'RangeError: There is no network here: this object runs on a machine of its own.',
  'context.send("n1", 1)': "TypeError: A message is sent to a node's number, not to n1.",
  'context.setTimer(1, "#a")': "RangeError: A timer's tag does not begin with #: #a.",
  'context.setTimer(-1, "a")': 'RangeError: The timer a is set to a number of milliseconds from 0 on, not -1.',
  'const nap = sleep(1); context.cancelTimer("#timer 1"); await nap; return "awake"': "'awake'",
  'context.setTimer(Infinity, "a")':
    'RangeError: The timer a is set to a number of milliseconds from 0 on, not Infinity.',
  'return [[{ then() {} }], Object.assign(Object.create(null), { then() {} })]':
    '[ [ { then: [Function: then] } ], { then: [Function: then] } ]',
  'return Object.getOwnPropertyNames(Math).filter((name) => { try { Math[name].call?.(Math, []); } catch { return true; } }).sort().join(" ")':
    "'acos acosh asin asinh atan atan2 atanh cbrt cos cosh expm1 log1p sin sinh tan tanh'",
  'throw new RangeError("mine")': 'RangeError: mine',
  'await import("./index.ts"); return import("fs").catch(({ name }) => name)': "'ImportError'",
  'let n = 0; const id = setInterval(() => ++n === 3 && clearInterval(id), 10); await sleep(1000); return n': '3',
  'return new Promise((resolve) => setTimeout((...values) => resolve(values), 3, 1, 2))': '[ 1, 2 ]',
  'let n = 0; clearTimeout(setTimeout(() => n++, 1)); clearTimeout(undefined); await sleep(5); return n': '0',
  'for (const ms of [-5, NaN, 2.9, 1e12]) await new Promise((go) => setTimeout(go, ms)); return performance.now()': '5',
  'try { Object.assign(globalThis, { shared: 1 }); } catch ({ message }) { return message.split(", ")[1]; }':
    "'object is not extensible'",
  'return import("node:fs").catch((error) => [error.message, error instanceof Error, error.constructor === Error])': `[ 'Cannot import "node:fs": your program can import only its own files, such as "./queue.ts", and "dsim".', true, true ]`,
};

describe('what learner code can use', () => {
  for (const [code, result] of Object.entries(BUILT_INS))
    it(code, async () => {
      const { t } = await sandbox(
        `import { sleep } from 'dsim'; export async function run(store, context) { ${code} }`,
      );
      const call = t.learner.attempt('run', t.learner.store, t.learner.context);
      const inOneLine = { depth: 9, breakLength: Infinity, compact: 9 };
      assert.equal(call.error ? `${call.error.name}: ${call.error.message}` : inspect(call.value, inOneLine), result);
    });
});
