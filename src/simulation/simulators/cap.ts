/** The CAP simulator. Each preset compares a store that answers anyway with one that waits. */
import type { Simulator } from './simulator.ts';

const STALE_BEHIND_A_CUT = `
      partition s3, c3 from the rest
      c1 does "write x 11"
      wait 1s
      c3 does "read x"`;

const STALE_IN_A_CACHE = `
      c3 does "read x"
      wait 200ms
      c1 does "write x 11"
      wait 200ms
      c3 does "read x"`;

const REGIONS = 's1 "Virginia", s2 "Oregon", s3 "Ireland"';
const ZONES = 's1 "Zone A", s2 "Zone B", s3 "Zone C"';

/** @param stores the two sides, each a store with its label. The first one answers anyway */
function comparing(
  servers: string,
  stores: readonly [string, string, string, string],
  tip: string,
  steps = STALE_BEHIND_A_CUT,
): string {
  const [available, availableLabel, consistent, consistentLabel] = stores;
  return `
    system replicated-store { store ${available} }
    until 6s
    view cluster
    label ${servers}, c1 "Ana", c2 "Ben", c3 "Cleo", x "price"
    compare store ${available} "${availableLabel}", ${consistent} "${consistentLabel}"
    at 100ms {
      c1 does "write x 10"
      wait 1500ms
      say "${tip}"
      wait 10ms ${steps}
    }
    expect "Cleo reads the old price." violation of consistent`;
}

export const CAP: Simulator = {
  id: 'cap',
  title: 'CAP',
  about: 'Cut the network, and compare a stale read under AP with a refusal under CP.',
  presets: {
    'The CAP theorem': comparing(
      REGIONS,
      ['last-writer-wins', 'AP: answer anyway', 'majority', 'CP: wait for a majority'],
      'Click the scissors to cut off Ireland. Then let Ana change the price, and let Cleo read it.',
    ),
    'DynamoDB: two kinds of read': comparing(
      ZONES,
      [
        'dynamodb-eventually-consistent-reads',
        'Eventually consistent',
        'dynamodb-strongly-consistent-reads',
        'Strongly consistent',
      ],
      'Cut off zone C. Let Ana change the price, and let Cleo read it. Then let Cleo try to change it.',
    ),
    'DynamoDB: global tables': comparing(
      REGIONS,
      ['dynamodb-global-table-eventual', 'Eventual consistency', 'dynamodb-global-table-strong', 'Strong consistency'],
      'Cut off Ireland, and let both Ana and Cleo change the price. Then heal the network: whose write is left?',
    ),
    'S3 before and after 2020': comparing(
      ZONES,
      ['s3-until-december-2020', 'Until December 2020', 's3-since-december-2020', 'Since December 2020'],
      'No cut is needed. Let Cleo read the price, let Ana change it, and let Cleo read it again right away.',
      STALE_IN_A_CACHE,
    ),
  },
};
