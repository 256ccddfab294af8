/** Shows the acceptors above the resource managers, beside a table of the votes that each acceptor holds. */
import type { NetworkView, Reasoning, TableRow } from '../../../shared/contract/views/network.ts';
import { majority } from '../../../engine/protocols/paxos/ballots.ts';
import type { PaxosCommitMessage, PaxosCommitNote, Proposal } from '../../../engine/protocols/paxos-commit/messages.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import { groupBy } from '../../../shared/util/group-by.ts';
import {
  describeParticipant,
  doubtOf,
  inquiriesOf,
  heardBy,
  subjectOf,
  tallyOfVotes,
  type Subject,
} from '../atomic-commitment/cluster.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { counted } from '../kit/format.ts';
import { notesUntil, type Noted } from '../kit/notes.ts';
import { networkView, phases, remark, tallyOf, type NodeLook } from '../kit/views/network.ts';
import { paxosCommitParameters } from './parameters.ts';
import { readBy, voteAt, voteCell } from './votes.ts';
import { PAXOS_COMMIT_WORDS } from './words.ts';

type Moment = PicturedMoment<PaxosCommitMessage>;

/** A card with more votes only counts them. */
const MAX_FIELDS = 2;

export function paxosCommitCluster(moment: Moment): NetworkView {
  const { simulator, nameOf } = moment;
  const { servers: count } = paxosCommitParameters(moment.values);
  const [servers, managers] = [simulator.nodes.slice(0, count), simulator.nodes.slice(count)];
  const subject = subjectOf(moment, managers.map(doubtOf).find(Boolean));
  const notes = notesUntil<PaxosCommitNote>(moment).filter(
    ({ note }) => 'transaction' in note && note.transaction === subject?.transaction,
  );
  const notesOf = (server: NodeId): PaxosCommitNote[] =>
    notes.flatMap(({ node, note }) => (node === server ? note : []));
  const leader = notes.findLast(({ note }) => note.note === 'began' || note.note === 'ballot')?.node;
  const isNew = leader !== undefined && leader !== subject?.coordinator;
  const read = isNew ? [leader, ...readBy(leader, count, notes, moment)] : [];
  const votesHeldBy = (server: NodeId): NonNullable<NodeLook['fields']> => {
    const votes = managers.map(({ id }) => ({ label: nameOf(id), cell: voteCell(voteAt(server, id, notes)) }));
    if (votes.length <= MAX_FIELDS) return votes;
    const held = votes.filter(({ cell }) => cell).length;
    return [{ label: 'votes', cell: held > 0 ? { ...remark(`${held} stored`), hue: 1 } : null }];
  };
  const describeServer = ({ id }: Node<PaxosCommitMessage>): NodeLook => {
    const decision = notesOf(id).findLast((note) => note.note === 'chosen')?.decision;
    const fields = votesHeldBy(id);
    if (!subject || id !== leader)
      return { ...(id === subject?.coordinator && { detail: 'old leader' }), caption: remark('acceptor'), fields };
    const look = { rank: 'leader', hue: 1, fields } as const;
    if (isNew)
      return read.length >= majority(count)
        ? { ...look, caption: remark(decision ? `★ new leader: ${decision}` : '★ new leader') }
        : { ...look, caption: null, tally: tallyOf(read.length, count, majority(count), `${read.length} read`) };
    const votes = decision ? undefined : chosenVotes(moment, subject, majority(count));
    return {
      ...look,
      detail: subject.transaction,
      caption: remark(decision ? `★ leader: ${decision}` : '★ leader'),
      ...(votes && { tally: tallyOfVotes(votes, subject.participants.length) }),
    };
  };
  const rowOf = ({ id }: Node<PaxosCommitMessage>): TableRow => {
    const votes = servers.map((server) => voteAt(server.id, id, notes));
    const yes = votes.filter((vote) => vote === 'prepared').length;
    return {
      name: nameOf(id),
      node: id,
      cells: votes.map(voteCell),
      ...(yes >= majority(count) && { verdict: remark(`✓ ${nameOf(id)}: yes on ${yes} of ${count}`, 'good') }),
    };
  };
  const canDecide = (manager: NodeId): boolean =>
    servers.filter(({ id, status }) => status === 'up' && !simulator.network.isBlocked(id, manager)).length >=
    majority(count);
  const holders = servers.flatMap(({ id }) =>
    subject?.participants.every((manager) => voteAt(id, manager, notes) === 'prepared') ? id : [],
  );
  return networkView(moment, {
    words: PAXOS_COMMIT_WORDS,
    labelOf,
    hueOf: ({ type }) => (type === 'phase-2a' ? 1 : undefined),
    isObsolete: ({ to, message }) =>
      to < count && (message.type === 'decision' || (isNew && servers[to]!.status === 'crashed')),
    describeNode: (node) =>
      node.id < count
        ? describeServer(node)
        : describeParticipant(
            node,
            subject,
            (transaction) => !canDecide(node.id) && inquiriesOf(moment, [node.id], transaction) > 1,
            nameOf,
          ),
    tiers: [servers, managers].map((tier) => tier.map(({ id }) => id)),
    voters: { nodes: servers.map(({ id }) => id), noun: 'acceptors' },
    quorums: [holders.length >= majority(count) ? { nodes: holders, text: '✓ A majority stores every vote' } : null],
    table: {
      title: 'A Paxos instance for each vote',
      columns: servers.map(({ id }) => nameOf(id)),
      isLog: false,
      rows: managers.map(rowOf),
    },
    reasoning:
      subject && reasoningOf(subject, isNew ? leader : undefined, holders.length >= majority(count), notes, moment),
  });
}

/** @param isStored whether a majority holds a yes from every participant */
function reasoningOf(
  { transaction, coordinator }: Subject,
  successor: NodeId | undefined,
  isStored: boolean,
  notes: readonly Noted<PaxosCommitNote>[],
  { nameOf }: Moment,
): Reasoning {
  const [decision] = notes.flatMap(({ note }) => (note.note === 'chosen' ? note.decision : []));
  const outcome =
    decision && (decision === 'commit' ? 'All voted yes, so it commits' : 'A yes is missing, so it aborts');
  const texts = [
    'Votes go to the acceptors',
    `${successor === undefined ? 'The leader hears' : 'The new leader reads'} them from a majority`,
    ...(outcome ? [outcome] : []),
  ];
  return {
    title:
      successor === undefined
        ? `The votes on ${transaction} are replicated`
        : `${nameOf(successor)} takes over from ${nameOf(coordinator)}`,
    lines: phases(texts, decision ? 2 : Number(isStored || successor !== undefined)),
    isLasting: true,
  };
}

/** A vote counts once the leader has heard that a majority accepted it in one ballot. */
function chosenVotes(moment: Moment, subject: Subject, quorum: number): Map<NodeId, boolean> | undefined {
  const heard = heardBy(moment, subject)?.flatMap(({ from, message }) =>
    message.type === 'phase-2b' && message.transaction === subject.transaction
      ? message.proposals.map((proposal) => ({ ...proposal, from, ballot: message.ballot }))
      : [],
  );
  if (!heard) return undefined;
  const chosen = [...groupBy(heard, ({ instance, ballot }) => `${instance} ${ballot}`).values()].flatMap(
    (same): Proposal | [] => (new Set(same.map(({ from }) => from)).size >= quorum ? same[0]! : []),
  );
  return new Map(chosen.map(({ instance, value }) => [instance, value === 'prepared']));
}

function labelOf(message: PaxosCommitMessage): string {
  switch (message.type) {
    case 'prepare':
      return `prepare ${message.transaction}`;
    case 'phase-1a':
      return `ballot #${message.ballot}`;
    case 'phase-1b':
      return message.accepted.length > 0 ? `reports ${counted(message.accepted.length, 'vote')}` : 'promise';
    case 'phase-2a':
      return message.ballot === 0 ? `vote ${voteCell(message.proposals[0]!.value)!.text}` : `accept #${message.ballot}`;
    case 'phase-2b':
      return 'accepted';
    case 'decision':
      return `${message.decision} ${message.transaction}`;
    case 'inquiry':
      return 'decision?';
  }
}
