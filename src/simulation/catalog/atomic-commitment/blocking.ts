/** Close-ups of blocking: why participants in doubt can't decide, and what their locks do to other transactions. */
import type { Cell, Link, Reasoning, Strip } from '../../../shared/contract/views/network.ts';
import type { Decision, TransactionId } from '../../../engine/protocols/atomic-commitment/transaction.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { remark } from '../kit/views/network.ts';
import { doubtOf, resourceOf, standingOf, type Subject } from './cluster.ts';

const CRASH = remark('✗ crashes', 'bad');

/** What the coordinator may have done, for each decision that the participants would then have to follow. */
const PASTS: Record<
  Decision,
  { readonly text: string; readonly events: Cell[]; readonly votes: Link; readonly risk: string }
> = {
  commit: {
    text: 'Perhaps it committed before it crashed',
    events: [remark('logs commit', 'good'), CRASH],
    votes: { sign: 'up', ...remark('all votes arrive', 'good') },
    risk: 'Then aborting is wrong',
  },
  abort: {
    text: 'Or it crashed first, and will abort later',
    events: [CRASH, { ...remark('no record'), isOpen: true }],
    votes: { sign: 'lost', ...remark('a vote doesn’t arrive', 'bad') },
    risk: 'Then committing is wrong',
  },
};

/** What the participants see in either past. */
const SEEN = ['vote yes', 'silence'].map((text): Cell => ({ ...remark(text), hue: 1 }));

/** Two pasts fit what the participants have seen, and call for opposite decisions. Only the coordinator's log tells. */
export const TWO_PASTS: Reasoning = {
  title: 'What the participants can’t know',
  lines: [
    ...Object.values(PASTS).map(({ text, events, votes, risk }) => ({
      ...remark(text),
      strips: [
        { name: 'Coordinator', cells: events, isTimeline: true },
        { name: 'Participants', cells: SEEN, isTimeline: true, links: [votes, null], verdict: remark(risk, 'bad') },
      ],
    })),
    remark('They all see the same in both, so even asking each other won’t help', 'active'),
  ],
  isLasting: true,
};

/** What a restarted coordinator makes of its log, with presumed abort. */
export function recovery({ coordinator, transaction }: Subject, moment: PicturedMoment<unknown>): Reasoning {
  const { hasCommitted } = standingOf(moment.simulator.nodes[coordinator]!, transaction);
  return {
    title: `${moment.nameOf(coordinator)} is back`,
    lines: hasCommitted
      ? [
          remark(`Its log has the commit of ${transaction}`, 'good'),
          remark('It tells the participants again', 'active'),
        ]
      : [
          remark(`It has no record of ${transaction}`),
          remark('It logs a commit before it tells anyone', 'good'),
          remark('So it answers every inquiry with abort', 'active'),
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
    name: 'Lock',
    cells: nodes.map((node) => (doubtOf(node) === holder ? { ...remark(holder, 'warning'), isLock: true } : null)),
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
    columns: participants.map((id) => resourceOf(id, moment.nameOf) ?? moment.nameOf(id)),
    lines: [
      { ...remark(`${holder} keeps its locks until its outcome arrives`, 'warning'), strips: [held, asking] },
      ...(nodes.some(hasRefused)
        ? [
            remark(`A single no aborts ${transaction}`, 'bad'),
            remark(`Retries fail too, while ${holder} is in doubt`, 'active'),
          ]
        : []),
    ],
    isLasting: true,
  };
}
