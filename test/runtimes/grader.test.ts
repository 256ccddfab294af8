// @tag second-half
/** A browser's worker grades like a child process. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Browser } from 'playwright-core';
import { launchChromium } from '#scripts/lib/chromium.ts';
import type { GradeEvent, Grader, GradeRequest, Verdict } from '#course/grader/verdict.ts';
import { requestOf } from '../course/grader/languages/clues.ts';
import { packExercises } from '../course/grader/pack-exercises.ts';
import { calling, request, resultOf, sourceGrader, timeless } from '../course/grader/support.ts';
import { chromiumGrader } from './chromium-grader.ts';

/**
 * These exercises cover pure functions, virtual time, a disk that crashes, pairs of disturbances, and a simulated
 * network.
 */
const EXERCISES = ['vector-clocks', 'token-bucket', 'write-ahead-log', 'idempotent-payments', 'lamport-clocks'];

describe('the grader of browsers', () => {
  let browser: Browser;
  let worker: Pick<Grader, 'grade'>;
  let child: Grader;
  before(async () => {
    child = sourceGrader({ reuse: true });
    browser = await launchChromium();
    worker = await chromiumGrader(browser);
  });
  after(async () => {
    child.dispose();
    await browser.close();
  });

  /** Grades in the browser and in a child process, and asserts that the verdicts and all events are the same. */
  async function gradeInBoth(asked: GradeRequest): Promise<Verdict & { readonly events: readonly GradeEvent[] }> {
    const gradeWith = async (grader: Pick<Grader, 'grade'>) => {
      const events: GradeEvent[] = [];
      return timeless({ ...(await grader.grade(asked, { onEvent: (event) => events.push(event) })), events });
    };
    const [inWorker, inChild] = await Promise.all([gradeWith(worker), gradeWith(child)]);
    assert.deepEqual(inWorker, inChild);
    return inWorker;
  }
  const both: Grader = { grade: gradeInBoth, dispose: () => undefined };
  const statesOf = ({ cases }: Verdict): string[] => [...new Set(cases.map(({ state }) => state))];

  for (const id of EXERCISES) {
    it(`gives the same verdict on the solution of ${id}`, async () => {
      const exercise = packExercises.find((each) => each.id === id)!;
      assert.deepEqual(statesOf(await exercise.grade(both, 'solution')), ['passed']);
    });

    it(`gives the same verdicts on ${id}: starter and a wrong program`, async () => {
      const exercise = packExercises.find((each) => each.id === id)!;
      assert.ok(statesOf(await exercise.grade(both, 'starter')).includes('failed'));
      assert.deepEqual(statesOf(await exercise.gradeMutant(both, exercise.mutants[0]!.name)), ['failed']);
    });
  }

  it('records the same failing run, replays it, and tries more seeds', async () => {
    const exercise = packExercises.find(({ id }) => id === 'raft-election')!;
    const mutant = (changes: Partial<GradeRequest>) =>
      exercise.gradeMutant(
        { ...both, grade: (asked) => gradeInBoth({ ...asked, more: 3, ...changes }) },
        'heartbeat-clears-the-vote',
      ) as ReturnType<typeof gradeInBoth>;
    const { seed, hasRun } = (await mutant({})).cases[0]!;
    assert.ok(hasRun);
    const { events } = await mutant({ seed, record: { schedule: null } });
    const { run, simulation } = events.findLast((event) => event.kind === 'recorded')!;
    assert.deepEqual(statesOf(await mutant({ seed, replay: { simulation, schedule: run.schedule } })), ['failed']);
  });

  it('shows the same world, and ends an endless recursion alike', async () => {
    const learner = `export class A {
      f(name) { return this[name](); }
      world() { return [new Date().getHours(), typeof fetch, typeof postMessage, typeof self, Math.random()]; }
      recursion() { return this.recursion() + 1; }
    }`;
    assert.deepEqual(statesOf(await gradeInBoth(calling(learner, ['world', 'recursion']))), ['failed']);
  });

  it('finds the same swallowed errors, and the same lines at which calls wait', async () => {
    const examples = readFileSync(new URL('../course/grader/languages/clues/typescript.txt', import.meta.url), 'utf8');
    for (const [, input] of examples.matchAll(/^=== .*\n([^]*?)\n---$/gm)) {
      // Each engine has its own words and column for a real TypeError.
      const portable = input.replace('return undefined.size', "throw new Error('bug')");
      assert.ok(statesOf(await gradeInBoth(requestOf(portable))).includes('failed'));
    }
  });

  it('names the method that hangs, although the test catches the error, and goes on with the next case', async () => {
    const learner = 'export class A { f() { for (;;) try { while (true); } catch {} }\n g() { return 1; } }';
    const cases = `hangs: (t) => { const a = t.learner.create('A'); try { a.call('f'); } catch {} a.call('g'); },
      next: (t) => t.expect.equal(t.learner.create('A').call('g'), 1, 'g'),`;
    const verdict = await gradeInBoth(request(learner, cases, { limits: { seconds: 2, memory: 128 } }));
    assert.deepEqual(
      verdict.cases.map(({ message }) => message),
      ['A.f did not return within 2 s. Is there an infinite loop?', ''],
    );
  });

  it('fails the cases that use up the memory, in the realm or on its disk, and no others', async () => {
    const learner = `export class A {
      constructor(private store) {}
      f(name) {
        const all = [];
        while (name === 'heap') try { all.push(new Array(1e5).fill(1)); } catch {}
        for (let i = 0; name === 'disk'; i++) this.store.set('key ' + i, 'x'.repeat(1e4));
        return 1;
      }
    }`;
    const verdict = await gradeInBoth(calling(learner, ['heap', 'disk', 'next']));
    assert.deepEqual([verdict.outcome.kind, ...statesOf(verdict)], ['out-of-memory', 'errored', 'passed']);
  });

  it('cancels code that never ends, and grades again', async () => {
    const learner = "export class A { f(name) { while (name === 'hangs'); return 1; } }";
    const controller = new AbortController();
    const cancelled = await worker.grade(calling(learner, ['hangs']), {
      signal: controller.signal,
      onEvent: () => controller.abort(),
    });
    assert.deepEqual([cancelled.outcome.kind, resultOf(cancelled, 'hangs').state], ['cancelled', 'skipped']);
    assert.deepEqual(statesOf(await worker.grade(calling(learner, ['next']))), ['passed']);
  });
});
