import assert from 'node:assert/strict';
import type { DynamoClient } from '../../../../src/engine/protocols/dynamodb/client.ts';
import { itemsOf } from '../../../../src/engine/protocols/past.ts';
import { decode, encode, shardAt } from '../../../../src/engine/protocols/s3/erasure-code.ts';
import type { FrontEnd } from '../../../../src/engine/protocols/s3/front-end.ts';
import type { S3Message, S3Note } from '../../../../src/engine/protocols/s3/messages.ts';
import { S3Safety } from '../../../../src/engine/protocols/s3/properties.ts';
import { s3System, type S3Parameters } from '../../../../src/engine/protocols/s3/system.ts';
import { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { s3Parameters } from '../../../../src/simulations/s3/parameters.ts';
import { crash, ms, notesIn, restart, tell } from '../runs.ts';

function bucket(parameters: Partial<S3Parameters>, schedule: Schedule, until = 5 * SECOND): Run<S3Message> {
  const all = { ...s3Parameters({}), ...parameters };
  const run = new Run({ system: s3System(all), seed: 1, schedule, monitor: () => new S3Safety(all.code.needed) });
  run.advanceUntil(until);
  return run;
}

const notes = <Kind extends S3Note['note']>(run: Run<S3Message>, kind: Kind) =>
  notesIn<S3Note, Kind>(run as never, kind);
const answers = (run: Run<S3Message>) =>
  notes(run, 'answered').map(
    ({ by, request, status, value }) => `${by} ${request} ${status}${value === null ? '' : ` ${value}`}`,
  );
const nodeNamed = (run: Run<S3Message>, name: string) => run.at(run.steps).nodes.find((node) => node.name === name)!;
const violated = (run: Run<S3Message>) => [...new Set(run.violations.map(({ property }) => property))];

describe('the erasure code', () => {
  const text = 'Ein Vogel, 🐦.';

  it('restores a text from any shards, if there are enough', () => {
    const shards = encode(text, { shards: 6, needed: 4 });
    for (let one = 0; one < 6; one++)
      for (let other = 0; other < one; other++)
        assert.equal(decode(shards.filter(({ place }) => place !== one && place !== other).reverse()), text);
    assert.notEqual(decode(shards.slice(3)), text);
  });

  it('rebuilds a single shard', () => {
    const shards = encode(text, { shards: 3, needed: 2 });
    for (const shard of shards)
      assert.deepEqual(
        shardAt(
          shard.place,
          shards.filter((other) => other !== shard),
        ),
        shard,
      );
  });
});

describe('an S3 bucket', () => {
  it('answers If-Match with 404 if there is no object, and with 412 if it has changed', () => {
    const run = bucket({}, [
      tell(0, 0, 'replace photo cat'),
      tell(200, 0, 'put photo dog'),
      tell(400, 1, 'replace photo cat'),
    ]);
    assert.deepEqual(answers(run), ['app1 PUT, If-Match 404', 'app1 PUT 200', 'app2 PUT, If-Match 412']);
  });

  it('rebuilds a shard from different ones, even if a slow disk answers twice', () => {
    const [disk, slow, down] = [6, 7, 8];
    const lost = [
      crash(1_000, disk),
      ms(1_001, { kind: 'lose-disk', node: disk }),
      crash(1_002, down),
      ms(1_003, { kind: 'pause', node: slow }),
      restart(1_500, disk),
    ];
    const back = [ms(15_000, { kind: 'resume', node: slow }), restart(16_000, down), crash(35_000, slow)];
    const run = bucket({}, [tell(0, 0, 'put photo cat'), ...lost, ...back, tell(36_000, 0, 'get photo')], 40 * SECOND);
    assert.deepEqual(answers(run), ['app1 PUT 200', 'app1 GET 200 cat']);
  });

  it('loses an object with one shard more than the code can spare', () => {
    const run = bucket({}, [
      tell(0, 0, 'put a 1'),
      ...[6, 7].flatMap((node) => [crash(500, node), ms(500, { kind: 'lose-disk', node })]),
    ]);
    assert.deepEqual(violated(run), ['durability']);
  });

  it('continues without the witness for reads, and waits for it with writes', () => {
    const run = bucket({}, [
      tell(0, 0, 'put a 1'),
      crash(500, 5),
      tell(600, 0, 'get a'),
      tell(1_200, 1, 'put a 2'),
      restart(3_000, 5),
    ]);
    const [, read, write] = notes(run, 'answered');
    assert.equal(read?.value, '1');
    assert.ok(write && write.time > 3 * SECOND);
  });

  it('forgets a request that the index doesn’t answer, and answers it when it is repeated', () => {
    const run = bucket(
      {},
      [tell(0, 0, 'put photo cat'), crash(500, 4), tell(600, 0, 'put photo dog'), restart(4_000, 4)],
      20 * SECOND,
    );
    assert.deepEqual(answers(run), ['app1 PUT 200', 'app1 PUT 200']);
    assert.deepEqual(
      ['front1', 'front2'].flatMap((name) => Object.keys((nodeNamed(run, name).life as FrontEnd).state.tasks)),
      [],
    );
  });
});

describe("consequences of S3's rules", () => {
  it('include 55,000 reads per second for ten prefixes from the start', () => {
    const run = bucket({ clients: 1, rate: 60_000, prefixes: 10 }, [], 10 * SECOND);
    const [last] = itemsOf((nodeNamed(run, 'traffic').life as unknown as DynamoClient).state.past).slice(-1);
    assert.deepEqual([Math.round(last!.served), Math.round(last!.throttled)], [55_000, 5_000]);
  });

  /** The outcome of an upload that takes a second. */
  const uploaded = (size: string, partSize: number) => {
    const run = bucket({ clients: 1, bandwidth: 100_000_000 }, [tell(0, 0, `upload film ${size} in ${partSize}MiB`)]);
    return notes(run, 'answered').at(-1)?.status;
  };

  it('include parts of 16 MiB instead of 8 for 100 GiB, and at least 11 MiB', () => {
    assert.deepEqual([uploaded('100GiB', 8), uploaded('100GiB', 16)], [400, 200]);
    assert.equal(
      [5, 6, 7, 8, 9, 10, 11, 12].find((partSize) => uploaded('100GiB', partSize) === 200),
      11,
    );
  });

  it('include objects of at most 48.8 TiB, and parts of 5 MiB to 5 GiB', () => {
    assert.deepEqual(
      [uploaded('50000GiB', 5_120), uploaded('50001GiB', 5_120), uploaded('50001GiB', 5_121)],
      [200, 400, 400],
    );
    assert.deepEqual([uploaded('100MiB', 4), uploaded('4MiB', 4)], [400, 200]);
  });

  const readers = 20;
  const overwrites: Schedule = [
    ...Array.from({ length: 50 }, (_, write) => tell(0, 0, `put n ${write}`)),
    ...Array.from({ length: readers }, (_, reader) =>
      Array.from({ length: 40 }, (__, read) => tell(0, reader + 1, read % 4 === 0 ? 'list' : 'get n')),
    ).flat(),
  ];

  it('include no stale reads with the witness', () =>
    assert.deepEqual(bucket({ clients: readers + 1, frontEnds: 5 }, overwrites).violations, []));

  it('include one success among a hundred writers with If-None-Match, and a hundred without it', () => {
    const statuses = (command: string) => {
      const run = bucket(
        { clients: 100, frontEnds: 5 },
        Array.from({ length: 100 }, (_, client) => tell(0, client, `${command} lock ${client}`)),
      );
      const all = notes(run, 'answered').map(({ status }) => status);
      return {
        200: all.filter((status) => status === 200).length,
        412: all.filter((status) => status === 412).length,
        conflicts: notes(run, 'backs-off').filter(({ status }) => status === 409).length > 0,
      };
    };
    assert.deepEqual(statuses('create'), { 200: 1, 412: 99, conflicts: true });
    assert.deepEqual(statuses('put'), { 200: 100, 412: 0, conflicts: false });
  });
});

describe('a disk of S3', () => {
  const DISKS = [6, 7, 8];
  /** The power fails this many milliseconds after a second object was written. */
  const cutAfter = (delay: number, diskWrites: S3Parameters['diskWrites']) =>
    bucket({ diskWrites }, [
      tell(100, 0, 'put photo cat'),
      tell(1_000, 0, 'put video dog'),
      ...DISKS.map((node) => crash(1_000 + delay, node)),
      ...DISKS.map((node) => restart(2_000, node)),
      tell(3_000, 1, 'get photo'),
      tell(3_500, 1, 'get video'),
    ]);
  const delays = Array.from({ length: 40 }, (_, place) => 5 * place);

  it('loses nothing that was stored, wherever the power fails', () => {
    for (const delay of delays) {
      const run = cutAfter(delay, 'in order');
      assert.deepEqual(violated(run), []);
      assert.deepEqual(answers(run).slice(-2), ['app2 GET 200 cat', 'app2 GET 200 dog']);
    }
  });
});
