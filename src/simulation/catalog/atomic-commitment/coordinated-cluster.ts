/** Shows two- and three-phase commit: the coordinators above their participants, beside what each has logged. */
import type { Cell, NetworkView, Reasoning, TableRow } from '../../../shared/contract/views/network.ts';
import { readable } from '../../../engine/protocols/atomic-commitment/ledger.ts';
import type { TransactionId } from '../../../engine/protocols/atomic-commitment/transaction.ts';
import type { VotingMessage } from '../../../engine/protocols/atomic-commitment/voting.ts';
import type { ThreePhaseMessage } from '../../../engine/protocols/three-phase-commit/messages.ts';
import type { TwoPhaseMessage } from '../../../engine/protocols/two-phase-commit/messages.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { notesUntil } from '../kit/notes.ts';
import { networkView, phases, remark, type NetworkOptions, type NodeLook } from '../kit/views/network.ts';
import { lockedOut, TWO_PASTS } from './blocking.ts';
import {
  decisionCell,
  describeParticipant,
  doubtOf,
  heardBy,
  inquiriesOf,
  latestOf,
  recordCells,
  recordTable,
  standingOf,
  subjectOf,
  tallyOfVotes,
  type CommitNote,
  type Subject,
} from './cluster.ts';

type CommitMessage = TwoPhaseMessage | ThreePhaseMessage;

interface CoordinatedOptions<Message> extends Pick<NetworkOptions<Message>, 'words'> {
  readonly coordinators: number;
  /** Set if there is a phase between the vote and the decision. Participants don't log it. */
  precommitAt?(participant: Node<Message>, subject: Subject): Cell | null;
  /** Whether a coordinator that restarts without a commit record answers abort. */
  readonly presumesAbort?: boolean;
  /** The participant that has taken the coordinator's place, if one has. */
  successorOf?(subject: Subject): number | undefined;
  /** How a transaction goes on after its coordinator's crash, if it does. */
  recoveryOf?(subject: Subject): Reasoning | undefined;
  /** What a participant knows besides its locks. */
  fieldsOf?(participant: Node<Message>, subject: Subject | undefined): NonNullable<NodeLook['fields']>;
  /** The earlier messages that the step rests on. */
  recalledOf?(subject: Subject): NetworkOptions<Message>['recalled'];
  isBlocked(participant: Node<Message>, transaction: TransactionId): boolean;
}

const VOTING = 'Prepare: each locks, and votes';
const PRECOMMIT = 'Precommit: each learns that all voted yes';
const DECISION = 'Commit or abort: each unlocks';

export function coordinatedCluster<Message extends CommitMessage>(
  moment: PicturedMoment<Message>,
  options: CoordinatedOptions<Message>,
): NetworkView {
  const { words, coordinators, precommitAt } = options;
  const hasPrecommit = precommitAt !== undefined;
  const { nodes } = moment.simulator;
  const tiers = [nodes.slice(0, coordinators), nodes.slice(coordinators)] as const;
  const subject = subjectOf(moment, tiers[1].map(doubtOf).find(Boolean) ?? latestNews(moment));
  const rowOf = (node: Node<Message>): TableRow => {
    const own = recordCells(standingOf(node, subject?.transaction));
    const lacksDecision = node.id === subject?.coordinator && !own[1];
    const isAwaited = lacksDecision && tiers[1].some(doubtOf);
    const cells = lacksDecision ? own.with(1, { ...remark(whyNotLogged(subject, moment)), isOpen: true }) : own;
    return {
      name: moment.nameOf(node.id),
      node: node.id,
      ...(isAwaited && node.status === 'crashed' && { verdict: remark('It can’t answer while it’s down', 'bad') }),
      cells: hasPrecommit
        ? cells.toSpliced(1, 0, precommitCell(node, subject) ?? (subject ? precommitAt(node, subject) : null))
        : cells,
    };
  };
  // Without a precommit in their logs, nothing tells the participants how far the coordinator got.
  const isOrphaned =
    !hasPrecommit &&
    subject &&
    nodes[subject.coordinator]!.status === 'crashed' &&
    tiers[1].every(doubtOf) &&
    inquiriesOf(
      moment,
      tiers[1].map(({ id }) => id),
      subject.transaction,
    ) > 0;
  const successor = subject && options.successorOf?.(subject);
  const lockOut = ofLockedOut(moment);
  // An abort is no failure, unless another node has committed.
  const hasCommit = nodes.some((node) => standingOf(node, subject?.transaction).hasCommitted);
  const isAnswered = (id: NodeId): boolean =>
    moment.simulator.messagesInFlight().some(({ to, message }) => to === id && message.type === 'decision');
  const describeMember = (node: Node<Message>): NodeLook => {
    const look = describeParticipant(
      node,
      subject,
      (transaction) => options.isBlocked(node, transaction),
      moment.nameOf,
    );
    return {
      ...look,
      fields: [...(options.fieldsOf?.(node, subject) ?? []), ...(look.fields ?? [])],
      ...(hasCommit &&
        look.caption &&
        standingOf(node, subject?.transaction).hasAborted && { caption: { ...look.caption, tone: 'bad' } }),
      ...(node.id === successor && { detail: '★ took over' }),
    };
  };
  // A successor moves up beside a crashed coordinator, so that its messages take the same way down.
  const isAbove = ({ id }: Node<Message>): boolean =>
    id < coordinators || (id === successor && tiers[1].length > 1 && nodes[subject!.coordinator]!.status === 'crashed');
  return networkView<Message>(moment, {
    words,
    recalled: subject && options.recalledOf?.(subject),
    isObsolete({ from, to, message }) {
      if (message.type === 'vote') return decisionOf(to, message.transaction, moment) === 'abort';
      // While another transaction is the news, the blocked one's inquiries only repeat themselves.
      if (message.type === 'inquiry') return lockOut !== undefined;
      if (message.type !== 'decision') return false;
      if (from === successor && moment.simulator.network.isBlocked(from, to)) return true;
      return to < coordinators && nodes[to]!.status === 'crashed';
    },
    labelOf: (message) => labelOf(message, coordinators > 1),
    hueOf: ({ type }) => (type === 'precommit' || type === 'state' ? 2 : undefined),
    isRefusal: (message) => message.type === 'vote' && !message.yes,
    describeNode: (node) =>
      node.id < coordinators
        ? describeCoordinator(
            node,
            subject?.coordinator === node.id ? subject : latestOf(moment, node.id),
            options.presumesAbort ?? false,
            moment,
          )
        : describeMember(node),
    tiers: [nodes.filter(isAbove), nodes.filter((node) => !isAbove(node))].map((tier) => tier.map(({ id }) => id)),
    waits: tiers[1].flatMap((node) => {
      const doubt = node.status === 'up' && doubtOf(node);
      // The tethers would cross another transaction's messages, and the cards still say who is blocked.
      return doubt && !lockOut && options.isBlocked(node, doubt) && !isAnswered(node.id)
        ? { from: node.id, to: subjectOf(moment, doubt)!.coordinator }
        : [];
    }),
    table: recordTable(
      hasPrecommit ? 'Progress' : 'Log records',
      subject,
      hasPrecommit ? ['Vote', 'Precommit', 'Decision'] : ['Vote', 'Decision'],
      nodes.filter(({ id }) => id >= coordinators || id === (subject?.coordinator ?? id)).map(rowOf),
    ),
    reasoning:
      lockOut ??
      (isOrphaned
        ? TWO_PASTS
        : subject && (options.recoveryOf?.(subject) ?? progressOf(subject, hasPrecommit, moment))),
  });
}

/** A coordinator doesn't log a presumed abort, and forgets a commit once it has been acknowledged. */
function whyNotLogged(subject: Subject, moment: PicturedMoment<unknown>): string {
  if (!heardBy(moment, subject)) return 'no record';
  const decision = decisionOf(subject.coordinator, subject.transaction, moment);
  if (decision === undefined) return 'none';
  return decision === 'commit' ? 'forgotten' : 'no record';
}

/** The transaction that has begun or been decided last, so that the table stays with one that has just been resolved. */
function latestNews(moment: PicturedMoment<unknown>): TransactionId | undefined {
  return notesUntil<CommitNote>(moment).findLast(({ note }) => note.note === 'began' || note.note === 'decided')?.note
    .transaction;
}

/** For as long as the news is of a transaction that another one's locks keep out. */
function ofLockedOut(moment: PicturedMoment<CommitMessage>): Reasoning | undefined {
  const news = notesUntil<CommitNote>(moment).findLast(
    ({ note }) => note.transaction !== undefined || note.note === 'recovered',
  )?.note.transaction;
  const later = news === undefined ? undefined : subjectOf(moment, news);
  const holder = later?.participants
    .map((id) => doubtOf(moment.simulator.nodes[id]!))
    .find((each) => each && each !== news);
  return holder === undefined || moment.simulator.nodes[later!.coordinator]!.status !== 'up'
    ? undefined
    : lockedOut(holder, later!, moment);
}

function progressOf(subject: Subject, hasPrecommit: boolean, moment: PicturedMoment<unknown>): Reasoning {
  const { nodes } = moment.simulator;
  const { transaction, coordinator } = subject;
  const decided = nodes.filter((node) => decisionCell(standingOf(node, transaction)) !== null);
  const isDecided =
    decided.some(({ id }) => id === coordinator) || decisionOf(coordinator, transaction, moment) === 'abort';
  const texts = hasPrecommit ? [VOTING, PRECOMMIT, DECISION] : [VOTING, DECISION];
  const isOver = decided.length > 0 && nodes.every((node) => doubtOf(node) !== transaction);
  const isPrecommitting = hasPrecommit && nodes.some((node) => precommitCell(node, subject));
  // A transaction that aborts while it votes never has a precommit phase.
  const passed = (isDecided || decided.length > 0) && !isPrecommitting ? [VOTING, DECISION] : texts;
  const finished = isOver ? passed.length : isDecided ? passed.length - 1 : Number(isPrecommitting);
  return { title: `The phases of ${transaction}`, lines: phases(passed, finished), isLasting: true };
}

function describeCoordinator(
  node: Node<unknown>,
  subject: Subject | undefined,
  presumesAbort: boolean,
  moment: PicturedMoment<unknown>,
): NodeLook {
  if (!subject) return { caption: remark('no transaction'), fields: [{ label: 'decision', cell: null }] };
  const { transaction, participants } = subject;
  const votes = heardBy(moment, subject)?.flatMap(({ from, message }) => {
    const vote = message as VotingMessage;
    return vote.type === 'vote' && vote.transaction === transaction ? [[from, vote.yes] as const] : [];
  });
  // The log never has a presumed abort, and drops a commit once all have acknowledged it. A crash leaves only the log.
  const decided = votes && decisionOf(node.id, transaction, moment);
  const decision =
    decisionCell(standingOf(node, transaction)) ??
    (decided ? remark(decided, decided === 'commit' ? 'good' : 'bad') : null);
  if (!votes && !decision)
    return {
      detail: transaction,
      caption: presumesAbort && node.status === 'up' ? remark('presumes abort') : null,
      fields: [{ label: 'decision', cell: { ...remark('no record'), isOpen: true } }],
    };
  // The first no decides, and the coordinator counts no further.
  const end = (votes?.findIndex(([, yes]) => !yes) ?? -1) + 1 || undefined;
  const counted = new Map(votes?.slice(0, end));
  const answers = participants.map((id) => (counted.has(id) ? (counted.get(id) ? 'yes' : 'no') : null));
  return {
    detail: transaction,
    caption: null,
    fields: [{ label: 'decision', cell: decision }],
    ...(votes && { tally: { ...tallyOfVotes(counted, participants.length), answers } }),
  };
}

function decisionOf(
  coordinator: NodeId,
  transaction: TransactionId,
  moment: PicturedMoment<unknown>,
): string | undefined {
  return notesUntil<CommitNote>(moment).findLast(
    ({ node, note }) => node === coordinator && note.transaction === transaction && note.note === 'decided',
  )?.note.decision;
}

function precommitCell({ disk }: Node<unknown>, subject: Subject | undefined): Cell | null {
  const has = [...readable(disk.log)].some(
    ({ record, transaction }) => record === 'precommit' && transaction === subject?.transaction,
  );
  return has ? { ...remark('logged'), hue: 2 } : null;
}

/** @param isShared whether several coordinators run transactions, whose votes then have to be told apart */
function labelOf(message: CommitMessage, isShared: boolean): string {
  switch (message.type) {
    case 'prepare':
    case 'precommit':
      return `${message.type} ${message.transaction}`;
    case 'vote':
      return `vote ${message.yes ? 'yes' : 'no'}${isShared ? ` on ${message.transaction}` : ''}`;
    case 'decision':
      return `${message.decision} ${message.transaction}`;
    case 'acknowledgement':
      return 'ack';
    case 'state-request':
      return 'your state?';
    case 'inquiry':
      return 'commit or abort?';
    case 'state':
      return message.state === 'uncertain' ? 'no precommit' : message.state;
  }
}
