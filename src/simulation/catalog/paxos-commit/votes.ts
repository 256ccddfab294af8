/** The votes that the acceptors hold, and the acceptors from which a new leader has read them. */
import type { Cell } from '../../../shared/contract/views/network.ts';
import { majority } from '../../../engine/protocols/paxos/ballots.ts';
import type { Value } from '../../../engine/protocols/paxos-commit/ballots.ts';
import type { PaxosCommitMessage, PaxosCommitNote } from '../../../engine/protocols/paxos-commit/messages.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import { MAX_EVENTS_OF_VOTING } from '../atomic-commitment/cluster.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { deliveredTo, type Noted } from '../kit/notes.ts';
import { remark } from '../kit/views/network.ts';

type Moment = PicturedMoment<PaxosCommitMessage>;
type Notes = readonly Noted<PaxosCommitNote>[];

export function voteCell(value: Value | undefined): Cell | null {
  if (!value) return null;
  return value === 'prepared' ? remark('yes', 'good') : remark('no', 'bad');
}

/**
 * The vote of a resource manager that an acceptor has accepted last.
 * @param notes those of one transaction
 */
export function voteAt(acceptor: NodeId, manager: NodeId, notes: Notes): Value | undefined {
  return notes
    .flatMap(({ node, note }) => (node === acceptor && note.note === 'accepted' ? note.proposals : []))
    .findLast(({ instance }) => instance === manager)?.value;
}

/** The other acceptors that a new leader has read in its latest ballot. Its own acceptor completes the majority. */
export function readBy(leader: NodeId, servers: number, notes: Notes, moment: Moment): NodeId[] {
  const began = notes.findLast(({ node, note }) => node === leader && note.note === 'ballot');
  if (began?.note.note !== 'ballot') return [];
  const { transaction, ballot } = began.note;
  const senders = deliveredTo(moment, leader, began.event, MAX_EVENTS_OF_VOTING).flatMap(({ from, message }) =>
    message.type === 'phase-1b' && message.transaction === transaction && message.ballot === ballot ? from : [],
  );
  return [...new Set(senders)].slice(0, majority(servers) - 1);
}
