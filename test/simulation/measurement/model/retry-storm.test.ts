// @tag slow
import assert from 'node:assert/strict';
import { parseLoad } from '#simulation/measurement/model/retry-storm/client.ts';
import {
  goodput,
  PUBLISHED_STORM,
  runStorm,
  stormSystem,
  type StormSetting,
} from '#simulation/measurement/model/retry-storm/storm.ts';
import { TokenBucket } from '#engine/queueing/token-bucket.ts';
import { SECOND } from '#engine/sim/time.ts';

const OUTAGE_ENDS = 40;

/** The share of queries answered in time in the run's last half minute. */
function atEnd(changes: Partial<StormSetting>): number {
  const setting = { ...PUBLISHED_STORM, ...changes };
  const end = setting.until / SECOND - 2;
  return goodput(runStorm(setting, 1), end - 30, end);
}

describe('a retry storm', () => {
  it("begins with an outage and doesn't end with it", () => {
    for (const seed of [1, 2, 3]) {
      const seconds = runStorm(PUBLISHED_STORM, seed);
      assert.equal(goodput(seconds, 0, 29), 1);
      assert.ok(goodput(seconds, OUTAGE_ENDS, 128) < 0.05);
    }
  });

  it("doesn't happen without retries", () => {
    assert.equal(atEnd({ retries: 0 }), 1);
  });

  it("doesn't happen with few retries, but does with more than the server can handle", () => {
    const budget = (perSecond: number) => ({ retryBudget: { perSecond, burst: perSecond } });
    assert.equal(atEnd(budget(10)), 1);
    assert.ok(atEnd(budget(40)) < 0.05);
  });

  it("ends if the load is cut to half of the server's capacity, but not above that", () => {
    const cut = (load: number) => ({ cut: { at: 60 * SECOND, load }, until: 240 * SECOND });
    assert.equal(atEnd(cut(140)), 1);
    assert.equal(atEnd(cut(150)), 1);
    assert.ok(atEnd(cut(170)) < 0.05);
  });

  it('requires a queue in which requests wait longer than their clients', () => {
    assert.ok(atEnd({ queueLimit: 250 }) > 0.5);
  });

  it('continues in an unlimited queue until the load is far below half', () => {
    const unlimited = { queueLimit: Infinity, until: 100 * SECOND };
    assert.ok(atEnd(unlimited) < 0.05);
    assert.equal(atEnd({ ...unlimited, cut: { at: 41 * SECOND, load: 50 } }), 1);
  });

  it('refuses invalid settings', () => {
    const refused = (changes: Partial<StormSetting>, why: RegExp): void =>
      assert.throws(() => stormSystem({ ...PUBLISHED_STORM, ...changes }), why);
    refused({ capacity: 0 }, /A capacity is between 0 and a million/);
    refused({ load: -1 }, /A load is 0 queries a second or more, not -1/);
    refused({ queueLimit: 0 }, /at least one request, not 0/);
    refused({ retries: 0.5 }, /a whole number of times, not 0.5/);
    refused({ timeout: 0 }, /A timeout is above 0/);
    refused({ cut: { at: 1, load: 1 } }, /after the outage/);
    refused({ until: 1 }, /longer than the outage/);
  });
});

describe('goodput', () => {
  it('counts the queries that began within a range of seconds', () => {
    const seconds = [
      { begun: 10, answered: 10 },
      { begun: 10, answered: 5 },
      { begun: 20, answered: 0 },
    ];
    assert.equal(goodput(seconds, 0, 2), 0.75);
    assert.equal(goodput(seconds, 1, 3), 5 / 30);
    assert.equal(goodput(seconds, 3, 9), 1, 'nothing began, and nothing went wrong');
  });
});

describe('a token bucket', () => {
  it('provides its content, and then its rate', () => {
    const bucket = new TokenBucket({ perSecond: 2, burst: 3 });
    const take = (time: number): boolean => bucket.take(time * SECOND);
    for (const token of [1, 2, 3]) assert.equal(take(0), true, `token ${token} of the burst`);
    assert.equal(take(0), false);
    assert.equal(take(0.4), false);
    assert.equal(take(0.5), true);
    assert.equal(take(0.6), false);
  });

  it('never holds more than its burst', () => {
    const bucket = new TokenBucket({ perSecond: 100, burst: 2 });
    const taken = [0, 0, 0, 0].filter(() => bucket.take(50 * SECOND)).length;
    assert.equal(taken, 2);
  });
});

describe('the command for another load', () => {
  it('is a number of queries per second', () => {
    assert.equal(parseLoad(' load 150 '), 150);
    assert.equal(parseLoad('load 0.5'), 0.5);
    for (const text of ['load', 'load -1', 'load x', '150', 'load 1 2'])
      assert.throws(() => parseLoad(text), /A command is "load N"/);
  });
});
