import assert from 'node:assert/strict';
import { LambdaClient, readCommand } from '../../../../src/engine/protocols/lambda/client.ts';
import { EventQueue } from '../../../../src/engine/protocols/lambda/event-queue.ts';
import { MessageQueue } from '../../../../src/engine/protocols/lambda/message-queue.ts';
import { readFlood, SharedQueues, type Isolation } from '../../../../src/engine/protocols/lambda/shared-queues.ts';
import { Stream } from '../../../../src/engine/protocols/lambda/stream.ts';
import { lambdaSystem, type LambdaParameters } from '../../../../src/engine/protocols/lambda/system.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { MILLISECOND, MINUTE, SECOND } from '../../../../src/engine/sim/time.ts';
import { lambdaParameters } from '../../../../src/simulations/lambda/parameters.ts';
import { countOf, crash, ms, restart, tell } from '../runs.ts';
import { accountRun, averageOf, type AccountRun } from './accounts.ts';

const HOUR = 60 * MINUTE;

function assertAverage(
  { functions }: AccountRun,
  what: Parameters<typeof averageOf>[1],
  [from, to]: readonly [number, number],
  expected: number,
  tolerance = 0.01,
): void {
  const actual = averageOf(functions[0], what, from, to);
  assert.ok(
    Math.abs(actual - expected) <= tolerance * expected + 1e-9,
    `${actual} ${what} a second from ${from} s to ${to} s, not ${expected}`,
  );
}

describe('synchronous invocations of a Lambda function', () => {
  it('need as much concurrency as there are requests in progress', () => {
    for (const [rate, duration] of [
      [1_000, 250],
      [400, 30],
      [30, 1_000],
      [7, 500],
    ] as const) {
      const account = accountRun({ rate, duration: duration * MILLISECOND, initialization: 0 }, 20);
      assertAverage(account, 'concurrency', [10, 20], (rate * duration) / 1_000, 0.15);
      assertAverage(account, 'succeeded', [10, 20], rate);
      assert.deepEqual(account.run.violations, []);
    }
  });

  it('get a thousand environments at once, and a thousand more every ten seconds', () => {
    const account = accountRun({ quota: 10_000, rate: 5_000, duration: SECOND, initialization: 0 }, 60);
    const [seconds = []] = account.functions;
    for (const t of [5, 20, 35]) assertAverage(account, 'environments', [t, t + 1], 1_000 + 100 * (t + 1), 0.02);
    assertAverage(account, 'throttled', [42, 60], 0);
    assert.ok(averageOf(seconds, 'throttled', 35, 38) > 0);
    const throttled = seconds.reduce((sum, second) => sum + second.throttled, 0);
    assert.ok(Math.abs(throttled - 80_000) < 0.05 * 80_000, `${throttled}`);
    assert.deepEqual(
      account.notes('throttled').map(({ reason }) => reason),
      ['scaling-rate'],
    );
    assert.deepEqual(account.run.violations, []);
  });

  it('wait only for the initialization of new environments', () => {
    const account = accountRun({ rate: 100, duration: 100 * MILLISECOND, initialization: SECOND }, 20);
    assert.ok(
      account.functions[0]!.slice(3).every(
        ({ coldStarts, duration }) => coldStarts === 0 && duration === 100 * MILLISECOND,
      ),
    );
    const provisioned = accountRun(
      { rate: 100, duration: 100 * MILLISECOND, initialization: SECOND, provisioned: 20 },
      20,
    );
    assert.ok(provisioned.functions[0]!.every(({ coldStarts }) => coldStarts === 0));
  });

  it('leave environments behind that end after a minute of idling', () => {
    const account = accountRun({ rate: 1_000, provisioned: 5 }, 100, { schedule: [tell(20_000, 0, 'load 0')] });
    // At first every request waits for an initialization, so more environments start than are needed later.
    assertAverage(account, 'environments', [10, 20], 700, 0.02);
    assertAverage(account, 'environments', [70, 75], 200);
    assertAverage(account, 'environments', [95, 99], 5);
    assert.ok(account.notes('ended').length > 0);
  });

  it('keep to the reserved concurrency, and leave the rest to other functions', () => {
    const busy = { functions: 2, rate: 1_000, duration: SECOND, initialization: 0, quota: 1_000 } as const;
    const account = accountRun({ ...busy, reserved: 300 }, 40);
    assertAverage(account, 'succeeded', [20, 40], 300);
    assert.ok(Math.abs(averageOf(account.functions[1], 'succeeded', 20, 40) - 700) < 8);
    const later = accountRun(busy, 40, { schedule: [tell(20_000, 2, 'reserve 600')] });
    assertAverage(later, 'succeeded', [30, 40], 600, 0.02);
    assert.deepEqual(later.run.violations, []);
  });
});

describe('a function with a database', () => {
  it('never runs more than the quota, however suddenly the database slows down', () => {
    const account = accountRun(
      { source: 'asynchronous', rate: 100, duration: MILLISECOND, database: 150, quota: 200 },
      30,
      { schedule: [tell(10_000, 0, 'load 7000')] },
    );
    assert.deepEqual(account.run.violations, []);
  });
});

describe('asynchronous invocations', () => {
  const quiet = { source: 'asynchronous', rate: 0, duration: 1, initialization: 0 } as const;
  const bad = tell(1_000, 0, 'send bad');

  it('are tried three times within three minutes, and then go to the destination', () => {
    const account = accountRun(quiet, 240, { schedule: [bad] });
    const failures = account.functions[0]!.flatMap(({ failed, at }) => (failed > 0 ? [at / SECOND] : []));
    assert.deepEqual(failures, [1, 61, 181]);
    assert.equal(account.lifeOf(EventQueue).stored.givenUp, 1);
  });

  it('are tried as often as retries are allowed', () => {
    const account = accountRun({ ...quiet, retries: 0 }, 240, { schedule: [bad] });
    assert.equal(
      account.functions[0]!.reduce((sum, { failed }) => sum + failed, 0),
      1,
    );
    assert.equal(account.lifeOf(EventQueue).stored.givenUp, 1);
  });

  it('wait while they are throttled, and none of them is lost', () => {
    const account = accountRun({ ...quiet, duration: SECOND, quota: 200 }, 120, {
      schedule: [tell(1_000, 0, 'send 1000')],
    });
    const { stored } = account.lifeOf(EventQueue);
    assert.deepEqual([stored.received, stored.succeeded, stored.givenUp], [1_000, 1_000, 0]);
    assert.ok(account.notes('throttled').length > 0);
    assert.deepEqual(account.run.violations, []);
  });

  it('get no more out of the quota by being retried', () => {
    for (const duration of [100, 1_000]) {
      const account = accountRun({ ...quiet, rate: 12_000, duration: duration * MILLISECOND }, 60);
      assertAverage(account, 'succeeded', [20, 60], 1_000_000 / duration, 0.02);
    }
  });

  it('survive a crash of the queue and of Lambda', () => {
    const crashes = [crash(3_050, 1), crash(3_060, 2), restart(5_000, 1), restart(5_000, 2)];
    const account = accountRun({ ...quiet, rate: 100, duration: 300 * MILLISECOND }, 620, {
      schedule: [tell(3_000, 0, 'load 0'), ...crashes],
    });
    const { stored } = account.lifeOf(EventQueue);
    assert.deepEqual([stored.succeeded, stored.entries], [stored.received, []]);
  });
});

describe('a stream that Lambda polls', () => {
  const stream = {
    source: 'stream',
    shards: 100,
    parallelization: 2,
    rate: 20_000,
    duration: SECOND,
    initialization: 0,
  } as const;
  const bad = tell(10_500, 0, 'send bad');
  const pollStream = (parameters: Partial<LambdaParameters>) =>
    accountRun({ ...stream, ...parameters }, 60, { schedule: [bad] });

  it('never has more batches in progress than shards times the parallelization factor', () => {
    const account = pollStream({});
    assertAverage(account, 'concurrency', [5, 10], 200);
    assert.ok(account.functions[0]!.every(({ concurrency }) => concurrency <= 200));
  });

  it('finds the bad record by halving its batch, and saves the other 99', () => {
    const account = pollStream({ onError: 'bisect' });
    const { stored } = account.lifeOf(Stream);
    assert.deepEqual([stored.givenUp, stored.badShard], [1, null]);
    const cuts = account.notes('bisected').map(({ records }) => records);
    assert.equal(cuts[0], 100);
    assert.ok(cuts.length <= 7);
    assert.equal(
      account.functions[0]!.reduce((sum, { failed }) => sum + failed, 0),
      cuts.length + 4,
    );
  });

  it("gives up the whole batch if it isn't split", () => {
    assert.equal(pollStream({ onError: 'give-up' }).lifeOf(Stream).stored.givenUp, 100);
  });
});

describe('a queue that Lambda polls', () => {
  const queue = {
    source: 'queue',
    rate: 0,
    duration: SECOND,
    timeout: 2 * SECOND,
    initialization: 0,
    visibility: 12 * SECOND,
  } as const;
  const ten = [tell(1_000, 0, 'send 9'), tell(1_001, 0, 'send bad')];
  const poll = (parameters: Partial<LambdaParameters>, seconds = 60, schedule: Schedule = ten) => {
    const account = accountRun({ ...queue, ...parameters }, seconds, { schedule });
    const {
      waiting,
      stored: { handled, deadLetters },
    } = account.lifeOf(MessageQueue);
    return { ...account, waiting, handled: Math.round(handled), deadLetters: Math.round(deadLetters) };
  };

  it('starts with five batches at a time, and adds up to 300 a minute', () => {
    const { functions } = poll({ quota: 5_000 }, 250, [tell(1_000, 0, 'send 999999')]);
    const concurrencyAt = (second: number): number =>
      functions[0]!.find(({ at }) => at >= second * SECOND)!.concurrency;
    assert.ok(concurrencyAt(2) <= 15);
    assert.ok(
      Math.abs(concurrencyAt(61) - 305) < 10 && Math.abs(concurrencyAt(181) - 905) < 10,
      String(concurrencyAt(181)),
    );
  });

  it('turns nine healthy messages into dead letters because of one, unless the function reports it', () => {
    const outcome = ({ handled, deadLetters, waiting }: ReturnType<typeof poll>) => [handled, deadLetters, waiting];
    assert.deepEqual(outcome(poll({})), [0, 10, 0]);
    assert.deepEqual(outcome(poll({ reportsFailures: true })), [9, 1, 0]);
  });

  it('receives throttled messages until they become dead letters', () => {
    const throttled = poll({ reserved: 0, receives: 2 }, 60, [tell(1_000, 0, 'send 100')]);
    assert.deepEqual([throttled.handled, throttled.deadLetters], [0, 100]);
  });

  it('loses nothing, whatever fails', () => {
    const { waiting, handled, deadLetters, lifeOf } = poll({ rate: 3_000, reserved: 100 }, 60, [
      ...ten,
      tell(50_000, 0, 'load 0'),
    ]);
    assert.ok(waiting > 0 && handled > 0 && deadLetters > 0);
    assert.equal(waiting + handled + deadLetters, lifeOf(LambdaClient).state.sent);
  });
});

describe('a source that Lambda polls', () => {
  for (const source of ['stream', 'queue'] as const) {
    it(`is handled again after a crash of Lambda, or of the ${source} itself`, () => {
      const handledAfter = (schedule: Schedule): number =>
        averageOf(
          accountRun({ source, rate: 500, initialization: 0, timeout: 2 * SECOND }, 30, { schedule }).functions[0],
          'succeeded',
          20,
          30,
        );
      const expected = handledAfter([]);
      for (const node of [1, 2]) {
        const handled = handledAfter([crash(10_050, node), restart(11_000, node)]);
        assert.ok(
          Math.abs(handled - expected) <= 0.1 * expected,
          `${handled} batches a second after a crash of node ${node}, not ${expected}`,
        );
      }
    });
  }
});

describe('a stream to which nobody writes anymore', () => {
  const waitingAfter = (schedule: Schedule): number =>
    accountRun({ source: 'stream', rate: 100 }, 30, { schedule }).lifeOf(Stream).waiting;

  it('delivers again what Lambda was handling when it crashed', () => {
    assert.equal(waitingAfter([tell(2_950, 0, 'load 0'), crash(3_005, 1), restart(4_000, 1)]), 0);
  });

  it('delivers what was throttled', () => {
    assert.equal(
      waitingAfter([tell(2_000, 1, 'reserve 0'), tell(2_950, 0, 'load 0'), tell(9_000, 1, 'reserve none')]),
      0,
    );
  });
});

describe('a throttled stream', () => {
  it('is retried with new records or after a moment, but not all the time', () => {
    const { run } = accountRun({ source: 'stream', reserved: 0 }, 10);
    assert.ok(countOf(run, 'send')['stream']! <= 10 * 11);
  });
});

describe('a source that Lambda polls, when its clock is set', () => {
  const waiting = {
    stream: ({ lifeOf }: AccountRun) => lifeOf(Stream).waiting,
    queue: ({ lifeOf }: AccountRun) => lifeOf(MessageQueue).waiting,
  };
  for (const source of ['stream', 'queue'] as const) {
    it(`continues with everything in progress: ${source}`, () => {
      for (const offset of [-HOUR, HOUR]) {
        const schedule = [
          tell(2_950, 0, 'load 0'),
          crash(3_005, 1),
          ms(3_010, { kind: 'clock', node: 2, offset, drift: 0 }),
          restart(4_000, 1),
          tell(5_000, 0, 'load 100'),
          tell(6_000, 0, 'load 0'),
        ];
        assert.equal(waiting[source](accountRun({ source, rate: 100 }, 4_000, { schedule })), 0);
      }
    });
  }
});

describe('the model of Lambda', () => {
  it('is judged by its own clock', () => {
    const { run } = accountRun({ rate: 6_000 }, 10, {
      schedule: [ms(5_000, { kind: 'clock', node: 1, offset: MINUTE, drift: 0 })],
    });
    assert.deepEqual(run.violations, []);
  });

  it('understands commands, and lists the valid ones otherwise', () => {
    assert.deepEqual(readCommand(' send bad '), { verb: 'send', count: 1, isBad: true });
    assert.throws(() => readCommand('load bad'), /An application understands "load 2000"/);
    for (const command of ['flood', 'flood 1 2', 'load 1'])
      assert.throws(() => readFlood(command), /The shared queues understand "flood 200000"/, command);
    assert.equal(
      accountRun({ rate: 0 }, 5, { schedule: [tell(1_000, 0, 'send 10')] }).lifeOf(LambdaClient).state.succeeded,
      10,
    );
  });

  it('reports invalid parameters', () => {
    assert.throws(
      () => lambdaSystem({ ...lambdaParameters({}), reserved: 950 }),
      /100 of the account's concurrency of 1000 have to stay unreserved/,
    );
    assert.throws(
      () => lambdaSystem({ ...lambdaParameters({}), reserved: 50, provisioned: 60 }),
      /can't have 60 provisioned/,
    );
  });
});

describe('queues that all tenants share', () => {
  const flooded = (isolation: Isolation) => {
    const { lifeOf } = accountRun({ source: 'asynchronous', rate: 100, tenants: 500, isolation }, 30, {
      schedule: [tell(5_000, 3, 'flood 200000')],
    });
    const queues = lifeOf(SharedQueues);
    return { delayed: queues.delayed, own: queues.waitOf(0), handled: lifeOf(EventQueue).stored.received };
  };

  it('delay nobody else in a flood if each tenant has two random queues', () => {
    const { delayed, own, handled } = flooded('shuffle sharding');
    assert.ok(delayed <= 2, String(delayed));
    assert.ok(own < SECOND, String(own));
    assert.ok(handled > 2_900, String(handled));
  });

  it('delay the tenants in the same queue if each has one', () => {
    const { delayed, own, handled } = flooded('one queue each');
    assert.ok(delayed > 0 && delayed < 20, String(delayed));
    assert.ok(own > 3_600 * SECOND, String(own));
    assert.ok(handled < 600, String(handled));
  });

  it('delay everybody if events go to any queue', () => {
    assert.equal(flooded('none').delayed, 499);
  });

  it('deliver events in time as long as nobody sends too much, even after a crash', () => {
    const { lifeOf } = accountRun({ source: 'asynchronous', rate: 100, tenants: 500 }, 30, {
      schedule: [crash(10_050, 3), restart(10_060, 3)],
    });
    assert.equal(lifeOf(SharedQueues).delayed, 0);
    assert.ok(lifeOf(EventQueue).stored.received > 2_950);
  });
});
