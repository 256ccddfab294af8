/** Amazon's statements about the throughput of a DynamoDB table. */
import { table } from '../measurements/dynamodb.ts';
import type { PublishedRow, PublishedTable } from '../table.ts';
import { about, row } from './rows.ts';

const GUIDE = 'Amazon, DynamoDB Developer Guide';

function rate(reproduction: string, quantity: string, what: string, value: number): PublishedRow {
  return row(reproduction, quantity, what, 'qps', about(value));
}

export const dynamoTables: readonly PublishedTable[] = [
  {
    section: '9',
    model: 'dynamodb',
    title: 'A hot key',
    source: GUIDE,
    place: '“Best practices for designing and using partition keys effectively”',
    year: 2026,
    setting:
      '2,000 writes a second of 1 KB, all to one item of a table with 10,000 provisioned write units. Clients don’t retry.',
    remark: 'A partition serves at most 1,000 write units a second, and no split divides a single item.',
    rows: [
      rate(table.hotKey, 'served', 'Served in the second minute', 1_000),
      rate(table.hotKey, 'throttled', 'Throttled in the second minute', 1_000),
      rate(table.hotKey, 'served after half an hour', 'Served after half an hour', 1_000),
      {
        id: `${table.hotKey}, reason`,
        what: 'Seconds in which the reason is the key range',
        unit: 'share',
        claim: { kind: 'absolute', value: 1, tolerance: 0, stated: true },
        reproduction: table.hotKey,
        quantity: 'throttled for the key range',
      },
    ],
  },
  {
    section: '9',
    model: 'dynamodb',
    title: 'Living on savings',
    source: GUIDE,
    place: '“Burst and adaptive capacity”',
    year: 2026,
    setting:
      'A table with 150 provisioned read units is idle for five minutes. Then come 200 strongly consistent reads a second of 4 KB each, spread evenly.',
    remark:
      'Five minutes of unused throughput are 45,000 units, and the load takes 50 a second more than is provisioned: 900 s. DynamoDB keeps them as best effort; the model can count on them.',
    rows: [
      {
        id: `${table.burst}, time`,
        what: 'All reads are served for',
        unit: 'ms',
        claim: { kind: 'relative', value: 900_000, tolerance: 0.05, stated: false },
        reproduction: table.burst,
        quantity: 'served in full for',
      },
      rate(table.burst, 'served after that', 'Served after that', 150),
      rate(table.burst, 'throttled after that', 'Throttled after that', 50),
    ],
  },
  {
    section: '9',
    model: 'dynamodb',
    title: 'Throughput divided among partitions',
    source:
      'Elhemali et al., Amazon DynamoDB: A Scalable, Predictably Performant, and Fully Managed NoSQL Database Service',
    place: 'section 4, example of a table with 3,200 write units',
    year: 2022,
    setting:
      '1,000 writes a second of 1 KB, all to one item of a table with 3,200 provisioned write units. Each of its four partitions has a share of its own, as in DynamoDB’s first version.',
    remark: '',
    rows: [rate(table.shares, 'served', 'Served', 800)],
  },
  {
    section: '9',
    model: 'dynamodb',
    title: 'An index that holds its table back',
    source: GUIDE,
    place: '“Using global secondary indexes”',
    year: 2026,
    setting:
      '1,000 new items a second of 0.9 KB, spread evenly. The table has 1,000 provisioned write units, and its global secondary index has 400.',
    remark: 'Measured after a minute. At first the index falls behind, and the table isn’t throttled yet.',
    rows: [
      rate(table.index, 'served', 'Served', 400),
      rate(table.index, 'throttled', 'Throttled', 600),
      {
        id: `${table.index}, reason`,
        what: 'Seconds in which the reason is the index',
        unit: 'share',
        claim: { kind: 'absolute', value: 1, tolerance: 0, stated: true },
        reproduction: table.index,
        quantity: 'throttled for the index',
      },
      rate(table.index, 'served with enough units', 'Served if the index has 1,000 units', 1_000),
    ],
  },
  {
    section: '9',
    model: 'dynamodb',
    title: 'What transactions cost',
    source: GUIDE,
    place: '“Amazon DynamoDB transactions: How it works”',
    year: 2026,
    setting:
      'Fifty transactions a second that write ten items of 1.5 KB each, to a table with 1,000 provisioned write units.',
    remark:
      'Each item takes two units, and twice that in a transaction: 40 units for all ten. A cancelled transaction consumes units as well; the model charges it in full.',
    rows: [
      rate(table.transactions, 'committed', 'Transactions', 25),
      rate(table.transactions, 'all of half', 'Carried out or cancelled, if a condition fails in half of them', 25),
      rate(table.transactions, 'committed of half', 'Committed of those', 12.5),
    ],
  },
];
