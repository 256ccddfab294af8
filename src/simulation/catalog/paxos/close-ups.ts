/** The close-up of a higher ballot that overtakes a lower one, and what all close-ups need to know of a ballot. */
import type { Cell, Link, Reasoning } from '../../../shared/contract/views/network.ts';
import type { Proposal } from '../../../engine/protocols/paxos/ballots.ts';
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

/** A value keeps the hue of the ballot that first proposed it, so that it can be followed into later ones. */
export function hueOfValue(value: string, moment: Moment): number {
  const first = notesUntil<PaxosNote>(moment).find(
    ({ note }) => note.note === 'proposes' && note.value === value,
  )?.note;
  return first?.note === 'proposes' ? first.ballot : 0;
}

interface Ballot {
  readonly proposer: string;
  /** The proposer's own value. */
  readonly wish: string | undefined;
  /** Undefined before phase 2. */
  readonly value: string | undefined;
  has(answer: 'promised' | 'accepted' | 'refused', acceptor: NodeId): boolean;
}

export function ballotOf(ballot: number, moment: Moment): Ballot {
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
