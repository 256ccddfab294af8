import assert from 'node:assert/strict';
import fc from 'fast-check';
import { Random } from '../../../src/engine/sim/random.ts';
import { Disk, entriesIn } from '../../../src/engine/sim/storage.ts';
import { seeds } from '../../harness/seeds.ts';

type Write =
  | { kind: 'set'; key: string; value: number }
  | { kind: 'append'; value: number }
  | { kind: 'truncate' | 'discard'; position: number }
  | { kind: 'sync' };

const write: fc.Arbitrary<Write> = fc.oneof(
  fc.record({ kind: fc.constant('set' as const), key: fc.constantFrom('a', 'b'), value: fc.nat() }),
  fc.record({ kind: fc.constant('append' as const), value: fc.nat() }),
  fc.record({ kind: fc.constantFrom('truncate' as const, 'discard' as const), position: fc.nat({ max: 12 }) }),
  fc.record({ kind: fc.constant('sync' as const) }),
);

const newDisk = () => new Disk(() => undefined);

function perform(disk: Disk, { kind, ...rest }: Write): void {
  if (kind === 'sync') disk.sync();
  if ('key' in rest) disk.set(rest.key, rest.value);
  else if ('value' in rest) disk.log.append(rest.value);
  else if ('position' in rest) disk.log[kind === 'truncate' ? 'truncate' : 'discard'](rest.position);
}

const faults: Readonly<Record<string, (disk: Disk, random: Random) => unknown>> = {
  crash: (disk) => disk.crash(),
  torn: (disk, random) => disk.crashTorn(random),
  lose: (disk) => disk.lose(),
  corrupt: (disk, random) => disk.corrupt(random),
};

/** A write, or the name of a fault. */
const writeOrFault = fc.oneof(
  { weight: 2, arbitrary: write },
  { weight: 1, arbitrary: fc.constantFrom(...Object.keys(faults)) },
);

function take(disk: Disk, random: Random, step: Write | string): void {
  if (typeof step === 'string') faults[step]?.(disk, random);
  else perform(disk, step);
}

/** @returns whether there was anything to write: a log that is already shorter isn't cut */
function changes(disk: Disk, step: Write): boolean {
  const { length } = disk.capture().unsynced;
  perform(disk, step);
  return disk.capture().unsynced.length > length;
}

function contents(disk: Disk) {
  const { log } = disk;
  const entries = Array.from({ length: log.length - log.start }, (_, offset) => log.at(log.start + offset));
  return { a: disk.get('a'), b: disk.get('b'), start: log.start, entries };
}

describe('Disk', () => {
  it('is as it was at the last sync after a crash', () => {
    fc.assert(
      fc.property(fc.array(write, { maxLength: 60 }), (writes) => {
        const disk = newDisk();
        let synced = contents(disk);
        for (const step of writes) {
          perform(disk, step);
          if (step.kind === 'sync') synced = contents(disk);
        }
        disk.crash();
        assert.deepEqual(contents(disk), synced);
      }),
    );
  });

  it('is as it was when the last sync began, whatever was written while that was running', () => {
    fc.assert(
      fc.property(fc.array(write), fc.array(write), (before, during) => {
        const disk = newDisk();
        for (const step of before) perform(disk, step);
        const begun = contents(disk);
        const later = during.filter(({ kind }) => kind !== 'sync');
        const counted = later.filter((step) => changes(disk, step)).length;
        disk.sync(counted);
        disk.crash();
        assert.deepEqual(contents(disk), begun);
      }),
    );
  });

  it('knows which entries of its log would survive a crash', () => {
    fc.assert(
      fc.property(fc.array(write, { maxLength: 60 }), (writes) => {
        const disk = newDisk();
        // Each entry is a separate object, so an equal one in its place isn't mistaken for it.
        for (const step of writes) perform(disk, step.kind === 'append' ? { ...step, value: {} as number } : step);
        const { log, syncedLength } = disk;
        const { start, entries } = contents(disk);
        assert.ok(syncedLength <= log.length);
        disk.crash();
        entries.forEach((entry, offset) =>
          assert.equal(log.at(start + offset) === entry, start + offset < syncedLength),
        );
      }),
    );
  });

  it('also separates unsynced writes in a captured state', () => {
    fc.assert(
      fc.property(fc.array(write, { maxLength: 30 }), fc.array(writeOrFault, { maxLength: 30 }), (before, after) => {
        const disk = newDisk();
        const twin = newDisk();
        for (const each of [disk, twin]) before.forEach((step) => perform(each, step));
        const state = disk.capture();
        const random = Random.fromSeed(1);
        after.forEach((step) => take(disk, random, step));
        disk.restore(state);
        assert.deepEqual(contents(disk), contents(twin));
        disk.crash();
        twin.crash();
        assert.deepEqual(contents(disk), contents(twin));
      }),
    );
  });

  it('is captured correctly, whenever it was captured before', () => {
    fc.assert(
      fc.property(fc.array(writeOrFault, { maxLength: 30 }), (steps) => {
        const [disk, other] = [newDisk(), newDisk()];
        const [random, same] = [Random.fromSeed(1), Random.fromSeed(1)];
        for (const each of steps) {
          disk.capture();
          take(disk, random, each);
          take(other, same, each);
        }
        const { log, ...rest } = disk.capture();
        const { log: otherLog, ...otherRest } = other.capture();
        assert.deepEqual([rest, log.start, entriesIn(log)], [otherRest, otherLog.start, entriesIn(otherLog)]);
        assert.equal(disk.capture(), disk.capture());
      }),
      { numRuns: seeds(500) },
    );
  });

  it('shares entries with its copies, but not their later writes', () => {
    fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat({ max: 3 }), write), { maxLength: 60 }),
        fc.nat({ max: 60 }),
        (steps, copyEvery) => {
          const disks = Array.from({ length: 4 }, () => newDisk());
          const alone = disks.map(() => newDisk());
          steps.forEach(([who, step], index) => {
            const [disk, plain] = [disks[who]!, alone[who]!];
            if (index % (copyEvery + 1) === copyEvery) {
              const next = (who + 1) % 4;
              disks[next]!.restore(disk.capture());
              // The same without sharing.
              const { log, ...rest } = plain.capture();
              alone[next]!.restore({ ...rest, log: { ...log, entries: entriesIn(log) } });
            }
            perform(disk, step);
            perform(plain, step);
            assert.deepEqual(disks.map(contents), alone.map(contents));
          });
          disks.forEach((disk) => disk.crash());
          alone.forEach((disk) => disk.crash());
          assert.deepEqual(disks.map(contents), alone.map(contents));
        },
      ),
      { numRuns: seeds(300) },
    );
  });

  it('reports a sync only if something was written', () => {
    let syncs = 0;
    const disk = new Disk(() => syncs++);
    disk.sync();
    disk.set('a', 1);
    disk.sync();
    disk.sync();
    assert.equal(syncs, 1);
  });

  it('counts removals of entries, so readers know when their copy of a log is stale', () => {
    const { log } = newDisk();
    log.append(1);
    log.append(2);
    assert.equal(log.truncations, 0);
    log.truncate(2);
    assert.equal(log.truncations, 0);
    log.truncate(1);
    assert.equal(log.truncations, 1);
  });

  it('keeps the positions of its log when the beginning is discarded', () => {
    const { log } = newDisk();
    for (const value of ['a', 'b', 'c', 'd']) log.append(value);
    log.discard(2);
    assert.deepEqual([log.start, log.length, log.at(1), log.at(2), log.at(3)], [2, 4, undefined, 'c', 'd']);
    log.truncate(3);
    log.append('e');
    assert.deepEqual([log.length, log.at(3)], [4, 'e']);
  });

  it('continues from a position past its end, or before its beginning, with an empty log', () => {
    const { log } = newDisk();
    log.append('a');
    log.discard(5);
    assert.deepEqual([log.start, log.length], [5, 5]);
    log.append('f');
    assert.equal(log.at(5), 'f');
    log.truncate(3);
    assert.deepEqual([log.start, log.length, log.at(5)], [3, 3, undefined]);
  });

  it('has some of the writes after a torn crash: a cell is old or new, and a log entry may be damaged', () => {
    const outcomes = new Set<string>();
    for (let seed = 0; seed < seeds(200); seed++) {
      const disk = newDisk();
      disk.set('a', 1);
      disk.sync();
      disk.log.append('x');
      disk.set('a', 2);
      disk.log.append('y');
      const torn = disk.crashTorn(Random.fromSeed(seed));
      outcomes.add(
        JSON.stringify([
          torn,
          disk.get('a') ?? null,
          disk.isDamaged('a'),
          disk.log.length,
          disk.log.at(0) ?? null,
          disk.log.isDamaged(disk.log.length - 1),
        ]),
      );
    }
    assert.deepEqual([...outcomes].sort(), [
      '[{"cell":"a"},1,false,1,"x",false]',
      '[{"cell":"a"},2,false,1,"x",false]',
      '[{"position":0},1,false,1,null,true]',
      '[{"position":1},2,false,2,"x",true]',
    ]);
  });

  it('keeps a synced value through one torn crash after another', () => {
    const disk = newDisk();
    const random = Random.fromSeed(1);
    disk.set('a', 0);
    disk.sync();
    for (let value = 1; value <= 50; value++) {
      const before = disk.get('a');
      disk.set('a', value);
      disk.crashTorn(random);
      assert.ok([before, value].includes(disk.get('a')), `round ${value}`);
    }
  });

  it('loses a cell that it was overwriting in place', () => {
    const disk = newDisk();
    disk.set('a', 1);
    disk.sync();
    disk.set('a', 2);
    assert.deepEqual(disk.crashTorn(Random.fromSeed(1), true), { cell: 'a' });
    assert.deepEqual([disk.get('a'), disk.isDamaged('a')], [undefined, true]);
  });

  it('forgets that an entry was damaged once the log ends before it', () => {
    const { log } = newDisk();
    log.append('a');
    log.damage(0);
    assert.ok(log.isDamaged(0));
    log.truncate(0);
    assert.equal(log.isDamaged(0), false);
  });

  it('tears nothing if everything was synced', () => {
    const disk = newDisk();
    disk.set('a', 1);
    disk.sync();
    assert.equal(disk.crashTorn(Random.fromSeed(1)), null);
    assert.equal(disk.get('a'), 1);
  });

  it('can lose any single record to corruption, and is whole again once the record is rewritten', () => {
    const hit = new Set<string>();
    for (let seed = 0; seed < seeds(100); seed++) {
      const disk = newDisk();
      disk.set('a', 1);
      disk.log.append('x');
      disk.log.append('y');
      disk.log.discard(1);
      disk.sync();
      const record = disk.corrupt(Random.fromSeed(seed));
      hit.add(JSON.stringify(record));
      assert.equal(disk.isDamaged('a'), disk.get('a') === undefined);
      assert.equal(disk.log.isDamaged(1), disk.log.at(1) === undefined);
      disk.set('a', 2);
      disk.log.truncate(1);
      disk.log.append('z');
      assert.deepEqual(
        [disk.get('a'), disk.isDamaged('a'), disk.log.at(1), disk.log.isDamaged(1)],
        [2, false, 'z', false],
      );
    }
    assert.deepEqual([...hit].sort(), ['{"cell":"a"}', '{"position":1}']);
    assert.equal(newDisk().corrupt(Random.fromSeed(1)), null);
  });

  it('is empty once it is lost', () => {
    const disk = newDisk();
    disk.set('a', 1);
    disk.log.append('x');
    disk.sync();
    disk.log.append('y');
    disk.lose();
    disk.crash();
    assert.deepEqual(contents(disk), { a: undefined, b: undefined, start: 0, entries: [] });
  });
});
