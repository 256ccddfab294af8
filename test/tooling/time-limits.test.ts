import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import Mocha from 'mocha';
import { slowdown } from '#scripts/lib/machine-load.ts';
import { runMocha } from '#harness/mocha.ts';

describe('the slowdown of a machine', () => {
  it('is its load per core, from 1 to 10', () =>
    assert.deepEqual(
      [0, 2, 5, 20, 100].map((load) => slowdown(load, 2)),
      [1, 1, 2.5, 10, 10],
    ));
});

describe('the time limit of a test', () => {
  const hang = () => new Promise(() => {});
  const TIMED_OUT = 'Timed out after 0.1 s, not counting the wait for a busy machine.';

  /** Runs tests with a limit of 100 ms, on a machine that is so many times slower than an idle one. */
  function run(times, tests, prepare = () => {}) {
    const mocha = new Mocha({ reporter: Mocha.reporters.Base, timeout: 100 });
    for (const [title, test] of Object.entries(tests)) mocha.suite.addTest(new Mocha.Test(title, test));
    prepare(mocha.suite);
    return runMocha(mocha, { slowdown: () => times });
  }

  it('stretches while the machine is busy', async () =>
    assert.deepEqual((await run(1e6, { waits: () => setTimeout(600) })).passes, ['waits']));

  it('fails a hang on a busy machine too, also after a hook, and the next test runs', async () => {
    const { passes, failures } = await run(3, { hangs: hang, next() {} }, (suite) => suite.beforeEach(() => {}));
    assert.deepEqual([passes, failures], [['next'], [`hangs\n${TIMED_OUT}`]]);
  });

  it('holds for a hook each time that it runs', async () => {
    let runs = 0;
    const hangSecondTime = (suite) => suite.beforeEach(() => (++runs === 2 ? hang() : undefined));
    const { passes, failures } = await run(1, { first() {}, second() {} }, hangSecondTime);
    assert.deepEqual(passes, ['first']);
    assert.match(failures.join(), /"before each" hook for "second"\nTimed out after 0\.1 s/);
  });

  it('ignores a result that comes too late', async () => {
    const late = Promise.withResolvers();
    const next = () => (late.resolve(), Promise.resolve());
    const { passes, failed } = await run(1, { late: () => late.promise, next });
    assert.deepEqual([passes, failed], [['next'], 1]);
  });

  it('can be raised by the running test', async () => {
    function waits() {
      this.timeout(60_000);
      return setTimeout(600);
    }
    assert.deepEqual((await run(1, { waits })).passes, ['waits']);
  });
});
