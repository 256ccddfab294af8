// @tag slow
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import threads from 'node:worker_threads';
import { scenarioWorker } from '#scripts/lib/scenario-worker.ts';
import { createPool } from '#simulation/workers/worker-pool.ts';
import { savedDesign } from '#simulation/catalog/user-systems/design/saved.ts';
import { GOALS, TRYOUT } from '#design/checks/check.ts';
import { chart, designOf } from '../../design/drawings.ts';
import { noting, standIns } from '../../shared/os/stand-ins.ts';

describe('a thread for designs', () => {
  const replace = standIns();
  const text = chart('users --> api', '%% users: 1 requests a second');
  const design = designOf(text);

  it('replays a run, and reports its progress', async () => {
    const pool = createPool({ script: scenarioWorker(), scenes: [], size: 1 });
    const values = { scale: 2, seed: 3 };
    const moment = { at: 9, schedule: [{ at: 5, action: { kind: 'heal' as const } }] };
    assert.deepEqual(await pool.replay(text, { ...values, ...moment }), savedDesign(text, { values, ...moment }));
    const heard: string[] = [];
    const conditions = { load: 1, requests: [], given: {}, goals: ['p99 below 1 s'], failures: [] };
    await pool.assess({ text }, [{ ...TRYOUT, conditions }], ({ doing }) => heard.push(doing));
    await pool.compare(design, design, ({ doing }) => heard.push(doing) && pool.stop());
    assert.deepEqual(heard.slice(0, 2), ['Running it with the load', 'Raising the load']);
  });

  function poolWithStandIn() {
    const did: unknown[] = [];
    const worker = Object.assign(noting(did, 'ref', 'unref', 'terminate'), { postMessage: () => undefined });
    replace(threads, { Worker: new Proxy(Object, { construct: () => worker }) });
    mock.timers.enable({ apis: ['setTimeout'] });
    return { pool: createPool({ script: 'worker.js', scenes: [], size: 1 }), worker, did };
  }
  const REMEDY = 'give it fewer boxes or fewer retries.';

  it('has a limit on memory, and no longer keeps the process alive after reaching it', async () => {
    const { pool, worker, did } = poolWithStandIn();
    const overview = pool.assess({ text }, [GOALS]);
    assert.equal(did.at(-1), 'ref');
    worker.emit('error', Object.assign(new Error('Full.'), { code: 'ERR_WORKER_OUT_OF_MEMORY' }));
    await assert.rejects(overview, { message: `The design runs out of memory: ${REMEDY}` });
    assert.equal(did.at(-1), 'unref');
  });

  it('is terminated after five minutes', async () => {
    const { pool, did } = poolWithStandIn();
    const overview = pool.assess({ text }, [GOALS]);
    mock.timers.tick(300_000);
    await assert.rejects(overview, { message: `The design takes longer than 300 s: ${REMEDY}` });
    assert.deepEqual(did.slice(-2), ['terminate', 'unref']);
  });
});
