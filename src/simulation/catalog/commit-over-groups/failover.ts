/** A close-up of a failover: a group's vote passes from its old leader to the new one, through the Raft log. */
import type { Cell, Reasoning } from '../../../shared/contract/views/network.ts';
import { ledgerOf, NO_STANDING } from '../../../engine/protocols/atomic-commitment/ledger.ts';
import type { TransactionId } from '../../../engine/protocols/atomic-commitment/transaction.ts';
import { groupName, groupOf } from '../../../engine/protocols/commit-over-groups/layout.ts';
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

/** In the steps in which the new leader takes over and decides: the way of the vote, and that of the decision. */
export function wayOfVote(
  { voter, leader }: Failover,
  { transaction, coordinator, began }: Subject,
  moment: Moment,
): Envelope<GroupMessage>[] | undefined {
  const { leader: elected, decided } = notesOfStep<GroupNote>(moment);
  if (actorAt(moment)?.id !== leader.id || !(elected ?? decided)) return undefined;
  const received = deliveredTo(moment, leader.id, began);
  const copy = received.find(
    ({ from, message }) =>
      from === voter && message.type === 'AppendEntries' && message.entries.some((entry) => isVote(entry, transaction)),
  );
  const vote = deliveredTo(moment, coordinator, began).find(
    ({ from, message }) => from === voter && message.type === 'vote' && message.transaction === transaction,
  );
  const decision = received.findLast(
    ({ message }) => message.type === 'decision' && message.transaction === transaction,
  );
  return [copy, vote, decided && decision].flatMap((envelope) => envelope ?? []);
}

export function inheritance(
  { voter, leader }: Failover,
  { transaction, coordinator }: Subject,
  moment: Moment,
): Reasoning {
  const { nameOf, simulator } = moment;
  const layout = layoutOf(moment);
  const [group, deciding] = [groupOf(leader.id, layout), groupOf(coordinator, layout)];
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
  const decider = decisionsOn(transaction, moment).findLast(({ node }) => groupOf(node, layout) === deciding)?.node;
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
