// @tag slow
/** What an application that expects exactly one run for each asynchronous event is told. */
import assert from 'node:assert/strict';
import { play } from '../../inside.ts';

const run = (settings: string, steps: string) =>
  play(`system lambda { source asynchronously, rate 0, initialization 0ms, ${settings} }
    until 100s view sequence at 1s { ${steps} }`);

const SLOW = 'duration 25s, timeout 30s, reserved 1';

describe('an asynchronous event', () => {
  it('runs once if nothing fails, however often it is throttled', () => {
    const { broken, noted } = run(`${SLOW}, expects exactly-once`, 'app1 does "send 3"');
    assert.deepEqual([broken, noted('expired')], [[], []]);
    assert.deepEqual(run('expects exactly-once', 'app1 does "load 8000" wait 3s app1 does "load 0"').broken, []);
  });

  it('breaks no promise of Lambda’s by running again', () => {
    assert.deepEqual(run('retries 2', 'app1 does "send bad"').broken, []);
    assert.deepEqual(run('expects exactly-once', 'app1 does "send bad"').broken, ['at-most-once']);
    assert.deepEqual(run('expects exactly-once, retries 0', 'app1 does "send bad"').broken, []);
  });

  it('expires by its own age, and not by that of an event that waits beside it', () => {
    const settings = 'duration 60s, timeout 90s, reserved 1, maximum-event-age 30s, expects exactly-once';
    const { broken, noted } = run(settings, 'app1 does "send 2" wait 16s app1 does "send 1"');
    assert.deepEqual(
      noted('expired').map(({ at, count }) => [Math.round(at / 1e6), count]),
      [
        [33, 1],
        [49, 1],
      ],
    );
    assert.deepEqual(broken, ['at-least-once']);
  });

  it('is drawn as running only if it wasn’t throttled', async () => {
    const [{ main }] = await run(SLOW, 'app1 does "send 3"').read(5_000_000);
    assert.deepEqual(JSON.stringify(main).match(/runs \d+ events?/g), ['runs 1 event']);
  });
});
