/** The parameters of two storage engines. */
import { MEMORY, ROWS_PER_PAGE } from './model/settings.ts';
import type { StorageParameters } from './model/system.ts';
import { choice, count, readerOf, SEED_PARAMETER } from '../../kit/common-parameters.ts';
import type { Values } from '../../kit/definition.ts';

export const STORAGE_PARAMETERS = [
  choice('engines', 'Engines', 'Which engines get the reads and writes.', [
    ['both', 'A log-structured merge tree and a B-tree, each with a disk of its own.'],
    ['lsm', 'Only the log-structured merge tree, as in RocksDB and Cassandra.'],
    ['btree', 'Only the B-tree, as in MySQL.'],
  ]),
  count('writes', 'Writes per second', 'Each changes one row, and all rows are equally popular.', {
    initial: 100,
    range: [0, 2_000],
    step: 10,
  }),
  count('reads', 'Reads per second', 'How many reads each engine gets.', { initial: 100, range: [0, 2_000], step: 10 }),
  choice('lookups', 'Reads', 'The kind of read.', [
    ['rows', 'A point lookup. Bloom filters tell an LSM tree which files don’t have it.'],
    ['ranges', 'A range scan. An LSM tree has to check every file.'],
  ]),
  count(
    'disk',
    'Pages per second',
    `How fast each disk is. A page has ${ROWS_PER_PAGE} rows, and there is memory for ${MEMORY}.`,
    { initial: 400, range: [10, 1_000], step: 10 },
  ),
  choice('compaction', 'Compaction', 'When the LSM tree merges its files (SSTables).', [
    ['leveled', 'Eagerly, so each level is a single sorted run. Low read amplification, high write amplification.'],
    ['tiered', 'Once a level has several runs. Lower write amplification, higher read amplification.'],
  ]),
  count('ratio', 'Size ratio', 'How much larger each level of the LSM tree is than the one before.', {
    initial: 4,
    range: [2, 10],
  }),
  choice('filters', 'Bloom filters', 'Whether the LSM tree knows which files can’t have a row.', [
    ['on', 'Yes, with a false positive rate of 1%. Each false positive wastes a page read.'],
    ['off', 'No. A read checks one file after another until it finds the row.'],
  ]),
  choice('sync', 'WAL sync', 'When a write is confirmed.', [
    ['each-write', 'Once it is on disk.'],
    ['every-second', 'At once. The log is synced every second, so a crash can lose the latest writes.'],
  ]),
  choice(
    'fullPageWrites',
    'Full-page writes',
    'What the B-tree’s write-ahead log (WAL) holds besides the changed rows.',
    [
      ['on', 'A copy of each page that changes for the first time after a checkpoint.'],
      ['off', 'Nothing. A torn page can’t be repaired after a crash.'],
    ],
  ),
  choice('afterError', 'After a failed fsync', 'What the B-tree does if the disk couldn’t write a page.', [
    ['recover', 'It drops what it has in memory and replays its log, as PostgreSQL has done since 2019.'],
    ['retry', 'It calls fsync again, as PostgreSQL did before.'],
  ]),
  SEED_PARAMETER,
] as const;

export function storageParameters(values: Values): StorageParameters {
  const value = readerOf(STORAGE_PARAMETERS, values);
  return {
    engines: value('engines'),
    writes: value('writes'),
    reads: value('reads'),
    readsRanges: value('lookups') === 'ranges',
    disk: value('disk'),
    compaction: value('compaction'),
    ratio: value('ratio'),
    hasFilters: value('filters') === 'on',
    sync: value('sync'),
    logsPages: value('fullPageWrites') === 'on',
    afterError: value('afterError'),
  };
}
