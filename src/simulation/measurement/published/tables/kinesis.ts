/** Amazon's statements about Kinesis shards, and figures that follow from them. */
import { table } from '../measurements/kinesis.ts';
import type { PublishedTable } from '../table.ts';
import { about, row } from './rows.ts';

const GUIDE = 'Amazon, Kinesis Data Streams Developer Guide';

export const kinesisTables: readonly PublishedTable[] = [
  {
    section: '12',
    model: 'kinesis',
    title: 'Two limits of a shard',
    source: GUIDE,
    place: '“Quotas and limits”',
    year: 2026,
    setting:
      'One shard gets 1,500 records a second of 0.5 KiB, or 200 a second of 10 KiB. Refused records aren’t sent again.',
    remark:
      'A shard takes 1,000 records and 1 MiB a second. What it had saved for bursts is used up by the time that is measured.',
    rows: [
      row(table.limits, 'small, taken', 'Small records taken', 'qps', about(1_000)),
      row(table.limits, 'small, refused', 'Small records refused', 'qps', about(500)),
      row(table.limits, 'large, taken', 'Large records taken', 'qps', about(102.4)),
      row(table.limits, 'large, refused', 'Large records refused', 'qps', about(97.6)),
    ],
  },
  {
    section: '12',
    model: 'kinesis',
    title: 'One partition key',
    source: GUIDE,
    place: '“Terminology and concepts”',
    year: 2026,
    setting:
      '3,000 records a second of 100 bytes, all with one partition key, for a stream with four shards. After a minute, each shard is split.',
    remark: 'A key has one hash, and a hash belongs to one shard.',
    rows: [
      row(table.oneKey, '4 shards, taken', 'Taken with four shards', 'qps', about(1_000)),
      row(table.oneKey, '8 shards, taken', 'Taken with eight', 'qps', about(1_000)),
      row(table.oneKey, 'on demand, taken', 'Taken in on-demand mode', 'qps', about(1_000)),
    ],
  },
  {
    section: '12',
    model: 'kinesis',
    title: 'Readers of one shard',
    source: GUIDE,
    place: '“Quotas and limits”',
    year: 2026,
    setting:
      'One shard gets 0.8 MiB a second, and keeps records for a day. Two or three applications need all of them.',
    remark: 'All applications that poll a shard get 2 MiB a second together. The model gives each an equal part of it.',
    rows: [
      row(table.readers, 'two, growth', 'Two fall behind, each minute, by', 'ms', {
        kind: 'absolute',
        value: 0,
        tolerance: 100,
        stated: false,
      }),
      row(table.readers, 'three, growth', 'Three fall behind by', 'ms', about(10_000)),
      row(table.readers, 'first loss', 'Hours until the first records expire unread', 'number', about(144)),
      row(table.readers, 'three with fan-out, growth', 'Three with enhanced fan-out fall behind by', 'ms', {
        kind: 'absolute',
        value: 0,
        tolerance: 100,
        stated: false,
      }),
    ],
  },
  {
    section: '12',
    model: 'kinesis',
    title: 'A split with a backlog',
    source: GUIDE,
    place: '“Complete the resharding action”',
    year: 2026,
    setting: 'A shard is split while its consumer is ten seconds behind, and records keep coming.',
    remark:
      'Old records stay in the parent. Whoever reads the children at once handles new records of a key before old ones.',
    rows: [
      row(table.split, 'parent first', 'Records out of order, parent first', 'number', {
        kind: 'absolute',
        value: 0,
        tolerance: 0,
        stated: true,
      }),
      row(table.split, 'children at once', 'Records out of order, children at once', 'number', {
        kind: 'above',
        bound: 0,
        stated: false,
      }),
    ],
  },
];
