/** Spells out the checks that an acceptor or a proposer makes in a step, with the ballots that it compares. */
import type { Reasoning } from '../../../shared/contract/views/network.ts';
import { listed } from '../../../shared/util/text.ts';
import type { PaxosMessage, PaxosNote } from '../../../engine/protocols/paxos/messages.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { Envelope } from '../../../engine/sim/trace.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { actorAt, arrivalAt, notesOfStep, notesUntil, type Noted } from '../kit/notes.ts';
import { check, phases, remark } from '../kit/views/network.ts';
import { adoption } from './adoption.ts';
import { named, overtaking, type Refusal, type Report } from './close-ups.ts';

type Moment = PicturedMoment<PaxosMessage>;

export function paxosReasoning(
  moment: Moment,
  acceptors: readonly NodeId[],
  reports: readonly Report[],
): Reasoning | undefined {
  const refusal = refusalOfStep(moment);
  if (refusal) return overtaking(refusal, moment);
  return ofAdoption(acceptors, moment) ?? ofAcceptor(moment) ?? ofProposer(reports, moment) ?? ofBallot(moment);
}

/** The refusal that an acceptor sends in this step, or that makes a proposer give up. */
export function refusalOfStep(moment: Moment): Refusal | undefined {
  const { refused, abandons } = notesOfStep<PaxosNote>(moment);
  const { ballot = 0, promised = 0 } = refused ?? abandons ?? {};
  if (promised <= ballot) return undefined;
  const acceptor = refused ? actorAt(moment)?.id : (arrivalAt(moment)?.from ?? actorAt(moment)?.id);
  return acceptor === undefined ? undefined : { acceptor, ballot, promised };
}

/** From the first promise that reports a value to the latest ballot, until an acceptor accepts in it. */
function ofAdoption(acceptors: readonly NodeId[], moment: Moment): Reasoning | undefined {
  const notes = notesUntil<PaxosNote>(moment);
  const ballot = (notesOfStep<PaxosNote>(moment).proposes ?? latestBallot(moment)?.note)?.ballot;
  const own = notes.flatMap(({ note }) => ('ballot' in note && note.ballot === ballot ? note : []));
  if (ballot === undefined || own.some(({ note }) => note === 'accepted' || note === 'abandons')) return undefined;
  const reports = reportsOf(ballot, moment);
  const [source] = reports.flatMap(({ accepted }) => accepted ?? []).sort((one, other) => other.ballot - one.ballot);
  // A flawed proposer may propose another value.
  const isIgnored = own.some((note) => note.note === 'proposes' && !(note.adopted && note.value === source?.value));
  return source && !isIgnored
    ? adoption({ ballot, source, acceptors, moment, reportsOf: (each) => reportsOf(each, moment) })
    : undefined;
}

export function latestBallot(moment: Moment): Noted<Extract<PaxosNote, { note: 'prepares' }>> | undefined {
  return notesUntil<PaxosNote>(moment).findLast(
    (each): each is Noted<Extract<PaxosNote, { note: 'prepares' }>> => each.note.note === 'prepares',
  );
}

function ofAcceptor(moment: Moment): Reasoning | undefined {
  const arrival = arrivalAt(moment);
  if (arrival?.message.type !== 'prepare' && arrival?.message.type !== 'accept') return undefined;
  const { type, ballot } = arrival.message;
  const title = `${moment.nameOf(arrival.to)} checks ${type} #${ballot}`;
  const { promised: promise, accepted: acceptance } = notesOfStep<PaxosNote>(moment);
  const isHighest = !notesUntil<PaxosNote>(moment).some(
    ({ node, note }) => node === arrival.to && note.note === 'promised' && note.ballot > ballot,
  );
  const outcomes = acceptance
    ? [`It accepts ${acceptance.value}`]
    : promise && [
        `It promises to accept nothing below #${ballot}`,
        `It reports what it has accepted: ${promise.accepted ? named(promise.accepted) : 'nothing'}`,
      ];
  return (
    outcomes && {
      title,
      lines: [
        check(isHighest, `It has promised no ballot above #${ballot}`, `It once promised a ballot above #${ballot}`),
        ...outcomes.map((outcome) => remark(outcome, 'active')),
      ],
    }
  );
}

function ofProposer(reports: readonly Report[], moment: Moment): Reasoning | undefined {
  const proposal = notesOfStep<PaxosNote>(moment).proposes;
  if (!proposal || reports.length === 0) return undefined;
  const reported = reports.flatMap(({ accepted }) => accepted ?? []).sort((one, other) => other.ballot - one.ballot);
  const { nameOf } = moment;
  const proposer = nameOf(arrivalAt(moment)!.to);
  const names = listed(
    reports.map(({ acceptor }) => nameOf(acceptor)),
    'and',
  );
  return {
    title: `${proposer} reads the promises`,
    lines: [
      reported[0] ? remark(`A promise reports ${named(reported[0])}`, 'warning') : remark(`${names} had nothing`),
      remark('Majorities overlap, so a chosen value would be among these'),
      remark(`${proposer} proposes ${proposal.value}`, 'active'),
    ],
  };
}

/** The promises from which a proposer picks its value in this step, if it does. */
export function reportsOfStep(moment: Moment): Report[] {
  const { proposes } = notesOfStep<PaxosNote>(moment);
  return proposes ? reportsOf(proposes.ballot, moment) : [];
}

/** The promises that have reached a ballot's proposer before it picked its value. */
function reportsOf(ballot: number, moment: Moment): Report[] {
  const { trace, step } = moment;
  const [began, proposed] = ['prepares', 'proposes'].map((name) =>
    notesUntil<PaxosNote>(moment).findLast(
      ({ note }) => note.note === name && 'ballot' in note && note.ballot === ballot,
    ),
  );
  if (!began) return [];
  const reports = new Map<NodeId, Report>();
  for (let event = began.event; event < (proposed?.event ?? trace.eventsUntil(step)); event++) {
    const { kind, node, payload } = trace.at(event);
    if (kind !== 'deliver' || node !== began.node) continue;
    const { from, message } = payload as Envelope<PaxosMessage>;
    if (message.type === 'promise' && message.ballot === ballot)
      reports.set(from, { acceptor: from, accepted: message.accepted });
  }
  return [...reports.values()].sort((one, other) => one.acceptor - other.acceptor);
}

/** How far the latest ballot has come. */
function ofBallot(moment: Moment): Reasoning | undefined {
  const notes = notesUntil<PaxosNote>(moment);
  const began = latestBallot(moment);
  if (!began) return undefined;
  const { ballot } = began.note;
  const ends = notes.filter(
    ({ note }) => (note.note === 'proposes' || note.note === 'chosen') && note.ballot === ballot,
  );
  return {
    title: `${moment.nameOf(began.node)}’s ballot #${ballot}`,
    lines: phases(
      ['Phase 1: a majority promises, and reports what it has accepted', 'Phase 2: a majority accepts one value'],
      ends.length,
    ),
  };
}
