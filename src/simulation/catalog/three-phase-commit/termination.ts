/** A close-up of the termination protocol: how far each participant got, and what the survivors conclude from it. */
import type { Remark } from '../../../shared/contract/views/cluster.ts';
import type { Cell, Link, Reasoning } from '../../../shared/contract/views/network.ts';
import type { ThreePhaseMessage, ThreePhaseNote } from '../../../engine/protocols/three-phase-commit/messages.ts';
import { Participant } from '../../../engine/protocols/three-phase-commit/participant.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { Envelope } from '../../../engine/sim/trace.ts';
import { decisionCell, standingOf, type Subject } from '../atomic-commitment/cluster.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { actorAt, deliveredTo, notesOfStep, notesUntil, type Noted } from '../kit/notes.ts';
import { remark } from '../kit/views/network.ts';

type Moment = PicturedMoment<ThreePhaseMessage>;

const RECEIVED: Cell = { ...remark('received'), hue: 2 };
const MISSING: Cell = { ...remark('none', 'warning'), isOpen: true };

const notesOn = ({ transaction }: Subject, moment: Moment): Noted<ThreePhaseNote>[] =>
  notesUntil<ThreePhaseNote>(moment).filter(({ note }) => 'transaction' in note && note.transaction === transaction);

/** The participant that has taken over last. */
export function successorOf(subject: Subject, moment: Moment): NodeId | undefined {
  return notesOn(subject, moment).findLast(({ note }) => note.note === 'terminating')?.node;
}

/** A participant keeps its precommit in memory, so a crash wipes it. */
export function precommitAt(participant: Node<ThreePhaseMessage>, subject: Subject, moment: Moment): Cell | null {
  const { id, life } = participant;
  const { transaction } = subject;
  if (!(life instanceof Participant)) return null;
  const last = notesUntil<ThreePhaseNote>(moment).findLast(
    ({ node, note }) =>
      node === id && (note.note === 'recovered' || (note.note === 'precommitted' && note.transaction === transaction)),
  );
  // A successor precommits without a note, and every participant forgets its state once it has decided.
  if (last?.note.note === 'precommitted' || life.state.active.get(transaction)?.state === 'precommitted')
    return RECEIVED;
  if (standingOf(participant, transaction).hasCommitted) return remark('done');
  return successorOf(subject, moment) === undefined ? null : MISSING;
}

/** The states from which a successor decides in this step: the last that each participant has reported. */
export function reportedStates(subject: Subject, moment: Moment): Envelope<ThreePhaseMessage>[] | undefined {
  const { decided } = notesOfStep<ThreePhaseNote>(moment);
  if (decided?.why !== 'termination') return undefined;
  const leader = actorAt(moment)?.id;
  const began = notesOn(subject, moment).findLast(({ node, note }) => node === leader && note.note === 'terminating');
  const states = (began ? deliveredTo(moment, began.node, began.event) : []).filter(
    ({ message }) => message.type === 'state' && message.transaction === decided.transaction,
  );
  return [...new Map(states.map((state) => [state.from, state])).values()];
}

export function terminationOf(subject: Subject, moment: Moment): Reasoning | undefined {
  const leader = successorOf(subject, moment);
  if (leader === undefined) return undefined;
  const { nameOf, simulator } = moment;
  const { transaction, coordinator, participants, began } = subject;
  const notes = notesOn(subject, moment);
  const standingAt = (id: NodeId) => standingOf(simulator.nodes[id]!, transaction);
  const [decision] = notes.flatMap(({ node, note }) =>
    node === leader && note.note === 'decided' && note.why === 'termination' ? note.decision : [],
  );
  const title = `${nameOf(leader)} takes over from ${nameOf(coordinator)}`;
  const isDown = (id: NodeId): boolean => simulator.nodes[id]!.status === 'crashed';
  const isPrecommitted = (id: NodeId): boolean =>
    notes.some(({ node, note }) => node === id && note.note === 'precommitted');
  const all = [coordinator, ...participants].map(standingAt);
  const isAnyPrecommitted = participants.some((id) => !isDown(id) && isPrecommitted(id));
  const isConsistent = all.every(({ hasCommitted, hasAborted }) => (isAnyPrecommitted ? !hasAborted : !hasCommitted));
  const hasRestart = moment.trace.inputsUntil(moment.step).some(({ id, kind }) => id > began && kind === 'restart');
  // Only the table shows a coordinator that is cut off, a node that has forgotten its precommit, or a split decision.
  if (!isDown(coordinator) || hasRestart || !isConsistent) return { title, lines: linesOf(decision), isLasting: true };
  const outcome = decisionCell(standingAt(leader));
  const precommitOf = (id: NodeId): [Link, Cell] => {
    if (isDown(id))
      return [
        { sign: 'unknown', ...remark('') },
        { ...remark('crashed', 'bad'), isOpen: true },
      ];
    return isPrecommitted(id)
      ? [{ sign: 'down', ...remark('', 'good') }, RECEIVED]
      : [{ sign: 'lost', ...remark('', 'bad') }, MISSING];
  };
  const precommits = participants.map(precommitOf);
  const decisionOf = (id: NodeId): Cell | null => {
    const own = decisionCell(standingAt(id));
    if (own || isDown(id)) return own;
    const isComing = simulator.messagesInFlight().some(({ to, message }) => to === id && message.type === 'decision');
    return outcome && isComing
      ? { ...outcome, isOpen: true, footnote: 'on its way' }
      : { ...remark('in doubt'), isOpen: true };
  };
  return {
    title,
    columns: participants.map((id) => nameOf(id)),
    lines: [
      {
        ...remark('Phase 1: a yes vote takes the locks'),
        strips: [
          {
            name: 'Vote',
            cells: participants.map((id) => (standingAt(id).hasPrepared ? { ...remark('yes'), hue: 1 } : null)),
          },
        ],
      },
      {
        ...(isAnyPrecommitted
          ? remark('Phase 2: a survivor has the precommit', 'good')
          : remark('Phase 2: no survivor has a precommit', 'bad')),
        strips: [
          {
            name: 'Precommit',
            cells: precommits.map(([, cell]) => cell),
            links: precommits.map(([link]) => link),
            ...(outcome && {
              verdict: remark(isAnyPrecommitted ? 'So every vote was yes' : 'So no node has committed', 'warning'),
            }),
          },
        ],
      },
      {
        ...remark(
          outcome ? `Phase 3: ${outcome.text}, instead of blocking` : 'Phase 3: it asks the others first',
          'active',
        ),
        strips: [
          {
            name: 'Decision',
            cells: participants.map(decisionOf),
            links: participants.map((id) =>
              isDown(id) || !outcome ? null : { sign: 'down', ...remark('', 'active') },
            ),
          },
        ],
      },
    ],
    isLasting: true,
  };
}

function linesOf(decision: 'commit' | 'abort' | undefined): Remark[] {
  const silence = remark('The silent coordinator counts as crashed', 'warning');
  if (!decision) return [silence, remark('It asks the others for their states', 'active')];
  const finding = decision === 'commit' ? 'A survivor is precommitted' : 'No survivor is precommitted';
  return [silence, remark(finding, 'good'), remark(`It ${decision}s, instead of blocking`, 'active')];
}
