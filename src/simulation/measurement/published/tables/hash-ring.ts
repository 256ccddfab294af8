/** How evenly Dynamo's strategies divide the load. */
import { ringId, TOKENS } from '../measurements/hash-ring.ts';
import type { PublishedTable } from '../table.ts';

/** The efficiencies as read off the paper's figure, in the order of TOKENS. */
const EFFICIENCY = [0.61, 0.76, 0.87, 0.93];

export const ringTables: readonly PublishedTable[] = [
  {
    section: '3',
    model: 'hash-ring',
    title: 'Load balancing efficiency',
    source: 'DeCandia et al., Dynamo: Amazon’s Highly Available Key-value Store',
    place: 'section 6.2, Figure 8',
    year: 2007,
    setting:
      '30 servers, three copies of each key. Strategy 1 has random tokens; strategy 3 has as many equal partitions as there are tokens, and each server has the same number of them. The efficiency is the average load over the highest.',
    remark: 'The figures of strategy 1 are read off a curve.',
    rows: [
      ...TOKENS.map((tokens, index) => ({
        id: `${ringId(tokens)}, efficiency`,
        what: `Strategy 1, ${tokens} tokens per server`,
        unit: 'number' as const,
        claim: { kind: 'absolute' as const, value: EFFICIENCY[index]!, tolerance: 0.02, stated: true },
        reproduction: ringId(tokens),
        quantity: 'efficiency',
      })),
      {
        id: 'hash-ring, strategy 3',
        what: 'Strategy 3 is more even than strategy 1',
        unit: 'yes or no',
        claim: { kind: 'absolute', value: 1, tolerance: 0, stated: true },
        reproduction: ringId(64),
        quantity: 'equal shares are more even',
      },
    ],
  },
];
