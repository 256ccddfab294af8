/** A close-up of a contested election: who has given its one vote of the term to whom. */
import type { Cell, Strip } from '../../../shared/contract/views/network.ts';
import type { RaftMessage, RaftNote } from '../../../engine/protocols/raft/messages.ts';
import { isJoint, majority, membersOf } from '../../../engine/protocols/raft/quorum.ts';
import type { RaftServer } from '../../../engine/protocols/raft/server.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { notesUntil } from '../kit/notes.ts';
import { remark } from '../kit/views/network.ts';
import { entryAt } from './log-table.ts';

const MAX_RIVALS = 2;

interface Ballot {
  readonly columns: string[];
  readonly own: Strip;
  readonly rivals: Strip[];
}

/**
 * Undefined without a rival. So it is while the logs differ, which then decide the election and have to stay in view.
 * @param counted the votes that have reached the candidate
 */
export function ballotOf(
  candidate: RaftServer,
  counted: readonly NodeId[],
  moment: PicturedMoment<RaftMessage>,
): Ballot | undefined {
  const { simulator, nameOf } = moment;
  const { configuration } = candidate.membership;
  const members = membersOf(configuration).map((id) => simulator.nodes[id]!);
  const ends = new Set(members.map((node) => `${node.disk.log.length} ${entryAt(node, node.disk.log.length)?.term}`));
  if (isJoint(configuration) || ends.size > 1) return undefined;
  const term = candidate.state.currentTerm;
  const votes = notesUntil<RaftNote>(moment).flatMap(({ node, note }) => {
    if (note.note === 'election' && note.term === term) return { voter: node, for: node };
    return note.note === 'vote' && note.term === term && note.granted ? { voter: node, for: note.candidate } : [];
  });
  const self = candidate.context.node;
  const rivals = [...new Set(votes.map((vote) => vote.for))].filter((id) => id !== self);
  if (rivals.length === 0) return undefined;
  const stripOf = (id: NodeId): Strip => {
    const voters = votes.filter((vote) => vote.for === id).map(({ voter }) => voter);
    const cells = members.map(({ id: voter, status }): Cell | null => {
      if (!voters.includes(voter)) return status === 'crashed' ? { ...remark('down', 'bad'), isOpen: true } : null;
      const isSent = id === self && !counted.includes(voter);
      return { ...remark(isSent ? 'sent' : 'vote', id === self ? 'good' : 'warning'), isOpen: isSent };
    });
    const count = id === self ? counted.length : voters.length;
    const needs = majority(members.length);
    const verdict = `${count} of ${members.length}, ${count >= needs ? 'a majority' : `needs ${needs}`}`;
    return { name: nameOf(id), cells, verdict: remark(verdict, count >= needs ? 'good' : 'plain') };
  };
  return {
    columns: members.map(({ id }) => nameOf(id)),
    own: stripOf(self),
    rivals: rivals.slice(0, MAX_RIVALS).map(stripOf),
  };
}
