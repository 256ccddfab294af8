/** Real servers, as the measure of the numbers that a design assumes. scripts/measure-servers.ts writes the figures. */
import { WORKLOADS, type ServerWorkload } from '../measurements/servers.ts';
import type { PublishedRow, PublishedTable } from '../table.ts';
import real from './real-servers.json' with { type: 'json' };

function row({ id }: ServerWorkload, value: number): PublishedRow {
  const claim = { kind: 'factor', value, factor: 2, stated: false } as const;
  return { id, what: id, unit: 'qps', claim, reproduction: id, quantity: 'throughput' };
}

const { postgres, redis, nginx, node } = real;

export const serverTables: readonly PublishedTable[] = [
  {
    section: '15',
    model: 'design',
    title: 'Capacity per core, beside real servers',
    source: 'Our own measurements',
    place: `scripts/measure-servers.ts, run on ${real.date}`,
    year: Number(real.date.slice(0, 4)),
    setting: `"Published" is the real server, and "measured" is a box of a design with one core, under overload. PostgreSQL ${postgres.version} with pgbench (select-only and simple-update, 8 clients, 500,000 rows), Redis ${redis.version} with redis-benchmark (no pipelining), and nginx ${nginx.version} and Node.js ${node.version} with wrk (32 connections, no TLS), all on 127.0.0.1 on ${real.processor}. The service checks a token, calls one other server, and answers with JSON. Runs take a few seconds, and count operations per CPU-second of the server's processes, because the machine is shared with other work.`,
    remark:
      'The two figures for one row are per second of wall time, and more cores would not raise them. They depend on how long a transaction holds the lock: the flush of its commit, the round trips to the client before that, and any wait for a core on a busy machine. The other figures are for data in memory. Queries that sort, join or read from disk cost many times as much, and real servers gain less from each added core than the model does.',
    rows: [
      row(WORKLOADS.reads, postgres.reads),
      row(WORKLOADS.writes, postgres.writes),
      row(WORKLOADS.hotRow, postgres.hotRow),
      row(WORKLOADS.slowRow, postgres.hotRowWithPause),
      row(WORKLOADS.redis, redis.commands),
      row(WORKLOADS.nginx, nginx.requests),
      row(WORKLOADS.service, node.requests),
    ],
  },
];
