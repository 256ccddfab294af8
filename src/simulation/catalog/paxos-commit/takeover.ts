/** A close-up of the votes' way to a new leader: from the resource managers, through the acceptors. */
import type { Cell, Link, Reasoning, Strip } from '../../../shared/contract/views/network.ts';
import { majority } from '../../../engine/protocols/paxos/ballots.ts';
import type { Value } from '../../../engine/protocols/paxos-commit/ballots.ts';
import type { PaxosCommitMessage, PaxosCommitNote } from '../../../engine/protocols/paxos-commit/messages.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { Envelope } from '../../../engine/sim/trace.ts';
import { MAX_EVENTS_OF_VOTING, type Subject } from '../atomic-commitment/cluster.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { deliveredTo, notesOfStep, type Noted } from '../kit/notes.ts';
import { remark } from '../kit/views/network.ts';

type Moment = PicturedMoment<PaxosCommitMessage>;
type Notes = readonly Noted<PaxosCommitNote>[];

/** A close-up has no room for more. */
export const MAX_ACCEPTORS = 5;

/** More arrows would hide each other. */
const MAX_RECALLED_VOTES = 6;

export function voteCell(value: Value | undefined): Cell | null {
  return value ? remark(value, value === 'prepared' ? 'good' : 'bad') : null;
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

/** In a step that decides: the votes that the new leader got as an acceptor. Those to the others would cross them. */
export function votesTo(
  leader: NodeId,
  { transaction, began }: Subject,
  moment: Moment,
): Envelope<PaxosCommitMessage>[] {
  const { chosen, decided } = notesOfStep<PaxosCommitNote>(moment);
  if ((chosen ?? decided)?.transaction !== transaction) return [];
  const votes = deliveredTo(moment, leader, began, MAX_EVENTS_OF_VOTING).filter(
    ({ message }) => message.type === 'phase-2a' && message.transaction === transaction && message.ballot === 0,
  );
  return votes.length <= MAX_RECALLED_VOTES ? votes : [];
}

export function takeoverOf(
  { coordinator, participants }: Subject,
  leader: NodeId,
  servers: readonly Node<PaxosCommitMessage>[],
  notes: Notes,
  { nameOf }: Moment,
): Reasoning {
  const own = notes.flatMap(({ node, note }) => (node === leader ? note : []));
  const ballot = own.findLast((note) => note.note === 'ballot')?.ballot;
  const decision = own.findLast((note) => note.note === 'chosen')?.decision;
  const proposals = own.flatMap((note) => (note.note === 'accepted' && note.ballot === ballot ? note.proposals : []));
  const votes = participants.map(
    (manager) => notes.flatMap(({ node, note }) => (node === manager && note.note === 'proposed' ? note.value : []))[0],
  );
  const stripOf = ({ id, status }: Node<PaxosCommitMessage>, place: number): Strip => ({
    name: nameOf(id),
    cells: participants.map((manager) =>
      status === 'crashed' ? { ...remark('crashed', 'bad'), isOpen: true } : voteCell(voteAt(id, manager, notes)),
    ),
    ...(place === 0 && {
      links: votes.map((vote) => (vote ? { sign: 'down', ...remark(`to all ${servers.length}`, 'active') } : null)),
    }),
  });
  const found = participants.map((manager) => proposals.find(({ instance }) => instance === manager)?.value);
  const linkOf = (manager: NodeId, column: number): Link => {
    if (!found[column]) return { sign: 'unknown', ...remark('') };
    if (found[column] !== votes[column]) return { sign: 'lost', ...remark('no vote', 'bad') };
    const holders = servers.filter(
      ({ id, status }) => status !== 'crashed' && voteAt(id, manager, notes) === found[column],
    );
    return { sign: 'down', ...remark(`${holders.length} of ${servers.length}`, 'active') };
  };
  return {
    title: `${nameOf(leader)} takes over from ${nameOf(coordinator)}`,
    columns: participants.map((manager) => nameOf(manager)),
    lines: [
      { ...remark('Each participant votes'), strips: [{ name: 'Vote', cells: votes.map(voteCell) }] },
      { ...remark('The acceptors store the votes'), strips: servers.map(stripOf) },
      {
        ...remark(`${nameOf(leader)} reads them from a majority`, 'active'),
        strips: [
          {
            name: 'New leader',
            hue: 1,
            cells: found.map((value) => voteCell(value) ?? { ...remark('?'), isOpen: true }),
            links: participants.map(linkOf),
            ...(decision && {
              verdict:
                decision === 'commit'
                  ? remark('→ All prepared, so commit', 'good')
                  : remark('→ Not all prepared, so abort', 'bad'),
            }),
          },
        ],
      },
    ],
    isLasting: true,
  };
}
