// @tag slow
import assert from 'node:assert/strict';
import type { SearchOrder, SearchProgress } from '#shared/contract/simulation/search.ts';
import { PanelSearch, readSearch } from '#hosts/vscode/panels/simulation/search.ts';
import { startSearch } from '#hosts/search/search-thread.ts';

const WORKER = new URL('../../../src/hosts/search/worker.ts', import.meta.url);
/** A search that is too large to finish during a test. */
const ENDLESS: SearchOrder = {
  method: 'breadth-first',
  bounds: { servers: 5, commands: 3, maximalTerm: 6 },
  worlds: 100_000_000,
  seconds: 3_600,
  megabytes: 200,
  seed: 1,
};

const nobody = (): void => undefined;

describe('a search on a thread of its own', () => {
  it('reports its progress, and stops on request', async () => {
    const told: SearchProgress[] = [];
    const thread = await new Promise<ReturnType<typeof startSearch>>((resolve) => {
      const started = startSearch(WORKER, { type: 'raft', values: {}, order: ENDLESS }, (progress) => {
        told.push(progress);
        if (told.length === 2) resolve(started);
      });
    });
    thread.stop();
    assert.equal(await thread.ended, undefined);
    assert.ok(told[1]!.worlds > told[0]!.worlds && told[1]!.seconds > told[0]!.seconds);
  });

  it('stops when its time is up', async () => {
    const ended = await startSearch(WORKER, { type: 'raft', values: {}, order: { ...ENDLESS, seconds: 1 } }, nobody)
      .ended;
    assert.match(ended?.report.headline ?? '', /^The search ran out of time/);
    assert.equal(ended?.found, null);
  });

  it('is saved with its panel only once it has ended, if only because it was stopped', async () => {
    const search = new PanelSearch(WORKER, nobody);
    for (const seed of [1, 2]) search.start({ type: 'raft', values: {}, order: { ...ENDLESS, seed } });
    assert.equal(search.job?.status, 'running');
    assert.deepEqual(search.saved, readSearch('nonsense'));
    await search.stop();
    const { job } = readSearch(search.saved);
    assert.ok(job?.status === 'ended');
    assert.equal(job.order.seed, 2);
    assert.equal(job.hasRun, false);
    assert.match(job.headline, /stopped/);
    search.forget();
    assert.equal(search.job, null);
  });
});
