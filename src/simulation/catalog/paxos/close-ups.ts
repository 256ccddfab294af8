/** Close-ups of the two rules that make Paxos safe: a higher ballot wins, and it adopts what may be chosen. */
import type { Remark } from '../../../shared/contract/views/cluster.ts';
import type { Cell, Link, Reasoning, Strip } from '../../../shared/contract/views/network.ts';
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

/** An acceptor has refused a ballot, because it had promised a higher one. */
export interface Refusal {
  readonly acceptor: NodeId;
  readonly ballot: number;
  readonly promised: number;
}

/** A sequence diagram of two ballots that race to one acceptor. */
export function overtaking({ acceptor, ballot: low, promised: high }: Refusal, moment: Moment): Reasoning {
  const [slow, fast] = [ballotOf(low, moment), ballotOf(high, moment)];
  const name = moment.nameOf(acceptor);
  const event = (text: string, ballot: number): Cell => ({ ...remark(text), hue: ballot });
  const request: Link = { ...DOWN, ...remark(`#${low}`) };
  const hadPromised = slow.has('promised', acceptor);
  const first = <Each>(each: Each): Each[] => (hadPromised ? [each] : []);
  // An acceptor that missed the higher ballot's first phase is bound by its second.
  const [rival, answer] = fast.has('promised', acceptor) ? ['prepare', 'promise'] : ['accept', 'accepted'];
  return {
    title: `Ballot #${high} overtakes ballot #${low}`,
    lines: [
      {
        ...remark(
          hadPromised
            ? `${fast.proposer} cuts in between ${slow.proposer}’s two phases`
            : `${fast.proposer} gets there first`,
          'warning',
        ),
        strips: [
          {
            name: slow.proposer,
            hue: low,
            isTimeline: true,
            cells: [...first(event('prepare', low)), null, event(slow.value === undefined ? 'prepare' : 'accept', low)],
          },
          {
            name,
            isTimeline: true,
            links: [...first(request), null, { ...request, tone: 'bad' }],
            cells: [...first(event('promise', low)), event(answer, high), remark('✗ refuse', 'bad')],
          },
          {
            name: fast.proposer,
            hue: high,
            isTimeline: true,
            links: [...first(null), { sign: 'up', ...remark(`#${high} is higher`, 'active') }, null],
            cells: [...first(null), event(rival, high), null],
          },
        ],
      },
      remark(`${low} < ${high}, so ${name} refuses ${slow.proposer}’s ${slow.value ?? 'request'}`, 'bad'),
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
  const held: Cell = { ...remark(named(source)), hue: source.ballot };
  const reportOf = (acceptor: NodeId): Report | undefined => reports.find((each) => each.acceptor === acceptor);
  const reportedBy = (acceptor: NodeId): Cell => {
    const accepted = reportOf(acceptor)?.accepted;
    if (accepted === undefined) return { ...remark('?'), isOpen: true };
    return accepted ? { ...remark(named(accepted)), hue: accepted.ballot } : remark('nothing');
  };
  const seenAt = (acceptor: NodeId): Cell => ({
    ...reportedBy(acceptor),
    ...(shared.includes(acceptor) && { isCurrent: true }),
    ...((reportOf(acceptor)?.accepted?.value ?? value) !== value && { isVoid: true }),
  });
  const among = <Each>(columns: readonly NodeId[], each: Each): (Each | null)[] =>
    acceptors.map((acceptor) => (columns.includes(acceptor) ? each : null));
  const seen: Strip = { name: `${proposer} sees`, cells: acceptors.map(seenAt) };
  const columns = acceptors.map((acceptor) => nameOf(acceptor));
  if (later.value === undefined) {
    const link: Link = { ...DOWN, ...remark(isChosen ? 'in both' : 'reports', 'active') };
    return {
      title: `${proposer} hears of ${value}`,
      columns,
      lines: [
        {
          ...remark(
            `What happened: a ${isChosen ? 'majority' : 'minority'} accepted ${value}`,
            isChosen ? 'good' : 'plain',
          ),
          strips: [{ name: `Ballot #${source.ballot}`, cells: among(holders, held) }],
        },
        {
          ...remark(isChosen ? 'Any other majority overlaps that one' : 'A promise reports it', 'warning'),
          strips: [{ ...seen, links: among(shared, link) }],
        },
        remark(`${proposer} waits for a majority of promises`, 'active'),
      ],
    };
  }
  const silent = acceptors.filter((acceptor) => !reportOf(acceptor));
  const isDropped = wish !== undefined && wish !== value;
  const rival = reports.find(({ accepted }) => accepted && accepted.value !== value)?.accepted;
  const needs = majority(acceptors.length);
  const supposedAt = (acceptor: NodeId, holding: readonly NodeId[]): Cell => {
    if (reportOf(acceptor)) return reportedBy(acceptor);
    return { ...(holding.includes(acceptor) ? held : remark(`no ${value}`)), isOpen: true };
  };
  const world = (text: string, holding: readonly NodeId[], verdict: Remark): Reasoning['lines'][number] => ({
    ...remark(text, 'warning'),
    strips: [
      {
        name: holding === shared ? 'Case 2' : 'Case 1',
        cells: acceptors.map((acceptor) => supposedAt(acceptor, holding)),
        verdict,
      },
    ],
  });
  const worlds =
    shared.length < needs && shared.length + silent.length >= needs
      ? [
          world(
            `For all ${proposer} knows, a majority has ${value}`,
            [...shared, ...silent],
            remark('Then it’s chosen, and must stay', 'good'),
          ),
          world('Or only a minority has it', shared, remark('Then it does no harm to propose it')),
        ]
      : [];
  return {
    title: `Why ${proposer} adopts ${value}`,
    columns,
    lines: [
      {
        ...remark(
          `${rival ? `Had ${rival.value} been chosen, ballot #${source.ballot} would have adopted it. So the highest counts:` : 'The promises report'} ${named(source)}`,
          'good',
        ),
        strips: [seen],
      },
      ...worlds,
      remark(
        `${worlds.length > 0 ? 'Unable to tell, ' : ''}${proposer} ${isDropped ? `drops ${wish} for` : 'proposes'} ${value}`,
        'active',
      ),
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
