// @tag slow
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { scenarioWorker } from '#scripts/lib/scenario-worker.ts';
import { IN_PARTS } from '#engine/check/import/events.ts';
import type { Design } from '#design/run/design.ts';
import { createPool, createPoolOfWorkers, type PoolWorker, type WorkerPool } from '#simulation/workers/worker-pool.ts';
import {
  splitIntoBatches,
  carryOutBatch,
  mergeBatchResults,
  sharesOf,
  WHOLE,
  type BatchResult,
} from '#simulation/scenario/batch.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { buildCounterexample } from '#simulation/scenario/failing/counterexample.ts';
import { FLOWS, GOALS } from '#design/checks/check.ts';

const WORKER = scenarioWorker();
const FLAKY = compileOrThrow(
  'scenario "Flaky" system raft { nodes 3 } seeds 1..12 until 400ms at 1ms { pause n3 } eventually within 250ms: some server is leader',
);
const LONG = compileOrThrow(
  'scenario "Long" system raft { nodes 5 } seeds 1..200 until 3min finally: some server is leader',
);

function threadsFor(scenes: readonly (typeof FLAKY)[]): WorkerPool {
  return createPool({ script: WORKER, scenes, size: 2 });
}

describe('threads that run scenarios', () => {
  it('give the same results as without them, and the same counterexample', async () => {
    const pool = threadsFor([FLAKY]);
    const batches = splitIntoBatches(sharesOf([FLAKY.seeds], WHOLE), 3);
    const results: BatchResult[] = [];
    await pool.carryOut(batches, (result) => results.push(result));
    const here = mergeBatchResults(
      1,
      batches.map((batch) => carryOutBatch([FLAKY], batch)),
    );
    assert.deepEqual(mergeBatchResults(1, results), here);
    const { seed } = here[0]!.failed[0]!;
    assert.deepEqual(
      await pool.counterexample({ scene: 0, seed, position: 0 }, true),
      buildCounterexample(FLAKY, { seed, position: 0 }, true),
    );
    await assert.rejects(pool.counterexample({ scene: 0, seed, position: 9 }, true), /there is no number 9/);
    pool.stop();
  });

  it('stop at once', async () => {
    const pool = threadsFor([LONG]);
    const results: BatchResult[] = [];
    const carried = pool.carryOut(splitIntoBatches(sharesOf([LONG.seeds], WHOLE), 1), (result) => {
      results.push(result);
      pool.stop();
    });
    await carried;
    assert.equal(results.length, 1);
    assert.equal(await pool.counterexample({ scene: 0, seed: 1, position: 0 }, false), undefined);
  });
});

describe('a pool whose threads fail', () => {
  const [design, text] = [{} as Design, ''];
  const seeds = (first: number, last: number) => [{ scene: 0, seeds: { first, last, step: 1 } }];
  const SHORTER = 'let less happen in the scenario, or end it sooner.';
  const SMALLER = 'give it fewer boxes or fewer retries.';
  const tasks: readonly (readonly [(pool: WorkerPool) => Promise<unknown>, string, string])[] = [
    [(pool) => pool.carryOut(seeds(3, 3), assert.fail), 'The run with seed 3', SHORTER],
    [(pool) => pool.carryOut(seeds(3, 4), assert.fail), 'One of the runs with seeds 3 to 4', SHORTER],
    [(pool) => pool.counterexample({ scene: 0, seed: 5, position: 0 }, true), 'The failing run with seed 5', SHORTER],
    [(pool) => pool.account(0, 6), 'The run with seed 6', SHORTER],
    [(pool) => pool.play(0, 7), 'The run with seed 7', SHORTER],
    [(pool) => pool.judge(text, {}), 'The history', `shorten it. ${IN_PARTS}`],
    [(pool) => pool.assess({ text }, [GOALS]), 'The design', SMALLER],
    [(pool) => pool.whatBreaks(design), 'The design', SMALLER],
    [(pool) => pool.compare(design, design), 'The design', SMALLER],
    [(pool) => pool.assess({ text }, [FLOWS]), 'The design', "leave out steps that don't decide the result."],
    [(pool) => pool.replay(text, {}), 'The design', SMALLER],
  ];
  const poolThat = (code: string, secondsPerTask = 60): WorkerPool => {
    const script = `import { parentPort as port } from 'node:worker_threads'; port.on('message', () => { ${code} });`;
    return createPool({ script: new URL(`data:text/javascript,${script}`), scenes: [], size: 1, secondsPerTask });
  };
  afterEach(() => mock.reset());

  it('says which task takes too long, and what to do', async () => {
    for (const [task, subject, remedy] of tasks)
      await assert.rejects(task(poolThat('for (;;);', 0.001)), {
        message: `${subject} takes longer than 0.001 s: ${remedy}`,
      });
  });

  it('passes on the error of a thread that has crashed', async () => {
    const pool = poolThat('throw new Error("no luck")');
    await assert.rejects(pool.assess({ text }, [GOALS]), { message: 'no luck' });
    await assert.rejects(pool.judge(text, {}), { message: 'no luck' });
  });

  it('counts the time since the last progress', async () => {
    mock.timers.enable({ apis: ['setTimeout'] });
    const pool = poolThat('for (const progress of [59, 59, 60, 1]) port.postMessage({ kind: "progress", progress })');
    const heard: unknown[] = [];
    const waited = pool.compare(design, design, (seconds) =>
      mock.timers.tick(1_000 * Number(heard[heard.push(seconds) - 1])),
    );
    await assert.rejects(waited, { message: `The design takes longer than 60 s: ${SMALLER}` });
    assert.deepEqual(heard.slice(0, 3), [59, 59, 60]);
  });
});

describe('a pool', () => {
  it('starts no more workers than it has room and work for, uses them again, and ends all after a failure', async () => {
    const did: string[] = [];
    let workers = 0;
    const begin = (name = `w${++workers}`): PoolWorker => ({
      async do(task) {
        const scene = task.kind === 'batch' ? task.batch.scene : 0;
        did.push(`${name} runs ${scene}`);
        return scene === 9
          ? { kind: 'failed', error: { problem: 'no luck', remedy: '' } }
          : { kind: 'batch', result: { scene } as BatchResult };
      },
      end: () => void did.push(`${name} ends`),
    });
    const pool = createPoolOfWorkers(begin, 2);
    const carryOut = (...scenes: readonly number[]) =>
      pool.carryOut(
        scenes.map((scene) => ({ scene, seeds: { first: 1, last: 1, step: 1 } })),
        ({ scene }) => did.push(`got ${scene}`),
      );
    await carryOut(0);
    await carryOut(1, 2, 3);
    await assert.rejects(carryOut(9), { message: 'no luck' });
    await carryOut(4);
    assert.equal(
      did.join(', '),
      'w1 runs 0, got 0, w1 runs 1, w2 runs 2, got 1, w2 runs 3, got 2, got 3, w2 runs 9, w1 ends, w2 ends',
    );
  });
});
