import assert from 'node:assert/strict';
import { KEYS } from '../../../../src/engine/protocols/dynamodb/key-space.ts';
import { readFleetChange, type FrontEnd } from '../../../../src/engine/protocols/kinesis/front-end.ts';
import { endOf, read } from '../../../../src/engine/protocols/kinesis/shard.ts';
import { readResharding } from '../../../../src/engine/protocols/kinesis/resharding.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { MINUTE, SECOND } from '../../../../src/engine/sim/time.ts';
import { crash, ms, partition, restart, tell } from '../runs.ts';
import { streamRun } from './streams.ts';

const KIB = 1024;
const [PRODUCER, STREAM, LEASES, RESULTS, A1, A2] = [0, 1, 2, 3, 4, 5];

function assertAbout(actual: number, expected: number, tolerance = 0.01): void {
  assert.ok(Math.abs(actual - expected) <= tolerance * expected + 1e-6, `${actual}, not ${expected}`);
}

describe('writing to a Kinesis stream', () => {
  const one = { shards: 1, retries: false } as const;

  it('is limited by records, or by bytes once the first burst is used up', () => {
    const small = streamRun({ ...one, rate: 1_500, recordBytes: KIB / 2 }, 60);
    assertAbout(small.rateOf('accepted', 5, 60), 1_000);
    assertAbout(small.rateOf('refused', 5, 60), 500);
    assert.deepEqual(
      small.notes('refused').map(({ limit }) => limit),
      ['records'],
    );
    const large = streamRun({ ...one, rate: 200, recordBytes: 10 * KIB }, 60);
    assertAbout(large.rateOf('accepted', 0, 9), 200);
    assertAbout(large.rateOf('accepted', 20, 60), 102.4);
    assertAbout(large.rateOf('refused', 20, 60), 97.6);
    assert.deepEqual(
      large.notes('refused').map(({ limit }) => limit),
      ['bytes'],
    );
    assert.deepEqual([...small.run.violations, ...large.run.violations], []);
  });

  it('gains from more shards if there are many keys', () => {
    const even = streamRun({ ...one, rate: 1_800, recordBytes: 100 }, 60, {
      schedule: [tell(30_000, STREAM, 'split 1')],
    });
    assertAbout(even.rateOf('accepted', 10, 29), 1_000);
    assertAbout(even.rateOf('accepted', 35, 60), 1_800);
  });

  it("splits busy shards by itself in on-demand mode, which doesn't help with a single key", () => {
    const onDemand = { shards: 1, retries: false, onDemand: true, rate: 1_800 } as const;
    const even = streamRun({ ...onDemand, recordBytes: 600 }, 300);
    assertAbout(even.rateOf('accepted', 60, 110), 1_000);
    assertAbout(even.rateOf('accepted', 250, 300), 1_800);
    const hot = streamRun({ ...onDemand, recordBytes: 600, pattern: 'one-key' }, 300);
    assert.ok(hot.stream.openShards.length > 1);
    assertAbout(hot.rateOf('accepted', 250, 300), 1_000);
  });

  it('loses refused records, unless the producer sends them again', () => {
    const peak = [tell(10_000, PRODUCER, 'load 1500'), tell(20_000, PRODUCER, 'load 200')];
    const handled = (retries: boolean) =>
      streamRun({ shards: 1, retries, rate: 200 }, 60, { schedule: peak }).results.stored.handled;
    assertAbout(handled(true) - handled(false), 5_000, 0.1);
  });
});

describe('resharding', () => {
  const SPLIT = [
    ms(20_000, { kind: 'pause', node: A1 }),
    tell(28_500, STREAM, 'split 1'),
    ms(29_000, { kind: 'resume', node: A1 }),
  ];

  it('closes the parent, and leaves its records where they are', () => {
    const { stream } = streamRun({ shards: 1, workers: 1 }, 60, { schedule: SPLIT });
    assert.deepEqual(
      stream.openShards.map(({ id, from, to }) => [id, from, to]),
      [
        [2, 0, KEYS / 2],
        [3, KEYS / 2, KEYS],
      ],
    );
    const [parent] = stream.state.shards;
    assertAbout(endOf(parent!), 28 * 800);
    assertAbout(read(parent!, 0, 1_000).until, 1_000);
  });

  it('merges only neighbors', () => {
    const merge = (command: string) =>
      streamRun({ shards: 3 }, 10, { schedule: [tell(5_000, STREAM, command)] }).stream.openShards.map(({ id }) => id);
    assert.deepEqual(merge('merge 2 3'), [1, 4]);
    assert.deepEqual(merge('merge 1 3'), [1, 2, 3]);
    assert.throws(() => readResharding('merge 1'), /A stream understands "split 1"/);
  });
});

describe('UpdateShardCount', () => {
  const updated = (shards: number, ...counts: readonly number[]) =>
    streamRun({ shards }, 20, {
      schedule: counts.map((count, place) => tell(5_000 + place * 1_000, STREAM, `update-shard-count ${count}`)),
    }).stream;
  const rangesOf = ({ openShards }: ReturnType<typeof updated>) => openShards.map(({ from, to }) => [from, to]);

  it('gives each shard an equal part of the keys', () => {
    assert.deepEqual(rangesOf(updated(1, 2, 4)), rangesOf(updated(4)));
    assert.deepEqual(rangesOf(updated(2, 3)), rangesOf(updated(3)));
    assert.deepEqual(rangesOf(updated(5, 3, 4)), rangesOf(updated(4)));
  });

  it('goes through shards that live for a moment', () => {
    const { state, openShards } = updated(2, 3);
    assert.deepEqual(
      openShards.map(({ id }) => id),
      [3, 7, 6],
    );
    assert.deepEqual(
      state.shards.flatMap(({ id, closedAt }) => (closedAt === null ? [] : [id])),
      [1, 2, 4, 5],
    );
  });

  it('works ten times within 24 hours', () => {
    const counts = Array.from({ length: 10 }, (_, place) => 2 + (place % 2));
    const refused = (seconds: number) =>
      streamRun({ shards: 3, tick: 10 * MINUTE }, seconds, {
        schedule: counts.map((count, place) => tell(1_000 + place, STREAM, `update-shard-count ${count}`)),
      }).stream.objectionTo('update-shard-count 2');
    assert.equal(
      refused(23 * 3_600),
      'UpdateShardCount works 10 times in 24 hours, and that was the last one. Split or merge single shards.',
    );
    assert.equal(refused(25 * 3_600), undefined);
  });
});

describe('the front end', () => {
  const fleet = { frontEnds: 40, threadLimit: 40, workers: 1, retries: false } as const;
  const FRONT_END = 5;
  const at = (seconds: number, ...commands: readonly (readonly [second: number, command: string])[]) => {
    const run = streamRun(fleet, seconds, {
      schedule: commands.map(([second, command]) => tell(second * 1_000, FRONT_END, command)),
    });
    const { threads, withoutMap } = run.run.at(run.run.steps).nodes[FRONT_END]!.life as FrontEnd;
    return { ...run, threads, withoutMap };
  };

  it('passes records on as long as each server has a thread for every other one', () => {
    const { threads, withoutMap, rateOf } = at(100, [10, 'add 1']);
    assert.deepEqual([threads, withoutMap], [40, 0]);
    assertAbout(rateOf('accepted', 80, 100), 800);
  });

  it('lists its valid commands', () => {
    for (const command of ['add', 'add 0', 'remove 2 3', 'restart 2', 'stop 2'])
      assert.throws(() => readFleetChange(command), /^SyntaxError: The front end understands "add 2"/, command);
  });

  it('recovers server by server after a restart, but not by removing servers alone', () => {
    const removed = [
      [10, 'add 2'],
      [80, 'remove 2'],
    ] as const;
    assert.deepEqual([at(200, ...removed).threads, at(200, ...removed).withoutMap], [39, 40]);
    assert.equal(at(240, ...removed, [200, 'restart']).withoutMap, 20);
    const { withoutMap, notes } = at(300, ...removed, [200, 'restart']);
    assert.equal(withoutMap, 0);
    assert.deepEqual(
      notes('maps-complete').map(({ time }) => time),
      [280 * SECOND],
    );
  });
});

describe('reading from a shard', () => {
  /** 0.8 MiB a second. */
  const busy = { shards: 1, workers: 1, rate: 800, recordBytes: (KIB * KIB) / 1_000 } as const;

  it('is fast for each application with enhanced fan-out', () => {
    const { workers, results } = streamRun({ ...busy, applications: 3, fanOut: true }, 600);
    assert.ok(Object.values(workers).every(({ age }) => age === 0));
    assertAbout(results.stored.handled, 3 * 599 * 800, 0.01);
  });

  it('loses records that expire before they are read', () => {
    const slow = streamRun({ ...busy, applications: 3, tick: 10 * MINUTE }, 7 * 24 * 3_600);
    assertAbout(slow.notes('expired')[0]!.time / SECOND / 3_600, 144, 0.05);
  });
});

describe('a consumer of a stream', () => {
  const blink = (node: number): Schedule => [crash(20_000, node), restart(21_000, node)];
  const cutOff: Schedule = [
    partition(20_000, [PRODUCER, STREAM, LEASES, RESULTS], [A1, A2]),
    ms(25_000, { kind: 'heal' }),
  ];
  const paused: Schedule = [ms(20_500, { kind: 'pause', node: STREAM }), ms(25_500, { kind: 'resume', node: STREAM })];

  /** It restarts at the same moment, so messages in flight still arrive. */
  const restarted: Schedule = [crash(20_500, RESULTS), restart(20_500, RESULTS)];
  const setBack: Schedule = [ms(20_500, { kind: 'clock', node: STREAM, offset: -60 * MINUTE, drift: 0 })];

  for (const fanOut of [false, true]) {
    it(`misses nothing and repeats nothing after problems, ${fanOut ? 'subscribed' : 'polling'}`, () => {
      for (const schedule of [blink(STREAM), cutOff, paused, setBack, restarted]) {
        const { results, stream } = streamRun({ fanOut }, 60, { schedule });
        const written = stream.state.shards.reduce((sum, shard) => sum + endOf(shard), 0);
        assert.deepEqual([results.stored.handled, results.stored.repeated], [written, 0]);
      }
    });
  }

  it("continues with new shards that the lease table doesn't know yet", () => {
    const { results, stream } = streamRun({}, 90, {
      schedule: [
        crash(20_000, LEASES),
        tell(20_500, STREAM, 'split 1'),
        restart(21_000, LEASES),
        tell(60_500, PRODUCER, 'load 0'),
      ],
    });
    assertAbout(
      results.stored.handled,
      stream.state.shards.reduce((sum, shard) => sum + endOf(shard), 0),
      1e-9,
    );
  });

  it('continues with new records after all others have expired', () => {
    const { results, notes } = streamRun({ retention: 10 * SECOND }, 60, {
      schedule: [tell(15_500, PRODUCER, 'load 0'), tell(40_500, PRODUCER, 'load 500')],
    });
    assert.deepEqual([results.stored.handled, results.stored.repeated, notes('expired')], [15 * 800 + 19 * 500, 0, []]);
  });
});

describe('the leases of workers', () => {
  it('are spread evenly', () => {
    const { workers } = streamRun({ shards: 6, workers: 3 }, 30);
    assert.deepEqual(
      Object.values(workers).map(({ state }) => state.tasks.length),
      [2, 2, 2],
    );
  });

  it('stay where they are if the table was down for a moment', () => {
    const { results, notes } = streamRun({ shards: 4 }, 60, {
      schedule: [crash(20_000, LEASES), restart(21_000, LEASES)],
    });
    assert.deepEqual(
      notes('lost-lease').filter(({ time }) => time > 20 * SECOND),
      [],
    );
    assert.equal(results.stored.repeated, 0);
  });
});
