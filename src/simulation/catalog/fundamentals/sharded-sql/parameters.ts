/** The parameters of a sharded SQL database. */
import { SQL_FLAWS } from './model/flaws.ts';
import { layoutOf } from './model/layout.ts';
import type { SqlParameters } from './model/system.ts';
import { choice, count, flawParameter, readerOf, SEED_PARAMETER } from '../../kit/common-parameters.ts';
import type { Values } from '../../kit/definition.ts';
import { FAULT_PARAMETERS } from '../../kit/fault-level.ts';
import { NETWORK_PARAMETERS, networkOf } from '../../kit/network-parameters.ts';

export const SQL_PARAMETERS = [
  count('shards', 'Shards', 'Each has its own server, and one more server is a spare. Customer 1 is in A, 2 in B.', {
    initial: 3,
    range: [2, 6],
  }),
  choice('index', 'Secondary index (order number)', 'How a query finds an order without knowing its customer.', [
    ['local', 'Each shard indexes its own rows, so the router has to query all of them (scatter-gather).'],
    ['global', 'A lookup table has the customer of each order. Every insert has to write there, too.'],
  ]),
  count('rate', 'Queries per second', 'Random queries of each client. With 0, clients only do what you tell them.', {
    initial: 3,
    range: [0, 20],
  }),
  ...NETWORK_PARAMETERS,
  flawParameter({
    description: 'Leaves out one rule of a move. The damage shows when a write arrives at the wrong moment.',
    none: 'A shard is served by at most one server at a time.',
    flaws: SQL_FLAWS,
    tell: ({ rule, source }) => `${rule} (${source})`,
  }),
  ...FAULT_PARAMETERS,
  SEED_PARAMETER,
] as const;

export function sqlParameters(values: Values): SqlParameters {
  const value = readerOf(SQL_PARAMETERS, values);
  return {
    layout: layoutOf(value('shards'), value('index') === 'global'),
    rate: value('rate'),
    network: networkOf(values),
  };
}
