// @tag slow
import assert from 'node:assert/strict';
import { LambdaClient, readCommand } from '#simulation/catalog/amazon/lambda/model/client.ts';
import { EventQueue } from '#simulation/catalog/amazon/lambda/model/event-queue.ts';
import { MessageQueue } from '#simulation/catalog/amazon/lambda/model/message-queue.ts';
import { readFlood, SharedQueues } from '#simulation/catalog/amazon/lambda/model/shared-queues.ts';
import { Stream } from '#simulation/catalog/amazon/lambda/model/stream.ts';
import { lambdaSystem, type LambdaParameters } from '#simulation/catalog/amazon/lambda/model/system.ts';
import type { LambdaNote } from '#simulation/catalog/amazon/lambda/model/messages.ts';
import { LambdaSafety } from '#simulation/catalog/amazon/lambda/model/properties.ts';
import { LambdaService } from '#simulation/catalog/amazon/lambda/model/service.ts';
import { itemsOf } from '#engine/sim/past.ts';
import { MILLISECOND, SECOND } from '#engine/sim/time.ts';
import { lambdaParameters } from '#simulation/catalog/amazon/lambda/parameters.ts';
import { countOf } from '../../../models/runs.ts';
import { assertAbout, averageOf, watch } from '../../../models/watched.ts';

type Figure = 'succeeded' | 'failed' | 'throttled' | 'concurrency' | 'environments';

/** Runs an account for this many seconds. The result includes the activity of its first function. */
function account(parameters: Partial<LambdaParameters>, seconds: number, script = '') {
  const all = { ...lambdaParameters({}), ...parameters };
  const watched = watch<LambdaNote>(lambdaSystem(all), script, seconds, () => new LambdaSafety(all.quota));
  const pasts = watched.life(LambdaService).functions.map(({ state }) => itemsOf(state.past));
  const mean = (figure: Figure, from: number, to = seconds, callee = 0) => averageOf(pasts[callee]!, figure, from, to);
  const total = (figure: Figure) => pasts[0]!.reduce((sum, second) => sum + second[figure], 0);
  return { ...watched, past: pasts[0]!, mean, total };
}

/** Invocations take a second, even in a new environment. */
const SLOW = { duration: SECOND, initialization: 0 };

describe('synchronous invocations of a Lambda function', () => {
  it('need as much concurrency as there are requests in progress', () => {
    for (const [milliseconds, rate] of Object.entries({ 30: 400, 250: 1_000, 500: 7, 1_000: 30 })) {
      const duration = Number(milliseconds) * MILLISECOND;
      const { mean, broken } = account({ rate, duration, initialization: 0 }, 20);
      assertAbout(mean('concurrency', 10), (rate * duration) / SECOND, 0.15);
      assertAbout(mean('succeeded', 10), rate);
      assert.deepEqual(broken, []);
    }
  });

  it('get a thousand environments at once, and a thousand more every ten seconds', () => {
    const { mean, total, told, broken } = account({ ...SLOW, quota: 10_000, rate: 5_000 }, 60);
    for (const t of [5, 20, 35]) assertAbout(mean('environments', t, t + 1), 1_000 + 100 * (t + 1), 0.02);
    assertAbout(mean('throttled', 42), 0);
    assert.ok(mean('throttled', 35, 38) > 0);
    assertAbout(total('throttled'), 80_000, 0.05);
    assert.equal(told('throttled', 'reason'), 'scaling-rate');
    assert.deepEqual(broken, []);
  });

  it('wait only for the initialization of new environments', () => {
    const load = { rate: 100, duration: 100 * MILLISECOND, initialization: SECOND };
    const { past } = account(load, 20);
    assert.ok(past.slice(3).every(({ coldStarts, duration }) => coldStarts === 0 && duration === load.duration));
    assert.ok(account({ ...load, provisioned: 20 }, 20).past.every(({ coldStarts }) => coldStarts === 0));
  });

  it('leave environments behind that end after a minute of idling', () => {
    const { mean, notes } = account({ rate: 1_000, provisioned: 5 }, 100, '20s app1 load 0');
    // At first every request waits for an initialization, so more environments start than are needed later.
    assertAbout(mean('environments', 10, 20), 700, 0.02);
    assertAbout(mean('environments', 70, 75), 200);
    assertAbout(mean('environments', 95, 99), 5);
    assert.ok(notes('ended').length > 0);
  });

  it('keep to the reserved concurrency, and leave the rest to other functions', () => {
    const busy = { ...SLOW, functions: 2, rate: 1_000, quota: 1_000 };
    const { mean } = account({ ...busy, reserved: 300 }, 40);
    assertAbout(mean('succeeded', 20), 300);
    assertAbout(mean('succeeded', 20, 40, 1), 700, 8 / 700);
    const later = account(busy, 40, '20s lambda reserve 600');
    assertAbout(later.mean('succeeded', 30), 600, 0.02);
    assert.deepEqual(later.broken, []);
  });
});

describe('asynchronous invocations', () => {
  const quiet = { source: 'asynchronous', rate: 0, duration: 1, initialization: 0 } as const;

  it('are tried three times within three minutes, or as often as allowed, and then go to the destination', () => {
    const failures = (parameters: Partial<LambdaParameters>) => {
      const { past, life } = account({ ...quiet, ...parameters }, 240, '1s app1 send bad');
      assert.equal(life(EventQueue).stored.givenUp, 1);
      return past.flatMap(({ failed, at }) => (failed > 0 ? [`${failed} at ${at / SECOND} s`] : []));
    };
    assert.deepEqual(failures({}), ['1 at 1 s', '1 at 61 s', '1 at 181 s']);
    assert.deepEqual(failures({ retries: 0 }), ['1 at 1 s']);
  });

  it('wait while they are throttled, and none of them is lost', () => {
    const { life, notes, broken } = account({ ...quiet, ...SLOW, quota: 200 }, 120, '1s app1 send 1000');
    const { received, succeeded, givenUp } = life(EventQueue).stored;
    assert.equal(received, 1_000);
    assert.equal(succeeded, 1_000);
    assert.equal(givenUp, 0);
    assert.deepEqual(broken, []);
    assert.ok(notes('throttled').length > 0);
  });

  it('get no more out of the quota by being retried', () => {
    for (const duration of [100 * MILLISECOND, SECOND])
      assertAbout(account({ ...quiet, rate: 12_000, duration }, 60).mean('succeeded', 20), 1e9 / duration, 0.02);
  });

  it('never exceed the quota, however suddenly their database slows down', () => {
    const load = { source: 'asynchronous', rate: 100, duration: MILLISECOND, database: 150, quota: 200 } as const;
    assert.deepEqual(account(load, 30, '10s app1 load 7000').broken, []);
  });

  it('survive a crash of the queue and of Lambda', () => {
    const script = '3s app1 load 0; 3050 crash lambda; 3060 crash queue; 5s restart lambda queue';
    const { stored } = account({ ...quiet, rate: 100, duration: 300 * MILLISECOND }, 620, script).life(EventQueue);
    assert.deepEqual(stored.succeeded, stored.received);
    assert.deepEqual(stored.entries, []);
  });
});

describe('a stream that Lambda polls', () => {
  const busy = { ...SLOW, source: 'stream', shards: 100, parallelization: 2, rate: 20_000 } as const;
  const poll = (changes: Partial<LambdaParameters>) => account({ ...busy, ...changes }, 60, '10.5s app1 send bad');
  const waitingAfter = (script: string) => account({ source: 'stream', rate: 100 }, 30, script).life(Stream).waiting;

  it('never has more batches in progress than shards times the parallelization factor', () => {
    const { mean, past } = poll({});
    assertAbout(mean('concurrency', 5, 10), 200);
    assert.ok(past.every(({ concurrency }) => concurrency <= 200));
  });

  it('finds the bad record by halving its batch, and saves the other 99', () => {
    const { life, notes, total } = poll({ onError: 'bisect' });
    const [{ givenUp, badShard }, cuts] = [life(Stream).stored, notes('bisected')];
    assert.equal(givenUp, 1);
    assert.equal(badShard, null);
    assert.equal(cuts[0]?.records, 100);
    assert.deepEqual(total('failed'), cuts.length + 4);
    assert.ok(cuts.length <= 7);
  });

  it("gives up the whole batch if it isn't split", () =>
    assert.equal(poll({ onError: 'give-up' }).life(Stream).stored.givenUp, 100));

  it('delivers again what Lambda was handling when it crashed, even if nobody writes anymore', () =>
    assert.equal(waitingAfter('2950 app1 load 0; 3005 crash lambda; 4s restart lambda'), 0));

  it('delivers what was throttled, even if nobody writes anymore', () =>
    assert.equal(waitingAfter('2s lambda reserve 0; 2950 app1 load 0; 9s lambda reserve none'), 0));

  it('retries a throttled batch with new records or after a moment, but not all the time', () =>
    assert.ok(countOf(account({ source: 'stream', reserved: 0 }, 10).run, 'send')['stream']! <= 10 * 11));
});

describe('a queue that Lambda polls', () => {
  const queue = { ...SLOW, source: 'queue', rate: 0, timeout: 2 * SECOND, visibility: 12 * SECOND } as const;
  const ten = '1000 app1 send 9; 1001 app1 send bad';
  /** How many messages are handled, dead letters and waiting, and how many were sent. */
  const outcome = (parameters: Partial<LambdaParameters>, script = ten) => {
    const { life } = account({ ...queue, ...parameters }, 60, script);
    const { waiting, stored } = life(MessageQueue);
    const { sent } = life(LambdaClient).state;
    return { handled: Math.round(stored.handled), deadLetters: Math.round(stored.deadLetters), waiting, sent };
  };

  it('starts with five batches at a time, and adds up to 300 a minute', () => {
    const { past } = account({ ...queue, quota: 5_000 }, 250, '1s app1 send 999999');
    const batchesAt = (second: number) => past.find(({ at }) => at >= second * SECOND)!.concurrency;
    assert.ok(batchesAt(2) <= 15);
    assertAbout(batchesAt(61), 305, 0.03);
    assertAbout(batchesAt(181), 905);
  });

  it('turns nine healthy messages into dead letters because of one, unless the function reports it', () => {
    assert.deepEqual(outcome({}), { handled: 0, deadLetters: 10, waiting: 0, sent: 10 });
    assert.deepEqual(outcome({ reportsFailures: true }), { handled: 9, deadLetters: 1, waiting: 0, sent: 10 });
  });

  it('receives throttled messages until they become dead letters', () =>
    assert.deepEqual(outcome({ reserved: 0, receives: 2 }, '1s app1 send 100'), {
      handled: 0,
      deadLetters: 100,
      waiting: 0,
      sent: 100,
    }));

  it('loses nothing, whatever fails', () => {
    const { handled, deadLetters, waiting, sent } = outcome({ rate: 3_000, reserved: 100 }, `${ten}; 50s app1 load 0`);
    assert.ok(waiting > 0 && handled > 0 && deadLetters > 0);
    assert.equal(waiting + handled + deadLetters, sent);
  });
});

for (const [source, name, Source] of [
  ['stream', 'stream', Stream],
  ['queue', 'sqs', MessageQueue],
] as const) {
  describe(`a ${source} as the source of a function`, () => {
    it('is handled again after a crash of Lambda, or of the source itself', () => {
      const handledAfter = (script: string) =>
        account({ source, rate: 500, initialization: 0, timeout: 2 * SECOND }, 30, script).mean('succeeded', 20);
      for (const node of ['lambda', name])
        assertAbout(handledAfter(`10050 crash ${node}; 11s restart ${node}`), handledAfter(''), 0.1);
    });

    it('continues with everything in progress when its clock is set', () => {
      const script = '2950 app1 load 0; 3005 crash lambda; 4s restart lambda; 5s app1 load 100; 6s app1 load 0';
      for (const hour of [-3_600_000, 3_600_000]) {
        const { life } = account({ source, rate: 100 }, 4_000, `${script}; 3010 clock ${name} ${hour}`);
        assert.equal(life<Stream | MessageQueue>(Source).waiting, 0);
      }
    });
  });
}

describe('the model of Lambda', () => {
  it('is judged by its own clock', () =>
    assert.deepEqual(account({ rate: 6_000 }, 10, '5s clock lambda 60000').broken, []));

  it('understands commands, and lists the valid ones otherwise', () => {
    assert.deepEqual(readCommand(' send bad '), { verb: 'send', count: 1, isBad: true });
    assert.throws(() => readCommand('load bad'), /An application understands "load 2000"/);
    for (const command of ['flood', 'flood 1 2', 'load 1'])
      assert.throws(() => readFlood(command), /The shared queues understand "flood 200000"/, command);
    assert.equal(account({ rate: 0 }, 5, '1s app1 send 10').life(LambdaClient).state.succeeded, 10);
  });

  it('reports invalid parameters', () => {
    assert.throws(
      () => account({ reserved: 950 }, 0),
      /100 of the account's concurrency of 1000 have to stay unreserved/,
    );
    assert.throws(() => account({ reserved: 50, provisioned: 60 }, 0), /can't have 60 provisioned/);
  });
});

describe('queues that all tenants share', () => {
  const shared = (parameters: Partial<LambdaParameters>, script = '5s shared-queues flood 200000') => {
    const { life } = account({ source: 'asynchronous', rate: 100, tenants: 500, ...parameters }, 30, script);
    const queues = life(SharedQueues);
    return { delayed: queues.delayed, own: queues.waitOf(0), handled: life(EventQueue).stored.received };
  };

  it('delay nobody else in a flood if each tenant has two random queues', () => {
    const { delayed, own, handled } = shared({ isolation: 'shuffle sharding' });
    assert.ok(delayed <= 2 && own < SECOND && handled > 2_900, `${delayed}, ${own}, ${handled}`);
  });

  it('delay the tenants in the same queue if each has one', () => {
    const { delayed, own, handled } = shared({ isolation: 'one queue each' });
    assert.ok(delayed > 0 && delayed < 20 && own > 3_600 * SECOND && handled < 600, `${delayed}, ${own}, ${handled}`);
  });

  it('delay everybody if events go to any queue', () => assert.equal(shared({ isolation: 'none' }).delayed, 499));

  it('deliver events in time as long as nobody sends too much, even after a crash', () => {
    const { delayed, handled } = shared({}, '10050 crash shared-queues; 10060 restart shared-queues');
    assert.ok(delayed === 0 && handled > 2_950, `${delayed}, ${handled}`);
  });
});
