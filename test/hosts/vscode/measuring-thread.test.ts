// @tag slow
import assert from 'node:assert/strict';
import { startMeasuring, type MeasuringProgress } from '#hosts/vscode/exploration/measuring-thread.ts';

const WORKER = new URL('../../../src/hosts/vscode/exploration/worker.ts', import.meta.url);
/** Settings for a measurement that takes minutes. */
const ENDLESS = {
  start: 1,
  timeoutMin: 10_000,
  timeoutMax: 10_000,
  latencyMin: 1_000,
  latencyMax: 1_000,
  trials: 100_000,
};

const nobody = (): void => undefined;

describe('measuring on a thread of its own', () => {
  it('reports its progress, and stops on request', async () => {
    const told: MeasuringProgress[] = [];
    const thread = await new Promise<ReturnType<typeof startMeasuring>>((resolve) => {
      const started = startMeasuring(WORKER, { type: 'raft', values: ENDLESS }, (progress) => {
        told.push(progress);
        if (told.length === 2) resolve(started);
      });
    });
    thread.stop();
    assert.equal(await thread.ended, undefined);
    assert.ok(told[1]!.done > told[0]!.done && told[1]!.total === 100_000);
  });

  it("says why it can't start", async () => {
    await assert.rejects(startMeasuring(WORKER, { type: 'paxos', values: {} }, nobody).ended, {
      message: 'This simulation has nothing to measure.',
    });
    await assert.rejects(
      startMeasuring(WORKER, { type: 'raft', values: { failed: 4 } }, nobody).ended,
      /Nobody can win/,
    );
  });
});
