/** Close-ups of blocking: why participants in doubt can't decide, and what their locks do to other transactions. */
import type { Remark } from '../../../shared/contract/views/cluster.ts';
import type { Cell, Link, Reasoning, Strip } from '../../../shared/contract/views/network.ts';
import type { Decision, TransactionId } from '../../../engine/protocols/atomic-commitment/transaction.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { remark } from '../kit/views/network.ts';
import { doubtOf, standingOf, type Subject } from './cluster.ts';

const CRASH = remark('✗ crashes', 'bad');

/** What the coordinator may have done, for each decision that the participants would then have to follow. */
const PASTS: Record<
  Decision,
  { readonly text: string; readonly events: Cell[]; readonly votes: Link; readonly risk: string }
> = {
  commit: {
    text: 'it committed, and may have told its client',
    events: [remark('logs commit', 'good'), CRASH],
    votes: { sign: 'up', ...remark('all votes arrive', 'good') },
    risk: 'An abort would undo that commit',
  },
  abort: {
    text: 'it never committed, and will abort',
    events: [CRASH, { ...remark('no record'), isOpen: true }],
    votes: { sign: 'lost', ...remark('a vote doesn’t arrive', 'bad') },
    risk: 'A commit would split the outcome',
  },
};

/** What the participants see in either past. */
const SEEN = ['vote yes', 'silence'].map((text): Cell => ({ ...remark(text, 'active'), isCurrent: true }));

/** Two pasts fit what the participants have seen, and call for opposite decisions. Only the coordinator's log tells. */
export function twoPasts({ coordinator, transaction }: Subject, moment: PicturedMoment<unknown>): Reasoning {
  const node = moment.simulator.nodes[coordinator]!;
  const isBack = node.status !== 'crashed';
  const real = standingOf(node, transaction).hasCommitted ? 'commit' : 'abort';
  const lineOf = (decision: Decision, place: number): Reasoning['lines'][number] => {
    const { text, events, votes, risk } = PASTS[decision];
    const isVoid = isBack && decision !== real;
    const drawn = (cell: Cell): Cell =>
      isVoid ? { ...remark(cell.text), isOpen: true, ...(cell !== CRASH && { isVoid }) } : cell;
    const lead: Remark = isBack
      ? isVoid
        ? remark('Ruled out:')
        : remark('In fact,', 'good')
      : remark(place === 0 ? 'Either' : 'Or', 'warning');
    return {
      ...lead,
      text: `${lead.text} ${text}`,
      strips: [
        { name: 'Coordinator', cells: events.map(drawn), isTimeline: true },
        {
          name: 'Participants',
          isTimeline: true,
          cells: isVoid ? SEEN.map(({ text }) => ({ ...remark(text), isOpen: true })) : SEEN,
          // The log doesn't say what became of the votes.
          links: [isBack ? { ...votes, ...remark('', isVoid ? 'plain' : votes.tone) } : votes, null],
          ...(!isBack && { verdict: remark(risk, 'warning') }),
        },
      ],
    };
  };
  const name = moment.nameOf(coordinator);
  return {
    title: isBack ? `${name} reads its log` : `What did ${name} do?`,
    lines: [
      ...(['commit', 'abort'] as const).map(lineOf),
      remark(
        isBack
          ? `It finds ${real === 'commit' ? 'a' : 'no'} commit record, and answers “${real}”`
          : 'All participants see the same in both. Even together, they can’t decide',
        'active',
      ),
    ],
    isLasting: true,
  };
}

/** A transaction that asks for locks which another one holds. */
export function lockedOut(
  holder: TransactionId,
  { transaction, participants }: Subject,
  moment: PicturedMoment<unknown>,
): Reasoning {
  const nodes = participants.map((id) => moment.simulator.nodes[id]!);
  const hasRefused = (node: Node<unknown>): boolean =>
    doubtOf(node) === holder && standingOf(node, transaction).hasAborted;
  const held: Strip = {
    name: holder,
    cells: nodes.map((node) => (doubtOf(node) === holder ? { ...remark('held', 'warning'), isLock: true } : null)),
  };
  const asking: Strip = {
    name: transaction,
    cells: nodes.map((node) => (hasRefused(node) ? remark('vote no', 'bad') : { ...remark('needs it'), isOpen: true })),
    links: nodes.map((node) =>
      hasRefused(node) ? { sign: 'lost', ...remark('locked', 'bad') } : { sign: 'up', ...remark('') },
    ),
  };
  return {
    title: `${transaction} needs ${holder}’s locks`,
    columns: participants.map(moment.nameOf),
    lines: [
      { ...remark(`${holder} keeps its locks until it is decided`, 'warning'), strips: [held, asking] },
      ...(nodes.some(hasRefused)
        ? [
            remark(`A single no aborts ${transaction}`, 'bad'),
            remark(`Every retry fails too, until ${holder} is decided`, 'active'),
          ]
        : []),
    ],
    isLasting: true,
  };
}
