/** The bonus step: requests on several threads. Every check holds for each order in which they may take effect. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';

const WINDOW = 1_000;
const ATOMIC = 'Finding the client’s history, checking it and recording the request have to be one atomic step.';
const EVICTION = 'Can the eviction drop a client’s history while another thread is about to record a request in it?';

function create(t: Grading, limit: number): LearnerObject {
  return t.learner.create('RateLimiter', limit, WINDOW);
}

function expectAllowed(t: Grading, calls: readonly Call[], expected: number, hint: string): void {
  const { length } = calls.filter(({ value }) => value === true);
  const message = `allow() allowed ${length} of ${calls.length} concurrent requests, but there was room for exactly ${expected}.`;
  t.expect.ok(length === expected, message, { hint });
}

function expectAtLimit(t: Grading, limiter: LearnerObject, client: string, hint: string): void {
  const call = limiter.attempt('allow', client);
  t.expect.ok(
    call.value === false,
    `An allowed request of "${client}" was forgotten, so the client exceeds its limit.`,
    {
      hint,
      evidence: [cite.failure(call.event?.end, 'over the limit')],
    },
  );
}

export function limitsConcurrentRequests(t: Grading): void {
  for (const [limit, earlier, left, scene] of [
    [2, 1, 1, 'Ann has made 1 request, and her limit is 2.'],
    [1, 0, 1, 'Ann is a new client, and her limit is 1.'],
    [2, 0, 2, 'Ann is a new client, and her limit is 2.'],
  ] as const)
    t.interleavings((t, concurrently) => {
      const limiter = create(t, limit);
      if (earlier > 0) limiter.call('allow', 'ann');
      t.note(scene);
      const calls = concurrently(() => [limiter.start('allow', 'ann'), limiter.start('allow', 'ann')]);
      expectAllowed(t, calls, left, ATOMIC);
      expectAtLimit(t, limiter, 'ann', ATOMIC);
    });
  t.interleavings((t, concurrently) => {
    const limiter = create(t, 2);
    for (let request = 0; request < 2; request++) {
      limiter.call('allow', 'ann');
      t.advance(0.6 * WINDOW);
    }
    t.note("Ann's limit is 2. One of her 2 requests has just left the window.");
    const calls = concurrently(() => [limiter.start('allow', 'ann'), limiter.start('allow', 'ann')]);
    expectAllowed(t, calls, 1, ATOMIC);
    expectAtLimit(t, limiter, 'ann', ATOMIC);
  });
  t.interleavings((t, concurrently) => {
    const limiter = create(t, 1);
    t.note('Ann and Bob are new clients, and each has a limit of 1.');
    const calls = concurrently(() => [limiter.start('allow', 'ann'), limiter.start('allow', 'bob')]);
    expectAllowed(t, calls, 2, ATOMIC);
    for (const client of ['ann', 'bob']) expectAtLimit(t, limiter, client, ATOMIC);
  });
}

export function evictsConcurrently(t: Grading): void {
  for (const idle of [1.5, 2.5])
    for (const clients of [
      ['ann', 'bob'],
      ['bob', 'ann'],
      ['ann', 'ann'],
    ])
      t.interleavings((t, concurrently) => {
        const limiter = create(t, 1);
        limiter.call('allow', 'ann');
        t.advance(idle * WINDOW);
        t.note(`Each client has a limit of 1. Ann's last request was ${idle} windows ago.`);
        const calls = concurrently(() => clients.map((client) => limiter.start('allow', client)));
        expectAllowed(t, calls, new Set(clients).size, EVICTION);
        for (const client of new Set(clients)) expectAtLimit(t, limiter, client, EVICTION);
      });
  // An eviction that runs once a window is due during the pause.
  for (const windows of [1, 2, 3])
    for (const [early, late] of [
      ['ann', 'bob'],
      ['bob', 'ann'],
    ])
      t.interleavings((t, concurrently) => {
        const limiter = create(t, 1);
        if (windows > 1) limiter.call('allow', 'ann');
        t.advance(windows * WINDOW - 5);
        t.note(
          `Each client has a limit of 1. Ann ${windows > 1 ? 'made her last request at 0 ms' : 'is a new client'}.`,
        );
        const start = (): Call[] => {
          const first = limiter.start('allow', early);
          t.advance(7);
          return [first, limiter.start('allow', late)];
        };
        expectAllowed(t, concurrently(start, { pause: 10 }), 2, EVICTION);
        expectAtLimit(t, limiter, 'ann', EVICTION);
      });
}

export function fallsBackConcurrently(t: Grading): void {
  t.interleavings((t, concurrently) => {
    const limiter = create(t, 10);
    const fail = () => t.failAfter(5, 'the store is down');
    const increment = () => fail();
    const expire = () => fail();
    const get = () => fail();
    limiter.call(
      'useStore',
      { increment: t.callback(increment), expire: t.callback(expire), get: t.callback(get) },
      10,
    );
    t.note("The store is down, and this server's share of Ann's limit is 1.");
    const calls = concurrently(() => [limiter.start('allow', 'ann'), limiter.start('allow', 'ann')]);
    expectAllowed(t, calls, 1, ATOMIC);
  });
}
