import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { simulate } from '#hosts/vscode/conversation/simulate.ts';

const PLAN = { kind: 'steps', title: 'A crash', from: 'paxos seeds 7', steps: 'wait until a1 is up' };
const RUN = { lines: [], end: 2_000, violated: [], stored: 'large' };

function start(plan = PLAN) {
  const [calls, abort, run] = [[], new AbortController(), Promise.withResolvers()];
  const pool = {
    whatIf: (...given) => (calls.push(`run ${given.join(' ')}`), run.promise),
    stop: () => void calls.push('stop'),
  };
  const create = async ([{ title }], ...limits) => (calls.push(`create ${title} ${limits.join(' ')}`), pool);
  const result = simulate(plan, { runService: { create } }, abort.signal, (progress) => calls.push(progress));
  return { calls, abort, run, result };
}

describe("a dialogue's what-if", () => {
  it('runs with its seed on one thread, which ends with it, and leaves the stored run out', async () => {
    const { calls, abort, run, result } = start();
    run.resolve(RUN);
    assert.deepEqual(Object.keys(await result), ['account', 'whatIf']);
    abort.abort();
    assert.deepEqual(calls, ['Running the simulator…', 'create A crash 1 60', 'run 0 7', 'stop']);
  });

  it('stops its thread at once if it is aborted', async () => {
    const { calls, abort } = start();
    await setImmediate();
    abort.abort();
    assert.deepEqual(calls.slice(2), ['run 0 7', 'stop']);
  });

  it("doesn't run if it is aborted while its thread starts", async () => {
    const { calls, abort, result } = start();
    abort.abort();
    assert.match((await result).account, /^Nothing ran\. /u);
    assert.deepEqual(calls.slice(2), ['stop']);
  });

  it('tells the model why its plan is impossible', async () => {
    const { calls, result } = start({ kind: 'search', title: '', from: 'lambda', isWalk: false });
    assert.match((await result).account, /^Nothing ran\. The states of lambda can't be searched/u);
    assert.deepEqual(calls, ['Searching for a run…']);
  });
});
