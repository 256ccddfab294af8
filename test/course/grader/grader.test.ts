// @tag slow
import assert from 'node:assert/strict';
import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import type { Verdict } from '#course/grader/verdict.ts';
import { onUnix } from '#harness/systems.ts';
import { gradeInProcess } from './in-process.ts';
import { listChildProcesses, untilChildProcesses } from './processes.ts';
import { childScript, request, resultOf, sourceGrader } from './support.ts';

const ADD = 'export const add = (a: number, b: number): number => a + b;';
const ENDLESS = 'export const run = () => { for (;;) {} };';
const ADDS = `'adds': (t) => { t.expect.equal(t.learner.call('add', 1, 2), 3, 'add adds.'); }`;

describe('the grader', () => {
  const grader = sourceGrader({ onSlowMachine: 'raise --time-limit-factor' });
  after(() => grader.dispose());

  const grade = (learner: string, cases: string, more = {}): Promise<Verdict> =>
    grader.grade(request(learner, cases, more));

  it('judges the same way every time', async () => {
    const learner = `export const run = async () => { const seen = []; for (let i = 0; i < 5; i++) { await new Promise((r) => setTimeout(r, Math.random() * 50)); seen.push(Date.now(), Math.random(), Math.log(i + 0.1)); } return seen; };`;
    const cases = `it: (t) => t.seeds(3, (t) => t.seed === 3 && t.expect.equal(t.learner.call('run'), [], 'show'))`;
    const { actual } = resultOf(await grade(learner, cases), 'it');
    assert.ok(actual && actual.length > 100);
    assert.equal(resultOf(await gradeInProcess(request(learner, cases)), 'it').actual, actual);
  });

  describe('ends', () => {
    const LIMITS = { limits: { seconds: 0.5, memory: 64 } };
    const LONG = { limits: { seconds: 20, memory: 64 } };
    const three = `'before': (t) => {},\n'it': (t) => { t.learner.call('run'); },\n'after': (t) => {},`;
    const states = (verdict: Verdict) => verdict.cases.map(({ state }) => state);

    const NEVER_ENDS = 'Is there an infinite loop?';
    for (const [name, code, why] of [
      ['an endless loop', '() => { for (;;) {} }', NEVER_ENDS],
      ['an endless loop of awaits', 'async () => { for (;;) await null; }', NEVER_ENDS],
      ['an endless loop of microtasks', '() => { const again = () => queueMicrotask(again); again(); }', NEVER_ENDS],
      ['an endless regular expression', "() => /^(a+)+$/.test('a'.repeat(60) + 'b')", NEVER_ENDS],
      [
        'a loop that waits for the clock',
        '() => { for (const start = Date.now(); Date.now() < start + 5; ); }',
        'It waits for the clock in a loop, but time stands still while your code runs. Wait with `await sleep(…)` instead.',
      ],
    ]) {
      it(`${name} at the limit`, async () => {
        const { outcome } = await grade(`export const run = ${code};`, three, { ...LIMITS, cases: ['it'] });
        assert.deepEqual(outcome, {
          kind: 'timed-out',
          message: `run did not return within 0.5 s. ${why}`,
          location: { file: 'index.ts', line: 1, column: 14 },
          hangs: 'run',
        });
        assert.deepEqual(await listChildProcesses(), []);
      });
    }

    it('an endless loop while loading, for all cases at once', async () => {
      const verdict = await grade('for (;;) {}\nexport const run = 1;', three, LIMITS);
      const message = 'Loading index.ts did not end within 0.5 s: is there an infinite loop in top-level code?';
      assert.deepEqual(verdict.outcome, { kind: 'timed-out', message, hangs: 'index.ts' });
      assert.deepEqual(states(verdict), ['errored', 'errored', 'errored']);
    });

    it('a case that takes too long, with advice for slow machines', async () => {
      const slow = 'export const run = () => { for (let i = 0; i < 1e5; i++); };';
      const cases = "a: (t) => { for (;;) t.learner.call('run'); }";
      const { outcome } = await grader.grade(request(slow, cases, { limits: { seconds: 2, memory: 128 } }));
      assert.equal(
        outcome.kind === 'timed-out' && outcome.message,
        'The case took longer than 2 s; run was running. Is there an infinite loop? On a slow machine, raise --time-limit-factor.',
      );
    });

    it('a case that prints too much, with that reason', async () => {
      const chatty = "export const run = () => console.log('line\\n'.repeat(2000));";
      const { cases } = await grade(chatty, "a: (t) => { for (;;) t.learner.call('run'); }", LIMITS);
      assert.match(
        cases[0]!.message,
        /^The case took longer than 0\.5 s, and your code printed [\d,]+ lines in it\. Printing takes time: print less, and run it again\.$/,
      );
    });

    it('a loop after a wait with the name of its own method, not that of the last call, and goes on', async () => {
      const code = `export async function save(store) { await store.sync(); for (;;); }
        export function peek() {}`;
      const body = "t.learner.start('save', t.learner.store); t.learner.call('peek'); t.advance(5);";
      const verdict = await grade(code, three.replace("t.learner.call('run');", body), LIMITS);
      assert.equal(resultOf(verdict, 'it').message, `save did not return within 0.5 s. ${NEVER_ENDS}`);
      assert.deepEqual(states(verdict), ['passed', 'errored', 'passed']);
    });

    it('out of memory, with that reason', async () => {
      const hoards = 'export const run = () => { const all = []; for (;;) all.push({ x: [all.length] }); };';
      const verdict = await grade(hoards, three, LONG);
      assert.deepEqual(verdict.outcome, {
        kind: 'out-of-memory',
        message: 'Your code exceeded its memory limit of 64 MB: does something grow in an infinite loop?',
      });
      assert.deepEqual(states(verdict), ['passed', 'errored', 'passed']);
      assert.deepEqual(await listChildProcesses(), []);
    });

    it('out of memory in typed arrays, which V8 leaves out of its heap', async () => {
      const keeps =
        'const all = []; export const run = () => { while (all.length < 7) all.push(new Uint8Array(1e7)); };';
      const verdict = await grade(keeps, three, LONG);
      assert.deepEqual(
        { outcome: verdict.outcome.kind, states: states(verdict) },
        { outcome: 'out-of-memory', states: ['passed', 'errored', 'passed'] },
      );
    });

    it('but not for typed arrays that are garbage, or within the limit', async () => {
      const churns = `let kept; export const run = () => { for (let i = 0; i < 7; i++) kept = new Uint8Array(3e7); return typeof gc; };`;
      const calls =
        "a: (t) => { for (let i = 0; i < 3; i++) t.expect.equal(t.learner.call('run'), 'undefined', 'gc'); },";
      const verdict = await grade(churns, `${calls}\n${calls.replace('a', 'b')}`, LONG);
      assert.deepEqual(states(verdict), ['passed', 'passed']);
    });

    it('a stack overflow as a failure like any other', async () => {
      const result = resultOf(await grade('export const run = (): number => run() + 1;', three), 'it');
      assert.deepEqual(
        { state: result.state, message: result.message, line: result.location?.line },
        { state: 'failed', message: 'RangeError: Maximum call stack size exceeded', line: 1 },
      );
    });

    /** Signals the child once the endless case has begun. A signal that came sooner would leave it to run into the limit. */
    async function verdictAfter(signal: NodeJS.Signals): Promise<Verdict> {
      const { promise: begun, resolve } = Promise.withResolvers<void>();
      const running = grader.grade(request(ENDLESS, `'it': (t) => t.learner.call('run'),`), {
        onEvent: ({ kind }) => void (kind === 'case-started' && resolve()),
      });
      await begun;
      const [pid] = await listChildProcesses();
      process.kill(pid!, signal);
      return running;
    }

    onUnix.it('a process that the machine killed without a grade, and names the signal', async () => {
      const verdict = await verdictAfter('SIGKILL');
      assert.equal(verdict.outcome.kind, 'ungraded');
      assert.match(resultOf(verdict, 'it').message ?? '', /ended unexpectedly \(signal SIGKILL\)/);
    });

    onUnix.it('an interruption as the end of the time', async () => {
      assert.equal((await verdictAfter('SIGINT')).outcome.kind, 'timed-out');
    });

    it('when it is cancelled, before and during a run', async () => {
      const cancelled = await grader.grade(request(ADD, ADDS), { signal: AbortSignal.abort() });
      assert.deepEqual(
        { outcome: cancelled.outcome.kind, states: states(cancelled) },
        { outcome: 'cancelled', states: ['skipped'] },
      );
      const abort = new AbortController();
      const verdict = await grader.grade(request(ENDLESS, three), {
        signal: abort.signal,
        onEvent: (event) => {
          if (event.kind === 'case-started' && event.id === 'it') abort.abort();
        },
      });
      assert.deepEqual(
        { outcome: verdict.outcome.kind, states: states(verdict) },
        { outcome: 'cancelled', states: ['passed', 'skipped', 'skipped'] },
      );
      assert.deepEqual(await listChildProcesses(), []);
    });

    it('no process that can run further programs, unless a program had to be ended', async () => {
      const frugal = sourceGrader({ reuse: true, warm: false });
      const run = async (code: string, limits = {}): Promise<readonly number[]> => {
        await frugal.grade(request(code, three, limits));
        return listChildProcesses();
      };
      const first = await run('export const run = () => null.x;');
      assert.equal(first.length, 1);
      assert.deepEqual(await run('export const run = () => 1;'), first);
      const limits = { seconds: 0.5, memory: 128 };
      assert.deepEqual(await run(ENDLESS, { limits, cases: ['it'] }), []);
      frugal.dispose();
    });

    it('every process when it is disposed, including the spare one', async () => {
      const warm = sourceGrader({ warm: true });
      assert.equal(resultOf(await warm.grade(request(ADD, ADDS)), 'adds').state, 'passed');
      assert.equal((await listChildProcesses()).length, 1);
      assert.equal(resultOf(await warm.grade(request(ADD, ADDS)), 'adds').state, 'passed');
      const running = warm.grade(request(ENDLESS, three));
      await untilChildProcesses((count) => count > 0);
      warm.dispose();
      assert.equal((await running).outcome.kind, 'cancelled');
      await untilChildProcesses((count) => count === 0);
      assert.equal((await warm.grade(request(ADD, ADDS))).outcome.kind, 'cancelled');
    });
  });

  it('works if its folder is reached through a symbolic link', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'grader-'));
    const link = join(folder, 'link');
    await symlink(dirname(childScript), link, 'junction');
    const linked = sourceGrader({ childScript: join(link, basename(childScript)) });
    try {
      assert.equal(resultOf(await linked.grade(request(ADD, ADDS)), 'adds').state, 'passed');
    } finally {
      linked.dispose();
      await rm(folder, { recursive: true });
    }
  });

  it("gives no grade if its process can't start, and names the cause", async () => {
    const broken = sourceGrader({ execPath: '/nonexistent/node' });
    const verdict = await broken.grade(request(ADD, ADDS));
    assert.equal(verdict.outcome.kind, 'ungraded');
    assert.match(resultOf(verdict, 'adds').message ?? '', /could not be started: .*ENOENT/);
  });
});
