import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { schedule } from '#scripts/test/schedule.ts';

/** The second at which each job starts in two lanes, in virtual time. */
async function startsOf(byName) {
  const jobs = Object.entries(byName).map(([name, job]) => ({ name, ...job }));
  const [starts, running] = [{}, []];
  let now = 0;
  const done = schedule(jobs, { lanes: 2, secondsOf: ({ seconds }) => seconds }, ({ name, seconds, fails }) => {
    starts[name] = now;
    return new Promise((end) => running.push({ at: now + seconds, end: () => end(!fails) }));
  });
  while (running.length > 0) {
    const next = running.sort((one, other) => one.at - other.at).shift();
    now = next.at;
    next.end();
    await setImmediate();
  }
  await done;
  return starts;
}

describe('the schedule of test jobs', () => {
  it('starts the longest first, one in each lane', async () => {
    const jobs = { short: { seconds: 1 }, middle: { seconds: 2 }, long: { seconds: 3 } };
    assert.deepEqual(await startsOf(jobs), { long: 0, middle: 0, short: 2 });
  });

  it('begins with a job that others wait for, however short', async () => {
    const jobs = {
      panel: { seconds: 9, after: ['build'] },
      a: { seconds: 5 },
      b: { seconds: 5 },
      build: { seconds: 1 },
    };
    assert.deepEqual(await startsOf(jobs), { build: 0, a: 0, panel: 1, b: 5 });
  });

  it('starts one more job while a core is idle, and no second one', async () => {
    const [started, ends, looks] = [[], {}, []];
    const isCoreIdle = () => new Promise((answer) => looks.push(answer));
    const jobs = [...'abcde'].map((name) => ({ name }));
    void schedule(jobs, { lanes: 2, secondsOf: () => 1, isCoreIdle }, ({ name }) => {
      started.push(name);
      return new Promise((end) => (ends[name] = () => end(true)));
    });
    const after = async (event) => (event(), await setImmediate(), started.join(''));
    assert.equal(await after(() => looks.at(-1)(false)), 'ab');
    assert.equal(await after(() => looks.at(-1)(true)), 'abc');
    assert.equal(await after(() => looks.at(-1)(true)), 'abc');
    assert.equal(await after(ends.a), 'abc');
    assert.equal(await after(ends.b), 'abcd');
  });

  it("doesn't wait for a job that isn't part of the run", async () => {
    assert.deepEqual(await startsOf({ panel: { seconds: 1, after: ['build'] } }), { panel: 0 });
  });

  it('opens one editor at a time, with other jobs beside it', async () => {
    const editor = { seconds: 2, lock: 'editor' };
    const jobs = { a: { seconds: 5 }, b: { seconds: 5 }, first: editor, second: editor };
    assert.deepEqual(await startsOf(jobs), { first: 0, a: 0, second: 2, b: 4 });
  });

  it('starts nothing but downloads beside the first phase', async () => {
    const jobs = {
      long: { seconds: 9 },
      unit: { seconds: 1, isEarly: true },
      download: { seconds: 5, isBackground: true },
    };
    assert.deepEqual(await startsOf(jobs), { unit: 0, download: 0, long: 1 });
  });

  it('finishes the first phase after a failure in it, and starts no other job', async () => {
    const failing = { seconds: 1, isEarly: true, fails: true };
    assert.deepEqual(await startsOf({ long: { seconds: 9 }, a: failing, b: failing, c: failing }), {
      a: 0,
      b: 0,
      c: 1,
    });
  });

  it('goes on after a failure in the second phase', async () => {
    const failing = { seconds: 1, fails: true };
    assert.deepEqual(await startsOf({ a: failing, b: failing, c: failing }), { a: 0, b: 0, c: 1 });
  });

  it('gives a background job no lane', async () => {
    const jobs = { course: { seconds: 9, isBackground: true }, a: { seconds: 1 }, b: { seconds: 1 } };
    assert.deepEqual(await startsOf(jobs), { course: 0, a: 0, b: 0 });
  });
});
