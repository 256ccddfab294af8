/** Shows each Raft group in a frame, with two-phase commit between the leaders, beside the records that they replicate. */
import type { Flight, NetworkView, TableRow } from '../../../shared/contract/views/network.ts';
import { isInDoubt, NO_STANDING, type Standing } from '../../../engine/protocols/atomic-commitment/ledger.ts';
import { groupName, groupOf, groupsOf, membersOf } from '../../../engine/protocols/commit-over-groups/layout.ts';
import { GroupMember } from '../../../engine/protocols/commit-over-groups/member.ts';
import { recordIn, type GroupMessage, type GroupNote } from '../../../engine/protocols/commit-over-groups/messages.ts';
import type { Node } from '../../../engine/sim/node.ts';
import {
  heardBy,
  outcomeOf,
  recordTable,
  subjectOf,
  tallyOfVotes,
  type Subject,
} from '../atomic-commitment/cluster.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { notesUntil } from '../kit/notes.ts';
import { networkView, remark, timerOf, type NodeLook } from '../kit/views/network.ts';
import { isResent } from '../raft/log-table.ts';
import { decisionTo, failoverOf, inheritance, loggedBy, recapOf } from './failover.ts';
import { layoutOf } from './layout.ts';
import { GROUP_WORDS } from './words.ts';

type Moment = PicturedMoment<GroupMessage>;
type Member = Node<GroupMessage>;

const isLeader = ({ life }: Member): boolean => life instanceof GroupMember && life.raft.state.role === 'leader';

const isAck = ({ type }: GroupMessage): boolean => type === 'AppendEntriesReply' || type === 'acknowledgement';

const after = (state: string | undefined): string => (state ? `: ${state}` : '');

export function groupsCluster(moment: Moment): NetworkView {
  const { simulator, nameOf } = moment;
  const { nodes } = simulator;
  const layout = layoutOf(moment);
  const subject = subjectOf(moment);
  const notes = notesUntil<GroupNote>(moment).filter(
    ({ note }) => 'transaction' in note && note.transaction === subject?.transaction,
  );
  /** What the group has committed, which is what some member has applied. */
  const standingOf = (group: number): Standing => {
    const own = notes.flatMap(({ node, note }) => (groupOf(node, layout) === group ? note : []));
    const decision = own.find((note) => note.note === 'decided')?.decision;
    const hasPrepared = own.some(({ note }) => note === 'prepared');
    return { ...NO_STANDING, hasPrepared, hasCommitted: decision === 'commit', hasAborted: decision === 'abort' };
  };
  const noteOn = (group: number): string => {
    const standing = standingOf(group);
    if (subject && groupOf(subject.coordinator, layout) === group)
      return `2PC coordinator${after(outcomeOf(standing)?.text)}`;
    if (!subject?.participants.includes(group)) return '';
    return `2PC participant${after(isInDoubt(standing) ? 'in doubt' : outcomeOf(standing)?.text)}`;
  };
  const rowOf = (member: Member): TableRow => ({
    name: nameOf(member.id),
    node: member.id,
    hue: groupOf(member.id, layout) + 1,
    cells: loggedBy(member, subject?.transaction).map(
      (cell) => cell ?? (member.status === 'crashed' ? { ...remark('✗ crashed', 'bad'), isOpen: true } : null),
    ),
  });
  const failover = subject && failoverOf(subject, moment);
  const told = failover && decisionTo(failover, subject, moment);
  const view = networkView(moment, {
    words: GROUP_WORDS,
    describeNode: (node) => describeMember(node, groupOf(node.id, layout), subject, moment),
    recalled: told && [told],
    // Acks would only distract from the decision.
    labelOf: (message) => (told && isAck(message) ? undefined : labelOf(message)),
    isMinor: ({ type }) => type === 'AppendEntriesReply',
    isObsolete: ({ to, message }) => isRedundant(message, nodes[to]!),
    groups: groupsOf(layout).map((group) => ({
      name: `Raft group ${groupName(group)}`,
      note: noteOn(group),
      nodes: [...membersOf(group, layout)],
    })),
    table: recordTable('Raft log entries', subject, ['Vote', 'Decision'], nodes.map(rowOf)),
    legend: [{ sign: 'timer', text: 'election timer' }],
    reasoning:
      failover && (told ? recapOf(failover, subject, told.from, moment) : inheritance(failover, subject, moment)),
  });
  // The arrow to a group's leader stands for the copies that its followers ignore.
  const isSpareCopy = ({ from, to, weight }: Flight): boolean =>
    weight === 'routine' &&
    groupOf(from, layout) !== groupOf(to, layout) &&
    membersOf(groupOf(to, layout), layout).some((id) => id !== to && isLeader(nodes[id]!));
  return { ...view, flights: view.flights.filter((flight) => !isSpareCopy(flight)) };
}

/**
 * A message to a group goes to all of its members, and only the leader acts on it. A leader resends entries until they
 * are acknowledged, even to a member that has them, or is down.
 */
function isRedundant(message: GroupMessage, receiver: Member): boolean {
  if (!('term' in message)) return !isLeader(receiver);
  if (message.type !== 'AppendEntries' || message.entries.length === 0) return false;
  return receiver.status === 'crashed' || isResent(message, receiver);
}

function describeMember(node: Member, group: number, subject: Subject | undefined, moment: Moment): NodeLook {
  if (!(node.life instanceof GroupMember)) return { caption: null };
  const { state, options } = node.life.raft;
  const look = { hue: group + 1, caption: remark(state.role === 'leader' ? '★ leader' : state.role) };
  if (state.role !== 'leader')
    return {
      ...look,
      ...timerOf(node, 'election', options.electionTimeoutMax),
      ...(state.role === 'candidate' && { rank: 'contender' }),
    };
  const isNew = notesUntil<GroupNote>(moment).some(
    (each) => each.node === node.id && each.note.note === 'leader' && each.event > (subject?.began ?? Infinity),
  );
  if (isNew) return { ...look, caption: remark('★ new leader'), rank: 'leader' };
  const heard = subject?.coordinator === node.id ? heardBy(moment, subject) : undefined;
  if (!subject || !heard || loggedBy(node, subject.transaction)[1]) return { ...look, rank: 'leader' };
  const votes = heard.flatMap(({ message }) =>
    message.type === 'vote' && message.transaction === subject.transaction
      ? [[message.group, message.yes] as const]
      : [],
  );
  const others = subject.participants.filter((participant) => participant !== group);
  return { ...look, rank: 'leader', tally: tallyOfVotes(new Map(votes), others.length) };
}

function labelOf(message: GroupMessage): string | undefined {
  switch (message.type) {
    case 'AppendEntries': {
      const record = message.entries.map(recordIn).findLast(Boolean)?.record;
      return record ? `copy ${record === 'prepare' ? 'vote' : record}` : undefined;
    }
    case 'AppendEntriesReply':
      return 'ack';
    case 'RequestVote':
      return message.type;
    case 'RequestVoteReply':
      return message.voteGranted ? 'vote ✓' : 'no vote';
    default:
      return labelBetweenGroups(message);
  }
}

function labelBetweenGroups(message: Exclude<GroupMessage, { readonly term: number }>): string {
  if (message.type === 'vote') return message.yes ? 'vote yes' : 'vote no';
  if (message.type === 'acknowledgement') return `${message.transaction} committed`;
  return `${message.type === 'decision' ? message.decision : message.type} ${message.transaction}`;
}
