/** Amazon's statements about S3 under load and contention. */
import { table } from '../measurements/s3.ts';
import type { PublishedTable } from '../table.ts';
import { about, exactly, row } from './rows.ts';

const GUIDE = 'Amazon, S3 User Guide';

export const s3Tables: readonly PublishedTable[] = [
  {
    section: '10',
    model: 's3',
    title: 'A prefix that splits',
    source: GUIDE,
    place: '“Best practices design patterns: optimizing Amazon S3 performance”',
    year: 2026,
    setting: '14,000 GET requests a second, spread evenly over the keys of a new bucket. Clients don’t retry.',
    remark:
      'Amazon promises at least 11,000 reads a second for each partitioned prefix, and 503 responses while it scales. The model takes the floor for a ceiling, and splits after five minutes.',
    rows: [
      row(table.split, 'served before', 'Served before the split', 'qps', about(11_000)),
      row(table.split, 'refused before', 'Refused with 503 before the split', 'qps', about(3_000)),
      row(table.split, 'served after', 'Served after it', 'qps', about(14_000)),
    ],
  },
  {
    section: '10',
    model: 's3',
    title: 'Stale reads',
    source: GUIDE,
    place: '“Amazon S3 data consistency model”',
    year: 2026,
    setting:
      'One writer overwrites a key again and again, while a hundred readers GET and LIST it through other front ends. A read is stale if it misses a write that had succeeded before the read began.',
    remark:
      'Without the witness, front ends trust their caches for two seconds. How long they did before December 2020 was never published.',
    rows: [
      row(table.stale, 'with a witness', 'Stale reads with a witness', 'share', exactly(0)),
      row(table.stale, 'without one', 'Stale reads without one', 'share', { kind: 'above', bound: 0, stated: false }),
    ],
  },
  {
    section: '10',
    model: 's3',
    title: 'A hundred writers of one new key',
    source: GUIDE,
    place: '“How to prevent object overwrites with conditional writes”',
    year: 2026,
    setting:
      'A hundred clients PUT the same new key at the same moment, first with If-None-Match: * and then without. Those that get 409 retry.',
    remark: '',
    rows: [
      row(table.create, 'succeed', 'Succeed with the condition', 'calls', exactly(1)),
      row(table.create, 'get 412', 'End with 412', 'calls', exactly(99)),
      row(table.create, 'succeed without a condition', 'Succeed without it', 'calls', exactly(100)),
    ],
  },
  {
    section: '10',
    model: 's3',
    title: 'Uploads in parts',
    source: GUIDE,
    place: '“Amazon S3 multipart upload limits”',
    year: 2026,
    setting:
      'An object of 100 GiB is uploaded in parts of different sizes, and then objects of 50,000 and 50,001 GiB in the largest parts there are.',
    remark: 'An upload has up to 10,000 parts of 5 MiB to 5 GiB, so the largest object is 48.8 TiB.',
    rows: [
      row(table.upload, '8 MiB', '100 GiB in parts of 8 MiB', 'yes or no', exactly(0)),
      row(table.upload, '16 MiB', 'in parts of 16 MiB', 'yes or no', exactly(1)),
      row(table.upload, '10 MiB', 'in parts of 10 MiB', 'yes or no', exactly(0)),
      row(table.upload, '11 MiB', 'in parts of 11 MiB', 'yes or no', exactly(1)),
      row(table.upload, 'largest', '50,000 GiB in parts of 5 GiB', 'yes or no', exactly(1)),
      row(table.upload, 'too large', '50,001 GiB in parts of 5 GiB', 'yes or no', exactly(0)),
    ],
  },
];
