/** The sentences of the commands that change a workload. S3's traffic takes the same ones. */
import type { Pattern } from './model/workload.ts';
import { whole } from '../../kit/format.ts';

const PATTERNS: Readonly<Record<Pattern, readonly [action: string, effect: string]>> = {
  even: ['spreads the requests over all keys', 'Every partition gets a share of them.'],
  'one-item': ['sends all requests to one item', 'An item lives in one partition, which gets the whole load.'],
  'one-collection': ['sends all requests to one range of keys', 'Neighboring keys share a partition until it splits.'],
  'in-order': ['goes through the items in key order', 'At any moment, one partition gets the whole load.'],
};

export const WORKLOAD_WORDS = {
  load: (rate: string, node: string) =>
    [`${node} now sends ${whole(Number(rate))} req/s`, 'Each request goes to the partition of its key.'] as const,
  keys(pattern: string, node: string) {
    const [action, effect] = PATTERNS[pattern as Pattern];
    return [`${node} ${action}`, effect] as const;
  },
};
