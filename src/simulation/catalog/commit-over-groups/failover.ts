/** A failover: a group's vote passes from its old leader to the new one, through the Raft log. */
import type { Cell, Reasoning } from '../../../shared/contract/views/network.ts';
import { ledgerOf, NO_STANDING } from '../../../engine/protocols/atomic-commitment/ledger.ts';
import type { TransactionId } from '../../../engine/protocols/atomic-commitment/transaction.ts';
import { groupOf } from '../../../engine/protocols/commit-over-groups/layout.ts';
import { recordIn, type GroupMessage, type GroupNote } from '../../../engine/protocols/commit-over-groups/messages.ts';
import type { Entry } from '../../../engine/protocols/raft/messages.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { Envelope } from '../../../engine/sim/trace.ts';
import { recordCells, type Subject } from '../atomic-commitment/cluster.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { actorAt, deliveredTo, notesOfStep, notesUntil, type Noted } from '../kit/notes.ts';
import { remark } from '../kit/views/network.ts';
import { layoutOf } from './layout.ts';

type Moment = PicturedMoment<GroupMessage>;
type Member = Node<GroupMessage>;

const TITLE = 'The vote outlives its leader';

const entriesOf = ({ disk: { log } }: Member): Entry[] =>
  Array.from({ length: log.length - log.start }, (_, offset) => log.at(log.start + offset) as Entry);

const decisionsOn = (transaction: TransactionId, moment: Moment): Noted<GroupNote>[] =>
  notesUntil<GroupNote>(moment).filter(({ note }) => note.note === 'decided' && note.transaction === transaction);

function isVote(entry: Entry, transaction: TransactionId): boolean {
  const record = recordIn(entry);
  return record?.record === 'prepare' && record.transaction === transaction;
}

/** The vote and the decision in a member's log, whether or not they are committed. */
export function loggedBy(member: Member, transaction: TransactionId | undefined): (Cell | null)[] {
  const standing = transaction === undefined ? undefined : ledgerOf(entriesOf(member).map(recordIn)).get(transaction);
  return recordCells(standing ?? NO_STANDING).map((cell) => (cell?.isOpen ? null : cell));
}

export interface Failover {
  /** The old leader, which logged the vote. */
  readonly voter: NodeId;
  readonly leader: Member;
}

/** Undefined unless a group has changed its leader between its vote and its decision. */
export function failoverOf({ transaction, began }: Subject, moment: Moment): Failover | undefined {
  const { simulator } = moment;
  const layout = layoutOf(moment);
  const notes = notesUntil<GroupNote>(moment);
  const election = notes.findLast(({ event, note }) => event > began && note.note === 'leader');
  if (election?.note.note !== 'leader') return undefined;
  const group = groupOf(election.node, layout);
  const wasDecided = decisionsOn(transaction, moment).some(
    ({ event, node }) => event < election.event && node === election.node,
  );
  const leader = simulator.nodes[election.node]!;
  const vote = entriesOf(leader).find((entry) => isVote(entry, transaction));
  const voter = notes.findLast(
    ({ node, note }) => note.note === 'leader' && note.term === vote?.term && groupOf(node, layout) === group,
  )?.node;
  return wasDecided || voter === undefined || voter === leader.id ? undefined : { voter, leader };
}

export function inheritance(
  { voter, leader }: Failover,
  { transaction, coordinator }: Subject,
  moment: Moment,
): Reasoning {
  const { nameOf, simulator } = moment;
  const layout = layoutOf(moment);
  const [name, decision] = [nameOf(leader.id), loggedBy(leader, transaction)[1]];
  const task =
    groupOf(leader.id, layout) === groupOf(coordinator, layout)
      ? `coordinates ${transaction}`
      : 'waits for the decision';
  return {
    title: TITLE,
    lines: [
      remark(
        `${nameOf(voter)} logged a yes, and then ${simulator.nodes[voter]!.status === 'crashed' ? 'crashed' : 'lost the lead'}`,
        'bad',
      ),
      remark(`Raft had replicated that vote to ${name}`, 'good'),
      remark(`${name} leads now, and ${decision ? `logs the ${decision.text}` : task}`, 'active'),
    ],
    isLasting: true,
  };
}

/** In the step in which the new leader decides: the message that told it the decision. */
export function decisionTo(
  { leader }: Failover,
  { transaction, began }: Subject,
  moment: Moment,
): Envelope<GroupMessage> | undefined {
  if (actorAt(moment)?.id !== leader.id || !notesOfStep<GroupNote>(moment).decided) return undefined;
  return deliveredTo(moment, leader.id, began).findLast(
    ({ message }) => message.type === 'decision' && message.transaction === transaction,
  );
}

/** A sequence diagram of the whole failover. @param decider the node that sent the decision */
export function recapOf(
  { voter, leader }: Failover,
  { transaction }: Subject,
  decider: NodeId,
  { nameOf, simulator }: Moment,
): Reasoning {
  const [vote = null, decision = null] = loggedBy(leader, transaction);
  const end = remark(simulator.nodes[voter]!.status === 'crashed' ? '✗ crashes' : 'deposed', 'bad');
  return {
    title: TITLE,
    lines: [
      {
        ...remark(`Leader ${nameOf(voter)} put its vote into the Raft log`, 'good'),
        strips: [
          { name: nameOf(voter), isTimeline: true, cells: [vote && { ...vote, text: 'logs yes' }, end, null] },
          {
            name: nameOf(leader.id),
            isTimeline: true,
            links: [{ sign: 'down', ...remark('Raft replicates it', 'good') }, null, null],
            cells: [vote && { ...vote, text: 'has yes' }, remark('elected', 'active'), decision],
          },
          {
            name: nameOf(decider),
            isTimeline: true,
            links: [null, null, { sign: 'up', ...remark('2PC', 'active') }],
            cells: [null, null, decision],
          },
        ],
      },
      remark(`${nameOf(leader.id)} finishes ${transaction} in ${nameOf(voter)}’s place`, 'active'),
    ],
  };
}
