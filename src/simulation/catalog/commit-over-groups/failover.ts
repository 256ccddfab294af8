/** A failover: a group's vote passes from its old leader to the new one, through the Raft log. */
import { groupOf } from '../../../engine/protocols/commit-over-groups/layout.ts';
import { recordIn, type GroupMessage, type GroupNote } from '../../../engine/protocols/commit-over-groups/messages.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { Envelope } from '../../../engine/sim/trace.ts';
import { drawDecision, YES } from '../atomic-commitment/records.ts';
import { listNotes, type Subject } from '../atomic-commitment/subject.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { findCrash, actorAt, listDeliveredTo, notesOfStep } from '../kit/notes.ts';
import { check, remark, say, type Reasoning } from '../kit/views/network.ts';
import { layoutOf } from './layout.ts';
import { isLeader, listElections } from './leaders.ts';
import { listEntries, readLogged } from './records.ts';

type Moment = PicturedMoment<GroupMessage>;

const TITLE = 'The vote outlives its leader';

export interface Failover {
  /** The old leader, which logged the vote. */
  readonly voter: NodeId;
  /** Whether the old leader had crashed by the time of the election. */
  readonly hasCrashed: boolean;
  readonly leader: Node<GroupMessage>;
}

/** Finds a failover; undefined unless a group's present leader has inherited a yes, before it knew the decision. */
export function findFailover(subject: Subject, moment: Moment): Failover | undefined {
  const { transaction, began } = subject;
  const layout = layoutOf(moment);
  const elections = listElections(moment);
  const election = elections.at(-1);
  if (!election || election.event < began) return undefined;
  const leader = moment.simulator.nodes[election.node]!;
  const wasDecided = listNotes(subject, 'decided', leader.id).some(({ event }) => event < election.event);
  if (wasDecided || !isLeader(leader, moment) || !readLogged(leader, transaction).vote) return undefined;
  const vote = listEntries(leader).find((entry) => recordIn(entry)?.transaction === transaction)!;
  const earlier = elections.find(
    ({ node, note }) => note.term === vote.term && groupOf(node, layout) === groupOf(leader.id, layout),
  );
  if (!earlier || earlier.node === leader.id) return undefined;
  const crash = findCrash(moment, earlier.node, Math.max(began, earlier.event)) ?? Infinity;
  return { voter: earlier.node, hasCrashed: crash < election.event, leader };
}

export function explainInheritance(
  { voter, hasCrashed, leader }: Failover,
  { transaction, coordinator }: Subject,
  moment: Moment,
): Reasoning {
  const layout = layoutOf(moment);
  const name = moment.nameOf(leader.id);
  const { vote, decision } = readLogged(leader, transaction);
  const task =
    groupOf(leader.id, layout) === groupOf(coordinator, layout)
      ? `coordinates ${transaction}`
      : 'waits for the decision';
  return {
    title: TITLE,
    lines: [
      say(`${moment.nameOf(voter)} logged a yes, and then ${hasCrashed ? 'crashed' : 'lost the lead'}`, 'warning'),
      check(vote === true, `Raft had replicated that vote to ${name}`, `That vote never reached ${name}`),
      say(`${name} leads now, and ${decision ? `logs the ${decision}` : task}`, 'active'),
    ],
    isLasting: true,
  };
}

/** Finds the message that told the new leader the decision, but only in the step in which that leader decides. */
export function findDecisionMessage(
  { leader }: Failover,
  { transaction, began }: Subject,
  moment: Moment,
): Envelope<GroupMessage> | undefined {
  const { decided } = notesOfStep<GroupNote>(moment);
  if (actorAt(moment)?.id !== leader.id || decided?.transaction !== transaction) return undefined;
  return listDeliveredTo<GroupMessage>(moment, leader.id, began).findLast(
    ({ message }) =>
      message.type === 'decision' && message.transaction === transaction && message.decision === decided.decision,
  );
}

/** A sequence diagram of the whole failover. @param decider the node that sent the decision */
export function recapFailover(
  { voter, hasCrashed, leader }: Failover,
  { transaction }: Subject,
  decider: NodeId,
  { nameOf }: Moment,
): Reasoning {
  const decision = drawDecision(readLogged(leader, transaction).decision!);
  const end = remark(hasCrashed ? '✗ crashes' : 'deposed', 'bad');
  return {
    title: TITLE,
    lines: [
      {
        ...say(`Leader ${nameOf(voter)} put its vote into the Raft log`),
        strips: [
          { name: nameOf(voter), isTimeline: true, cells: [{ ...YES, text: 'logs yes' }, end, null] },
          {
            name: nameOf(leader.id),
            isTimeline: true,
            links: [{ sign: 'down', ...remark('Raft replicates it', 'good') }, null, null],
            cells: [{ ...YES, text: 'has yes' }, remark('elected', 'active'), decision],
          },
          {
            name: nameOf(decider),
            isTimeline: true,
            links: [null, null, { sign: 'up', ...remark('2PC', 'active') }],
            cells: [null, null, decision],
          },
        ],
      },
      say(`${nameOf(leader.id)} finishes ${transaction} in ${nameOf(voter)}’s place`, 'active'),
    ],
  };
}
