/** The bonus step: calls on several threads. Every check holds for each order in which the calls may take effect. */
import type { Grading, LearnerObject, Ref } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { inBothOrders } from '../../../../../shared-tests/patterns/threads.ts';

const TTL = 1_000;

function create(t: Grading, ...keys: readonly string[]): LearnerObject {
  const cache = t.learner.create('Cache', 2, TTL);
  for (const key of keys) cache.call('put', key, `${key} v1`);
  return cache;
}

export function coalescesConcurrentMisses(t: Grading): void {
  for (const [isSlow, hasExpired] of [
    [true, false],
    [false, false],
    [false, true],
  ])
    t.interleavings((t, concurrently) => {
      const cache = create(t);
      if (hasExpired) {
        cache.call('put', 'tea', 'tea v0');
        t.advance(2 * TTL);
      }
      let loads = 0;
      const load = (): Ref | string => (loads++, isSlow ? t.after(50, 'tea v1') : 'tea v1');
      const scene = hasExpired ? 'The entry of tea has expired' : 'The cache is empty';
      t.note(`${scene}, and a load ${isSlow ? 'takes 50 ms' : 'returns at once'}.`);
      const calls = concurrently(() => [1, 2].map(() => cache.start('getOrLoad', 'tea', t.callback(load))));
      const hint = 'Looking for a value, looking for a load and registering a new load have to be one atomic step.';
      for (const { value } of calls)
        t.expect.equal(value, 'tea v1', 'getOrLoad() didn’t return the loaded value.', { hint });
      t.expect.ok(loads === 1, `Two concurrent misses on one key caused ${loads} loads.`, { hint });
    });
  inBothOrders(t, (t, race) => {
    const cache = create(t);
    const load = (): string => 'tea v1';
    const failingLoad = (): Ref => t.failAtOnce('the database is down');
    t.note('The cache is empty. One load fails at once, and the other one succeeds.');
    race(
      () => cache.start('getOrLoad', 'tea', t.callback(failingLoad)),
      () => cache.start('getOrLoad', 'tea', t.callback(load)),
    );
    const later = cache.attempt('getOrLoad', 'tea', t.callback(load));
    t.expect.ok(!later.error, 'The cache has kept the error of a load that has ended.', {
      hint: 'Can a thread register a load after another thread has already removed it?',
      evidence: [cite.failure(later.event?.end, 'should load again')],
    });
  });
}

export function writesDuringLoads(t: Grading): void {
  for (const write of ['invalidate', 'put'])
    for (const endsFirst of [true, false])
      t.interleavings((t, concurrently) => {
        const cache = create(t);
        let stored = 'tea v1';
        let isSlow = !endsFirst;
        const slow = t.deferred();
        const load = (): Ref | string => (isSlow && stored === 'tea v1' ? slow.promise : stored);
        t.note("The cache is empty, and the database has 'tea v1'.");
        concurrently(() => {
          const read = cache.start('getOrLoad', 'tea', t.callback(load));
          stored = 'tea v2';
          t.note("A service writes 'tea v2' to the database.");
          const written = cache.start(write, 'tea', ...(write === 'put' ? [stored] : []));
          if (isSlow) t.note("Any load that began before that write now returns 'tea v1'.");
          slow.resolve('tea v1');
          isSlow = false;
          return [read, written];
        }).forEach(({ value }) => value);
        const later = cache.attempt('getOrLoad', 'tea', t.callback(load));
        t.expect.equal(later.value, stored, `The cache has a stale value after ${write}() has returned.`, {
          hint: 'Checking that a load is still current and storing its value have to be one atomic step, and so does a write.',
          evidence: [cite.failure(later.event?.end, 'stale')],
        });
      });
}

export function evictsConcurrently(t: Grading): void {
  const hint = 'In an LRU cache, every read is a write, because it changes the order of use.';
  const expectKeys = (t: Grading, cache: LearnerObject, expected: readonly string[]): void => {
    for (const key of ['a', 'b', 'c', 'd']) {
      const call = cache.attempt('get', key);
      const isHit = typeof call.value === 'string';
      const message = `The cache should hold ${expected.join(' and ')}, but ${key} is ${isHit ? 'still there' : 'missing'}.`;
      const evidence = [cite.failure(call.event?.end, isHit ? 'should be evicted' : 'should be a hit')];
      t.expect.ok(isHit === expected.includes(key), message, { hint, evidence });
    }
  };
  t.interleavings((t, concurrently) => {
    const cache = create(t, 'a', 'b');
    t.note('The cache is full, with a and b.');
    concurrently(() => ['c', 'd'].map((key) => cache.start('put', key, `${key} v1`))).forEach(({ value }) => value);
    expectKeys(t, cache, ['c', 'd']);
  });
  for (const keys of [
    ['a', 'b'],
    ['a', 'a'],
  ])
    t.interleavings((t, concurrently) => {
      const cache = create(t, 'a', 'b');
      t.note('The cache is full, with a and b.');
      for (const [index, { value }] of concurrently(() => keys.map((key) => cache.start('get', key))).entries())
        t.expect.equal(value, `${keys[index]} v1`, 'get() missed a key that was cached all along.', { hint });
      t.note('Then c and d are put.');
      for (const key of ['c', 'd']) cache.call('put', key, `${key} v1`);
      expectKeys(t, cache, ['c', 'd']);
    });
  t.interleavings((t, concurrently) => {
    const cache = create(t, 'a', 'b');
    t.note('The cache is full, with a and b.');
    concurrently(() => [1, 2].map(() => cache.start('put', 'c', 'c v1'))).forEach(({ value }) => value);
    expectKeys(t, cache, ['b', 'c']);
  });
  inBothOrders(t, (t, race) => {
    const cache = create(t, 'a', 'b');
    t.note('The cache is full, with a and b.');
    race(
      () => cache.start('get', 'a'),
      () => cache.start('put', 'c', 'c v1'),
    ).forEach(({ value }) => value);
    expectKeys(t, cache, [typeof cache.call('get', 'a') === 'string' ? 'a' : 'b', 'c']);
  });
  for (const hasExpired of [true, false])
    inBothOrders(t, (t, race) => {
      const cache = create(t, 'a');
      if (hasExpired) t.advance(2 * TTL);
      t.note(hasExpired ? 'The entry of a has expired.' : 'The cache holds a.');
      race(
        () => cache.start('get', 'a'),
        () => cache.start('put', 'a', 'a v2'),
      ).forEach(({ value }) => value);
      const later = cache.attempt('get', 'a');
      t.expect.equal(later.value, 'a v2', 'The cache has lost a value that was just put.', {
        hint: 'Between reading an entry and removing or moving it, can another thread replace it?',
        evidence: [cite.failure(later.event?.end, 'should be the new value')],
      });
    });
  inBothOrders(t, (t, race) => {
    const cache = create(t, 'a');
    t.note('The cache holds a.');
    race(
      () => cache.start('get', 'a'),
      () => cache.start('invalidate', 'a'),
    ).forEach(({ value }) => value);
    const later = cache.attempt('get', 'a');
    t.expect.ok(typeof later.value !== 'string', 'The cache has a stale value after invalidate() has returned.', {
      hint: 'Between reading an entry and moving it, can another thread remove it?',
      evidence: [cite.failure(later.event?.end, 'stale')],
    });
  });
}
