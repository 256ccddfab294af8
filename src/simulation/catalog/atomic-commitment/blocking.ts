/** Close-ups of blocking: why participants in doubt can't decide, and what their locks do to other transactions. */
import type { Cell, Link, Reasoning, Strip } from '../../../shared/contract/views/network.ts';
import type { TransactionId } from '../../../engine/protocols/atomic-commitment/transaction.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { remark } from '../kit/views/network.ts';
import { doubtOf, resourceOf, standingOf, type Subject } from './cluster.ts';

const CRASH = remark('✗ crashes', 'bad');

/** What the participants see in either past. */
const SEEN = ['vote yes', 'silence'].map((text): Cell => ({ ...remark(text), hue: 1 }));

/** @param events what the coordinator did */
function past(events: Cell[], votes: Link, risk: string): Strip[] {
  return [
    { name: 'Coordinator', cells: events, isTimeline: true },
    { name: 'Participants', cells: SEEN, isTimeline: true, links: [votes, null], verdict: remark(risk, 'bad') },
  ];
}

/** Two pasts fit what the participants have seen, and call for opposite decisions. Only the coordinator's log tells. */
export const TWO_PASTS: Reasoning = {
  title: 'What the participants can’t know',
  lines: [
    {
      ...remark('Perhaps the coordinator has committed'),
      rule: 'For all they know, every vote arrived, and it logged a commit before it crashed. So they must not abort.',
      strips: past(
        [remark('logs commit', 'good'), CRASH],
        { sign: 'up', ...remark('all votes arrive', 'good') },
        'Then aborting is wrong',
      ),
    },
    {
      ...remark('Or it crashed before it could decide'),
      rule: 'A coordinator that restarts without a commit record aborts. So they must not commit either.',
      strips: past(
        [CRASH, { ...remark('will abort'), isOpen: true }],
        { sign: 'lost', ...remark('too late', 'bad') },
        'Then committing is wrong',
      ),
    },
    {
      ...remark('Both look the same, so they are blocked', 'active'),
      rule: 'Asking each other doesn’t help, since all have seen the same. They keep their locks until the coordinator is back.',
    },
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
          remark('Had it committed, its log would say so'),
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
