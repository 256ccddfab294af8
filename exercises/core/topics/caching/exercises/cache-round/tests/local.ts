/** Tests the first part of the exercise: a cache without loads. */
import type { Grading, LearnerObject } from 'dsim/grading';
import { cite, findEvents } from '../../../../../shared-tests/patterns/evidence.ts';

const TTL = 1_000;
const KEYS = ['a', 'b', 'c', 'd', 'e'] as const;
/** The unit of pauses. The TTL isn't a multiple of it, so no test depends on the exact moment of expiry. */
const GRAIN = 70;
/** How many calls a failure shows. Any earlier call may have changed the order of eviction. */
const MAX_SHOWN = 7;

class Local {
  private readonly cache: LearnerObject;

  constructor(
    private readonly t: Grading,
    private readonly capacity: number,
  ) {
    this.cache = t.learner.create('Cache', capacity, TTL);
  }

  put(key: string, value = key.toUpperCase()): this {
    this.cache.call('put', key, value);
    return this;
  }

  wait(milliseconds: number): this {
    this.t.advance(milliseconds);
    return this;
  }

  get(key: string, expected: string | null, hint = ''): this {
    const actual = this.cache.call('get', key) ?? null;
    if (actual === expected) return this;
    const { t } = this;
    const calls = findEvents(t, 'call');
    const read = calls.pop();
    const put = calls.findLast(({ name, values }) => name === 'put' && values[0] === key);
    const used = calls.findLast(({ values }) => values[0] === key);
    const age = t.now - (put?.at ?? 0);
    const gone = age > TTL ? 'an expired value' : 'a value that should have been evicted';
    const wrong = !put
      ? 'returned a value for a key that was never put'
      : expected === null
        ? `returned ${gone}`
        : actual === null
          ? 'missed, although its entry should still be there'
          : 'didn’t return the key’s latest value';
    const limits =
      age > 0 ? `The TTL is ${TTL} ms, and the capacity ${this.capacity}.` : `The capacity is ${this.capacity}.`;
    return t.expect.fail(`get("${key}") ${wrong}. ${limits}`, {
      hint,
      expected: quote(expected),
      actual: quote(actual),
      evidence: [
        ...calls.slice(-MAX_SHOWN).map(cite.plain),
        cite.context(used, 'its last use'),
        cite.context(put, age > 0 ? `put ${age} ms earlier` : 'its latest value'),
        cite.failure(read, actual === null ? 'a miss' : expected === null ? 'not a miss' : 'wrong value'),
      ],
    });
  }
}

function quote(value: unknown): unknown {
  return typeof value === 'string' ? `'${value}'` : value;
}

/** Plays on a machine of its own, so a failure's account has nothing else in it. */
function example(t: Grading, capacity: number, play: (cache: Local) => unknown): void {
  t.seeds(1, (t) => play(new Local(t, capacity)));
}

export function checkHits(t: Grading): void {
  example(t, 5, (cache) =>
    cache
      .get('a', null)
      .put('a')
      .put('b')
      .get('a', 'A', 'No time has passed, and there is room.')
      .put('a', 'new')
      .get('a', 'new', 'Does put() replace the value of a key that is already there?')
      .put('c', '')
      .get('c', '', 'An empty string is a value like any other.'),
  );
}

export function checkLru(t: Grading): void {
  const full = (play: (cache: Local) => unknown): void => example(t, 2, (cache) => play(cache.put('a').put('b')));
  full((cache) => cache.get('a', 'A', 'The cache is exactly full. Do you evict one entry too early?'));
  full((cache) =>
    cache.put('c').get('a', null, 'The cache was full. Do you evict, and from the right end?').get('b', 'B'),
  );
  full((cache) => cache.get('a', 'A').put('c').get('a', 'A', 'Does get() count as a use?').get('b', null));
  full((cache) => cache.put('b', 'new').get('a', 'A', 'Replacing a value needs no room. Do you evict anyway?'));
  full((cache) =>
    cache.put('a', 'new').put('c').get('a', 'new', 'Does put() count as a use when the key is already there?'),
  );
  t.steps({
    runs: 20,
    steps: 30,
    setting: (random) => random.between(1, 4),
    step: (random) => ({ key: random.pick(KEYS), isPut: random.chance(0.5) }),
    run(t, steps, capacity) {
      const cache = new Local(t, capacity);
      let order: string[] = [];
      for (const { key, isPut } of steps) {
        const isHit = order.includes(key);
        const hint = `From the least recently used on, the cache should hold: ${order.join(', ')}.`;
        if (isPut) cache.put(key);
        else cache.get(key, isHit ? key.toUpperCase() : null, hint);
        if (isPut || isHit) order = [...order.filter((each) => each !== key), key].slice(-capacity);
      }
    },
  });
}

export function checkTtl(t: Grading): void {
  const units = 'Is the TTL in the same unit as your clock?';
  const one = (play: (cache: Local) => unknown): void => example(t, 2, (cache) => play(cache.put('a')));
  one((cache) => cache.wait(990).get('a', 'A', `The entry hasn’t expired yet. ${units}`));
  one((cache) => cache.wait(1_010).get('a', null, `The entry has expired. ${units}`));
  one((cache) => cache.wait(600).get('a', 'A').wait(600).get('a', null, 'A read must not extend the TTL.'));
  one((cache) =>
    cache
      .wait(600)
      .put('a', 'new')
      .wait(600)
      .get('a', 'new', 'A put() starts the TTL again. Do you keep the old expiry, or does an old timer still fire?'),
  );
  one((cache) =>
    cache
      .wait(600)
      .put('b')
      .put('c')
      .put('a', 'new')
      .wait(600)
      .get('a', 'new', 'The key was evicted, and then put again. Does the timer of its first value still fire?'),
  );
  one((cache) =>
    cache
      .wait(600)
      .put('b')
      .wait(600)
      .get('a', null)
      .put('c')
      .get('b', 'B', 'A live entry was evicted, while an expired one stayed. Does a miss count as a use?'),
  );
  t.steps({
    runs: 10,
    steps: 30,
    step: (random) => ({ key: random.pick(['a', 'b']), isPut: random.chance(0.3), pause: GRAIN * random.upTo(15) }),
    run(t, steps) {
      const cache = new Local(t, 2);
      const putAt = new Map<string, number>();
      for (const { key, isPut, pause } of steps) {
        cache.wait(pause);
        if (isPut) putAt.set(key, t.now);
        const isLive = t.now - (putAt.get(key) ?? -Infinity) < TTL;
        if (isPut) cache.put(key);
        else cache.get(key, isLive ? key.toUpperCase() : null, 'Each entry lives for one TTL from its latest put().');
      }
    },
  });
}
