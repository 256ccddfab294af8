/** Amazon's statements about Lambda's limits and retries, and figures that follow from them. */
import { table } from '../measurements/lambda.ts';
import type { PublishedTable } from '../table.ts';
import { about, exactly, row } from './rows.ts';

const GUIDE = 'Amazon, Lambda Developer Guide';

export const lambdaTables: readonly PublishedTable[] = [
  {
    section: '11',
    model: 'lambda',
    title: 'Many short requests',
    source: GUIDE,
    place: '“Understanding Lambda function scaling”',
    year: 2026,
    setting:
      '20,000 synchronous requests a second of 50 ms each, for one function that has scaled up. Clients don’t retry.',
    remark:
      'Requests per second times their duration make a concurrency of 1,000. But requests are limited to ten a second for each unit of it.',
    rows: [
      row(table.short, 'succeeded with 1000', 'Succeed with a quota of 1,000', 'qps', about(10_000)),
      row(table.short, 'throttled with 1000', 'Throttled', 'qps', about(10_000)),
      row(table.short, 'succeeded with 2000', 'Succeed with a quota of 2,000', 'qps', about(20_000)),
    ],
  },
  {
    section: '11',
    model: 'lambda',
    title: 'From zero to 5,000 environments',
    source: GUIDE,
    place: '“Lambda scaling behavior”',
    year: 2026,
    setting:
      '5,000 requests a second of one second each, for a function that has no environment yet. The quota is 10,000, and initialization takes no time.',
    remark:
      'A function gets 1,000 environments every ten seconds. Amazon says that this is refilled continuously; the model does it evenly.',
    rows: [
      row(table.scaling, 'environments after 20 s', 'Environments after 20 s', 'number', about(3_000)),
      row(table.scaling, 'last throttled', 'Throttled for', 'ms', about(40_000)),
      row(table.scaling, 'throttled', 'Throttled in all', 'calls', about(80_000)),
    ],
  },
  {
    section: '11',
    model: 'lambda',
    title: 'An event on which the function fails',
    source: GUIDE,
    place: '“How Lambda handles errors and retries with asynchronous invocation”',
    year: 2026,
    setting: 'One asynchronous event, and a function that fails on it at once. An on-failure destination is set.',
    remark: '',
    rows: [
      row(table.events, 'second run', 'Second run after', 'ms', about(60_000)),
      row(table.events, 'third run', 'Third run after', 'ms', about(180_000)),
      row(table.events, 'runs', 'Runs in all', 'number', exactly(3)),
      row(table.events, 'at the destination', 'Events at the destination', 'number', exactly(1)),
      row(table.events, 'runs without retries', 'Runs with MaximumRetryAttempts 0', 'number', exactly(1)),
    ],
  },
  {
    section: '11',
    model: 'lambda',
    title: 'A bad record in a stream',
    source: GUIDE,
    place: '“Lambda parameters for Kinesis event source mappings”',
    year: 2026,
    setting:
      'A stream with 100 shards, a parallelization factor of 2, and batches of 100 records that take a second each. The function always fails on one record.',
    remark:
      'By default, the batch is tried until its records expire. With bisecting, three retries and a destination, the other 99 records succeed.',
    rows: [
      row(table.stream, 'most at a time', 'Most invocations at a time', 'number', exactly(200)),
      row(
        table.stream,
        'still blocked',
        'By default, the shard is still blocked after a minute',
        'yes or no',
        exactly(1),
      ),
      row(table.stream, 'others go on', 'Batches a second of the other shards', 'number', about(198)),
      row(table.stream, 'cuts', 'Times that the batch is halved', 'number', {
        kind: 'range',
        minimum: 6,
        maximum: 7,
        stated: false,
      }),
      row(table.stream, 'given up', 'Records given up with bisecting', 'number', exactly(1)),
    ],
  },
];
