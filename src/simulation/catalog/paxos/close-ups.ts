/** Close-ups of the two rules that make Paxos safe. Each has a column for every acceptor, and time runs downward. */
import type { Cell, Link, Reasoning } from '../../../shared/contract/views/network.ts';
import { listed } from '../../../shared/util/text.ts';
import { majority, type Proposal } from '../../../engine/protocols/paxos/ballots.ts';
import type { PaxosMessage, PaxosNote } from '../../../engine/protocols/paxos/messages.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { notesUntil } from '../kit/notes.ts';
import { remark } from '../kit/views/network.ts';

type Moment = PicturedMoment<PaxosMessage>;

/** What an acceptor had accepted when it made its promise. */
export interface Report {
  readonly acceptor: NodeId;
  readonly accepted: Proposal | null;
}

const DOWN: Link = { sign: 'down', ...remark('') };

export const named = ({ ballot, value }: Proposal): string => `#${ballot} ${value}`;

/** A request is refused because a higher ballot has reached the acceptor first. */
export function overtaking(low: number, high: number, acceptors: readonly NodeId[], moment: Moment): Reasoning {
  const [slow, fast] = [ballotOf(low, moment), ballotOf(high, moment)];
  const isBound = (acceptor: NodeId): boolean => fast.has('promised', acceptor) || fast.has('accepted', acceptor);
  const promises = acceptors.map((acceptor): Cell | null =>
    slow.has('promised', acceptor)
      ? { ...remark(`promise #${low}`), hue: low, isOpen: true, ...(isBound(acceptor) && { isVoid: true }) }
      : null,
  );
  const isPhase2 = slow.value !== undefined;
  const request = isPhase2 ? `accept #${low}` : `prepare #${low}`;
  const answerOf = (acceptor: NodeId): [Link | null, Cell | null] => {
    if (slow.has('accepted', acceptor)) return [null, { ...remark(request), hue: low, footnote: 'in time' }];
    if (slow.has('refused', acceptor))
      return [
        { sign: 'lost', ...remark(isBound(acceptor) ? `${low} < ${high}` : '', 'bad') },
        { ...remark(request, 'bad'), footnote: 'refused' },
      ];
    const isComing = moment.simulator
      .messagesInFlight()
      .some(({ to, message }) => to === acceptor && 'ballot' in message && message.ballot === low);
    return [null, isComing ? { ...remark(request), isOpen: true, footnote: 'on its way' } : null];
  };
  const answers = acceptors.map(answerOf);
  const first: Reasoning['lines'][number] = {
    ...remark(`First, acceptors promise ${slow.proposer}’s ballot`),
    strips: [{ name: slow.proposer, hue: low, cells: promises }],
  };
  return {
    title: `Ballot #${high} overtakes ballot #${low}`,
    columns: acceptors.map((acceptor) => moment.nameOf(acceptor)),
    lines: [
      ...(isPhase2 ? [first] : []),
      {
        ...remark(`${isPhase2 ? 'Then they' : 'First, acceptors'} promise ${fast.proposer}’s higher ballot`, 'warning'),
        strips: [
          {
            name: fast.proposer,
            hue: high,
            cells: acceptors.map((each) => (isBound(each) ? { ...remark(`promise #${high}`), hue: high } : null)),
            ...(isPhase2 && {
              links: acceptors.map((each, column) => (isBound(each) && promises[column] ? DOWN : null)),
            }),
          },
        ],
      },
      {
        ...remark(`So ${slow.proposer}’s ${slow.value ?? 'request'} comes too late`, 'bad'),
        strips: [
          {
            name: slow.proposer,
            hue: low,
            cells: answers.map(([, cell]) => cell),
            links: answers.map(([link]) => link),
          },
        ],
      },
    ],
  };
}

/**
 * A value passes from an earlier ballot to a later one, through the acceptors that took part in both.
 * @param source the highest proposal that the later ballot's promises have reported so far
 */
export function adoption(
  ballot: number,
  source: Proposal,
  reports: readonly Report[],
  acceptors: readonly NodeId[],
  moment: Moment,
): Reasoning {
  const { nameOf } = moment;
  const { value } = source;
  const [earlier, later] = [ballotOf(source.ballot, moment), ballotOf(ballot, moment)];
  const { proposer, wish } = later;
  const holders = acceptors.filter((acceptor) => earlier.has('accepted', acceptor));
  const shared = reports.flatMap(({ acceptor, accepted }) => (accepted?.ballot === source.ballot ? acceptor : []));
  const isChosen = holders.length >= majority(acceptors.length);
  const isSeen = shared.length >= majority(acceptors.length) || reports.length === acceptors.length;
  const names =
    shared.length > 2
      ? `${shared.length} acceptors`
      : listed(
          shared.map((acceptor) => nameOf(acceptor)),
          'and',
        );
  const seenAt = (acceptor: NodeId): Cell => {
    const report = reports.find((each) => each.acceptor === acceptor);
    if (!report) return { ...remark('?'), isOpen: true, footnote: 'no answer' };
    if (!report.accepted) return { ...remark('nothing'), isOpen: true };
    return {
      ...remark(named(report.accepted)),
      hue: report.accepted.ballot,
      ...(shared.includes(acceptor) && { isCurrent: true }),
    };
  };
  const atShared = <Each>(each: Each, columns = shared): (Each | null)[] =>
    acceptors.map((acceptor) => (columns.includes(acceptor) ? each : null));
  const sentTo = (acceptor: NodeId): Cell => ({
    ...remark(named({ ballot, value })),
    hue: ballot,
    isOpen: !later.has('accepted', acceptor),
  });
  const isDropped = wish !== undefined && wish !== value;
  const outcome: Reasoning['lines'] =
    later.value === undefined
      ? [remark(`${proposer} waits for a majority of promises`, 'active')]
      : [
          {
            ...remark(
              `As ${value} may be chosen, ${proposer} ${isDropped ? `drops ${wish}` : 'proposes it'}`,
              'active',
            ),
            strips: [{ name: `${proposer} sends`, cells: acceptors.map(sentTo) }],
          },
          ...(isDropped ? [remark(`Otherwise, ${value} and ${wish} could both be chosen`)] : []),
        ];
  return {
    title: later.value === undefined ? `${proposer} hears of ${value}` : `Why ${proposer} adopts ${value}`,
    columns: acceptors.map((acceptor) => nameOf(acceptor)),
    lines: [
      {
        ...remark(
          `${isSeen ? 'A' : `Unknown to ${proposer}, a`} ${isChosen ? 'majority' : 'minority'} accepted ${value}`,
          isChosen ? 'good' : 'plain',
        ),
        strips: [{ name: 'Accepted', cells: atShared({ ...remark(named(source)), hue: source.ballot }, holders) }],
      },
      {
        ...remark(
          isChosen ? 'Any other majority overlaps that one' : `${proposer} hears of it from ${names}`,
          'warning',
        ),
        strips: [
          {
            name: `${proposer} sees`,
            cells: acceptors.map(seenAt),
            links: atShared({ ...DOWN, ...remark(isChosen ? 'in both' : 'reports', 'active') }),
          },
        ],
      },
      ...outcome,
    ],
  };
}

interface Ballot {
  readonly proposer: string;
  /** The proposer's own value. */
  readonly wish: string | undefined;
  /** Undefined before phase 2. */
  readonly value: string | undefined;
  has(answer: 'promised' | 'accepted' | 'refused', acceptor: NodeId): boolean;
}

function ballotOf(ballot: number, moment: Moment): Ballot {
  const notes = notesUntil<PaxosNote>(moment);
  const own = notes.filter(({ note }) => 'ballot' in note && note.ballot === ballot);
  const proposer = own[0]!.node;
  return {
    proposer: moment.nameOf(proposer),
    wish: notes.flatMap(({ node, note }) => (node === proposer && note.note === 'wishes' ? note.value : [])).at(-1),
    value: own.flatMap(({ note }) => (note.note === 'proposes' ? note.value : [])).at(-1),
    has: (answer, acceptor) => own.some(({ node, note }) => node === acceptor && note.note === answer),
  };
}
