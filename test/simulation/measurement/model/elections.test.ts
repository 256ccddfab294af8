// @tag slow
import assert from 'node:assert/strict';
import { quantile } from '#shared/util/numbers.ts';
import { electionTimes, holdElection, type ElectionSetting } from '#simulation/measurement/model/elections/election.ts';
import { expectedTerms, splitVoteProbability } from '#simulation/measurement/model/elections/split-vote.ts';
import { sortAscending, mean, standardError } from '#simulation/catalog/kit/model/numbers.ts';
import { MILLISECOND, SECOND } from '#engine/sim/time.ts';
import { assertMeanNear, assertNear } from '../../catalog/kit/model/near.ts';

const WAN: ElectionSetting = {
  servers: 5,
  latency: { kind: 'uniform', minimum: 30 * MILLISECOND, maximum: 40 * MILLISECOND },
  timeout: { minimum: 300 * MILLISECOND, maximum: 600 * MILLISECOND },
  start: 'cold',
  failed: 0,
  patience: 60 * SECOND,
};

const lan = (minimum: number, maximum: number): ElectionSetting => ({
  servers: 5,
  latency: { kind: 'uniform', minimum: 150, maximum: 450 },
  timeout: { minimum: minimum * MILLISECOND, maximum: maximum * MILLISECOND },
  start: 'leader crash',
  failed: 0,
  logLengths: [5, 1, 2, 3, 4],
  voteWrite: { kind: 'uniform', minimum: 2_500, maximum: 7_500 },
  patience: 12 * SECOND,
});

const milliseconds = (times: readonly number[]): number[] => sortAscending(times).map((time) => time / MILLISECOND);

/**
 * The standard error of a median is about 1.25 times that of the mean, if the distribution isn't stranger than these.
 */
const MEDIAN = 1.25;

describe('elections', () => {
  for (const [failed, published] of [
    [0, { mean: 430, p50: 410, p99: 832 }],
    [1, { mean: 469, p50: 423, p99: 1004 }],
  ] as const) {
    it(`take as long in a WAN as in Ongaro's thesis, with ${failed} of 5 failed`, () => {
      const times = milliseconds(electionTimes({ ...WAN, failed }, 2_000));
      const error = standardError(times);
      assertNear(mean(times), published.mean, 0.03, error, 'mean');
      assertNear(quantile(times, 0.5), published.p50, 0.02, MEDIAN * error, 'median');
      // Only twenty values are above the 99th percentile, so it is off by the distance between a few of them.
      const gap = (quantile(times, 0.993) - quantile(times, 0.987)) / 3;
      assertNear(quantile(times, 0.99), published.p99, 0.06, gap, '99th percentile');
    });
  }

  it('take 15 to 20 % longer if only some servers can win because of their logs', () => {
    const alike = mean(electionTimes({ ...WAN, failed: 1 }, 4_000));
    const different = mean(electionTimes({ ...WAN, failed: 1, logLengths: [1, 2, 3, 4, 5] }, 4_000));
    assertNear(different / alike, 1.175, 0.025 / 1.175, 0.01, 'the rise');
  });

  for (const [minimum, maximum, published] of [
    [150, 200, 147],
    [150, 300, 171],
  ] as const) {
    it(`replace a crashed leader in the median time of Figure 16, with timeouts of ${minimum}–${maximum} ms`, () => {
      const times = milliseconds(electionTimes(lan(minimum, maximum), 1_000));
      assertNear(quantile(times, 0.5), published, 0.1, MEDIAN * standardError(times), 'median');
    });
  }

  it('never end without randomness, and the median falls with more of it and then rises slowly', () => {
    const median = (maximum: number, elections = 200) =>
      quantile(milliseconds(electionTimes(lan(150, maximum), elections)), 0.5);
    const [none, little, some, more] = [median(150, 5), median(155), median(200), median(300)];
    const medians = `${none}, ${little}, ${some}, ${more} ms`;
    assert.ok(none > 10_000 && none > little && little > some && some < more && more < 2 * some, medians);
  });

  it('wait until a candidate has written its own vote, and a voter the one that it grants', () => {
    const setting: ElectionSetting = { ...WAN, latency: { kind: 'constant', value: MILLISECOND } };
    const writing: ElectionSetting = { ...setting, voteWrite: { kind: 'constant', value: 7 * MILLISECOND } };
    const differences = Array.from({ length: 50 }, (_, seed) => {
      const [once, slow] = [holdElection(setting, seed), holdElection(writing, seed)];
      return slow.terms === 1 ? slow.time - once.time : 14 * MILLISECOND;
    });
    assert.deepEqual([...new Set(differences)], [14 * MILLISECOND]);
  });

  it('are counted by the terms that they took', () => {
    const elections = Array.from({ length: 200 }, (_, seed) => holdElection({ ...WAN, failed: 2 }, seed));
    assert.ok(elections.every(({ elected, terms, time }) => elected && terms >= 1 && time > 300 * MILLISECOND));
    const quick = elections.filter(({ terms }) => terms === 1);
    // A quick election takes at most one timeout and one round trip.
    assert.ok(quick.length > 100 && quick.every(({ time }) => time <= 680 * MILLISECOND));
    assert.ok(elections.some(({ terms }) => terms > 1));
  });

  it('count up to the term that was won, even if another one has begun since', () => {
    // With this seed, a server whose log is too long to vote for the winner becomes a candidate itself while the
    // winner's votes are under way.
    const { terms, time } = holdElection({ ...WAN, failed: 1, logLengths: [1, 2, 3, 4, 5] }, 30);
    assert.deepEqual({ terms, isQuick: time < 680 * MILLISECOND }, { terms: 1, isQuick: true });
  });

  it('are given up if no majority is left', () => {
    const { elected, time } = holdElection({ ...WAN, failed: 3, patience: 5 * SECOND }, 1);
    assert.deepEqual({ elected, time }, { elected: false, time: 5 * SECOND });
  });

  it('are the same for the same seed', () => {
    assert.deepEqual(electionTimes(lan(150, 155), 20), electionTimes(lan(150, 155), 20));
  });
});

describe('split votes', () => {
  const published = [
    [5, 4, 0.01, '0.00059'],
    [5, 4, 0.1, '0.0523'],
    [5, 4, 0.2, '0.1808'],
    [5, 3, 0.2, '0.488'],
    [9, 7, 0.2, '0.148'],
  ] as const;
  for (const [servers, alive, latency, text] of published) {
    it(`are as likely as published: ${alive} of ${servers} up, latency ${latency}`, () => {
      const digits = text.length - 2;
      assert.equal(splitVoteProbability({ servers, alive }, latency).toFixed(digits), text);
    });
  }

  it('are equally likely in a simulation', () => {
    const timeout = { minimum: SECOND, maximum: 2 * SECOND };
    const setting: ElectionSetting = { ...WAN, latency: { kind: 'constant', value: SECOND / 5 }, timeout, failed: 1 };
    const splits = Array.from({ length: 3_000 }, (_, seed): number => (holdElection(setting, seed).terms > 1 ? 1 : 0));
    assertMeanNear(splits, splitVoteProbability({ servers: 5, alive: 4 }, 0.2), 0, 'share of split votes');
  });

  it('are certain if messages take all the time, and impossible if they take none', () => {
    assert.equal(splitVoteProbability({ servers: 5, alive: 5 }, 1), 1);
    assert.equal(splitVoteProbability({ servers: 5, alive: 5 }, 0), 0);
  });

  it('give the number of terms a geometric distribution', () => {
    assert.equal(expectedTerms(0.5), 2);
    // The mean is the sum, over each count, of the probability that an election needs more terms than that.
    const terms = Array.from({ length: 60 }, (_, count) => 0.3 ** count).reduce((sum, share) => sum + share, 0);
    assert.ok(Math.abs(terms - expectedTerms(0.3)) < 1e-12);
  });

  it('leave less time for the first candidate if there are more servers', () => {
    const setting: ElectionSetting = { ...WAN, latency: { kind: 'constant', value: 0 }, failed: 1 };
    const early = electionTimes(setting, 2_000).map((time): number => (time <= 375 * MILLISECOND ? 1 : 0));
    // Not all four timeouts come after the first quarter of their range.
    assertMeanNear(early, 1 - 0.75 ** 4, 0, 'share of early elections');
  });

  it('need a majority that is up, and a valid latency', () => {
    assert.throws(() => splitVoteProbability({ servers: 5, alive: 2 }, 0.1), /between 3 and 5 must be up .* not 2/);
    assert.throws(() => splitVoteProbability({ servers: 5, alive: 4 }, 1.5), /from 0 to 1, not 1.5/);
  });
});
