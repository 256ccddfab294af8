/** A close-up of a failover: a group's vote passes from its old leader to the new one, through the Raft log. */
import type { Cell, Reasoning } from '../../../shared/contract/views/network.ts';
import { ledgerOf, NO_STANDING } from '../../../engine/protocols/atomic-commitment/ledger.ts';
import type { TransactionId } from '../../../engine/protocols/atomic-commitment/transaction.ts';
import { groupName, groupOf } from '../../../engine/protocols/commit-over-groups/layout.ts';
import { recordIn, type GroupMessage, type GroupNote } from '../../../engine/protocols/commit-over-groups/messages.ts';
import type { Entry } from '../../../engine/protocols/raft/messages.ts';
import type { Node } from '../../../engine/sim/node.ts';
import { recordCells, type Subject } from '../atomic-commitment/cluster.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { notesUntil } from '../kit/notes.ts';
import { remark } from '../kit/views/network.ts';
import { layoutOf } from './layout.ts';

type Member = Node<GroupMessage>;

const entriesOf = ({ disk: { log } }: Member): Entry[] =>
  Array.from({ length: log.length - log.start }, (_, offset) => log.at(log.start + offset) as Entry);

/** The vote and the decision in a member's log, whether or not they are committed. */
export function loggedBy(member: Member, transaction: TransactionId | undefined): (Cell | null)[] {
  const standing = transaction === undefined ? undefined : ledgerOf(entriesOf(member).map(recordIn)).get(transaction);
  return recordCells(standing ?? NO_STANDING).map((cell) => (cell?.isOpen ? null : cell));
}

/** Undefined unless a group has changed its leader between its vote and its decision. */
export function failoverOf(
  { transaction, began, coordinator }: Subject,
  moment: PicturedMoment<GroupMessage>,
): Reasoning | undefined {
  const { nameOf, simulator } = moment;
  const layout = layoutOf(moment);
  const notes = notesUntil<GroupNote>(moment);
  const election = notes.findLast(({ event, note }) => event > began && note.note === 'leader');
  if (election?.note.note !== 'leader') return undefined;
  const [group, deciding] = [groupOf(election.node, layout), groupOf(coordinator, layout)];
  const decided = notes.filter(({ note }) => note.note === 'decided' && note.transaction === transaction);
  const wasDecided = decided.some(({ event, node }) => event < election.event && node === election.node);
  const leader = simulator.nodes[election.node]!;
  const vote = entriesOf(leader).find((entry) => {
    const record = recordIn(entry);
    return record?.record === 'prepare' && record.transaction === transaction;
  });
  const voter = notes.findLast(
    ({ node, note }) => note.note === 'leader' && note.term === vote?.term && groupOf(node, layout) === group,
  )?.node;
  if (wasDecided || voter === undefined || voter === leader.id) return undefined;
  const title = `Group ${groupName(group)}’s vote outlives its leader`;
  const copied = remark(`Raft had copied the vote to ${nameOf(leader.id)}, the new leader`, 'good');
  // The table stays, and shows how the decision spreads from the coordinator's group.
  if (group === deciding)
    return {
      title,
      lines: [copied, remark(`${nameOf(leader.id)} coordinates ${transaction} now`, 'active')],
      isLasting: true,
    };
  const old = simulator.nodes[voter]!;
  const isDown = old.status === 'crashed';
  const [prepared = null, late = null] = loggedBy(old, transaction);
  const [inherited = null, learned] = loggedBy(leader, transaction);
  const decider = decided.findLast(({ node }) => groupOf(node, layout) === deciding)?.node;
  const decision = decider === undefined ? null : (loggedBy(simulator.nodes[decider]!, transaction)[1] ?? null);
  const waiting: Cell = { ...remark('unknown', 'warning'), isOpen: true };
  const outcome = remark(
    learned ? `${transaction} is decided, despite the failover` : `${nameOf(leader.id)} waits for the decision`,
    'active',
  );
  return {
    title,
    columns: ['Vote', 'Decision'],
    lines: [
      {
        ...remark(`Leader ${nameOf(voter)} prepared, and then ${isDown ? 'crashed' : 'lost the lead'}`, 'bad'),
        strips: [
          {
            name: nameOf(voter),
            cells: [prepared, late ?? (isDown ? { ...remark('✗ crashed', 'bad'), isOpen: true } : null)],
          },
        ],
      },
      {
        ...copied,
        strips: [
          {
            name: nameOf(leader.id),
            hue: group + 1,
            cells: [inherited, learned ?? waiting],
            links: [{ sign: 'down', ...remark('replicated', 'good') }, null],
          },
        ],
      },
      {
        ...outcome,
        strips: [
          {
            name: 'Coordinator',
            hue: deciding + 1,
            cells: [null, decision ?? { ...remark('none yet'), isOpen: true }],
            links: [null, learned ? { sign: 'up', ...remark(`tells ${nameOf(leader.id)}`, 'active') } : null],
          },
        ],
      },
    ],
    isLasting: true,
  };
}
