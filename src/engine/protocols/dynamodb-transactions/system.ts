/** Applications, a transaction coordinator and the leaders of a table's items, as a system to simulate. */
import type { Latency } from '../../sim/latency.ts';
import type { Context, NodeId, Process } from '../../sim/process.ts';
import type { NodeSpec, System } from '../../sim/system.ts';
import { Application } from './client.ts';
import { TransactionCoordinator, type CoordinatorOptions } from './coordinator.ts';
import { ItemLeader } from './item-leader.ts';
import type { TransactionMessage, TransactionNote } from './messages.ts';

export interface TransactionParameters extends Omit<CoordinatorOptions, 'leaders'> {
  readonly clients: number;
  readonly latency: Latency;
}

export const LEADERS = 3;

type TransactionContext = Context<TransactionMessage, TransactionNote>;

/** Creates the leaders, so that flawed ones can replace the reference. */
export type LeaderFactory = (context: TransactionContext) => Process<TransactionMessage>;

/** Builds the system for DynamoDB's transactions. Applications come first, then the coordinator, then the leaders. */
export function transactionSystem(
  parameters: TransactionParameters,
  leader: LeaderFactory = (context) => new ItemLeader(context),
): System<TransactionMessage> {
  const { clients, latency } = parameters;
  const leaders = Array.from({ length: LEADERS }, (_, place): NodeId => clients + 1 + place);
  return {
    nodes: [
      ...Array.from({ length: clients }, (_, id): NodeSpec<TransactionMessage> => ({
        name: `app${id + 1}`,
        kind: 'client',
        create: (context) => new Application(context, clients),
      })),
      {
        name: 'coordinator',
        kind: 'server',
        create: (context) => new TransactionCoordinator(context, { ...parameters, leaders }),
      },
      ...leaders.map((_, place): NodeSpec<TransactionMessage> => ({
        name: `leader${place + 1}`,
        kind: 'server',
        create: leader,
      })),
    ],
    network: { latency, loss: 0, duplication: 0 },
  };
}
