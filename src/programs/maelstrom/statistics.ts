/** Statistics of a run, for comparing programs. */
import { isSuccess, type MaelstromOperation } from './operation.ts';
import { describeQuantiles } from './quantiles.ts';
import type { Workload } from './workloads/workload.ts';

export interface Statistics {
  readonly operations: number;
  /** Requests that a node refused, and those with an unknown outcome. */
  readonly refused: number;
  readonly unknown: number;
  /** The share of requests that succeeded. */
  readonly availability: number;
  /** The number of messages between servers. */
  readonly messages: number;
  readonly messagesPerOperation: number;
  /** Latencies of the successful operations, in words. */
  readonly latency: string;
}

export function computeStatistics(
  operations: readonly MaelstromOperation[],
  messages: number,
  { parts = [] }: Pick<Workload, 'parts'>,
): Statistics {
  const counted = operations.filter(({ request }) => !parts.includes(String(request['type'])));
  const successes = counted.filter(isSuccess);
  return {
    operations: counted.length,
    refused: counted.filter(({ outcome }) => outcome === 'fail').length,
    unknown: counted.filter(({ outcome }) => outcome === 'unknown').length,
    availability: counted.length === 0 ? 0 : successes.length / counted.length,
    messages,
    messagesPerOperation: counted.length === 0 ? 0 : messages / counted.length,
    latency: describeQuantiles(successes.map(({ invoked, returned }) => returned.time - invoked.time)),
  };
}
