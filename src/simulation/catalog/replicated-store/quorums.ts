/** Shows a quorum store as a cluster, with the quorums of the latest write and of the read that followed it. */
import type { ClusterView } from '../../../shared/contract/views/cluster.ts';
import type { StoreMessage } from '../../../engine/protocols/replicated-store/messages.ts';
import { QuorumReplica } from '../../../engine/protocols/replicated-store/quorum.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { storeCluster } from './cluster.ts';
import { roundsUntil, type Round } from './rounds.ts';

type Moment = PicturedMoment<StoreMessage>;

export function storeQuorums(moment: Moment): ClusterView {
  const view = storeCluster(moment);
  const rounds = roundsUntil(moment);
  const write = rounds.findLast(({ command }) => command.op === 'write');
  // An earlier write's quorum would be taken for that of a write that is waiting or has failed.
  if (write?.outcome?.kind !== 'completed') return view;
  const read = rounds.findLast(
    ({ command, invoked, outcome }) =>
      outcome?.kind === 'completed' &&
      command.op === 'read' &&
      command.key === write.command.key &&
      invoked >= write.outcome!.at,
  );
  const quorums = [write, ...(read ? [read] : [])].map((round) => ({
    name: `${round === write ? 'write' : 'read'} quorum`,
    columns: view.servers.flatMap(({ node }, column) => (tookPart(node, round, moment) ? column : [])),
  }));
  return { ...view, quorums };
}

/** The replica that coordinates a request counts too, if it has a copy of the key. */
function tookPart(node: number, { client, answered }: Round, { simulator: { nodes } }: Moment): boolean {
  const { life } = nodes[node]!;
  const isStandIn = life instanceof QuorumReplica && !life.isHome;
  return answered.has(node) || (node === client - nodes.length / 2 && !isStandIn);
}
