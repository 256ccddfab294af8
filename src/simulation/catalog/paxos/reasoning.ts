/** Spells out the checks that an acceptor or a proposer makes in a step, with the ballots that it compares. */
import type { Reasoning } from '../../../shared/contract/views/network.ts';
import { groupBy } from '../../../shared/util/group-by.ts';
import { listed } from '../../../shared/util/text.ts';
import type { Proposal } from '../../../engine/protocols/paxos/ballots.ts';
import type { PaxosMessage, PaxosNote } from '../../../engine/protocols/paxos/messages.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { Envelope } from '../../../engine/sim/trace.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { arrivalAt, notesOfStep, notesUntil } from '../kit/notes.ts';
import { check, phases, remark } from '../kit/views/network.ts';

type Moment = PicturedMoment<PaxosMessage>;

/** What an acceptor had accepted when it made its promise. */
export interface Report {
  readonly acceptor: NodeId;
  readonly accepted: Proposal | null;
}

export const named = ({ ballot, value }: Proposal): string => `#${ballot} ${value}`;

export function paxosReasoning(moment: Moment, reports: readonly Report[]): Reasoning | undefined {
  return ofAcceptor(moment) ?? ofProposer(reports, moment) ?? ofBallot(moment);
}

function ofAcceptor(moment: Moment): Reasoning | undefined {
  const arrival = arrivalAt(moment);
  if (arrival?.message.type !== 'prepare' && arrival?.message.type !== 'accept') return undefined;
  const { type, ballot } = arrival.message;
  const title = `${moment.nameOf(arrival.to)} checks ${type} #${ballot}`;
  const { refused: refusal, promised: promise, accepted: acceptance } = notesOfStep<PaxosNote>(moment);
  if (refusal)
    return {
      title,
      lines: [remark(`It has promised #${refusal.promised}, which is higher`, 'bad'), remark('It refuses', 'active')],
    };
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
  const { nameOf } = moment;
  const proposer = nameOf(arrivalAt(moment)!.to);
  const highest = Math.max(...reports.map(({ accepted }) => accepted?.ballot ?? 0));
  const byBallot = groupBy(reports, ({ accepted }) => accepted?.ballot ?? 0);
  const findings = Array.from(byBallot, ([ballot, same]) => {
    const names = listed(
      same.map(({ acceptor }) => nameOf(acceptor)),
      'and',
    );
    const { accepted } = same[0]!;
    return remark(
      `${names} had ${accepted ? named(accepted) : 'nothing'}`,
      ballot === highest && accepted ? 'warning' : 'plain',
    );
  });
  return {
    title: `${proposer} reads the promises`,
    lines: [
      ...findings,
      remark('Majorities overlap, so a chosen value would be among these'),
      remark(
        proposal.adopted
          ? `${proposer} can’t rule out that ${proposal.value} is chosen, and adopts it`
          : `${proposer} proposes ${proposal.value}`,
        'active',
      ),
    ],
  };
}

/** The promises from which a proposer picks its value in this step, if it does. */
export function reportsOfStep(moment: Moment): Report[] {
  const { trace, step } = moment;
  const ballot = notesOfStep<PaxosNote>(moment).proposes?.ballot;
  const began = notesUntil<PaxosNote>(moment).findLast(
    ({ note }) => note.note === 'prepares' && note.ballot === ballot,
  );
  if (!began) return [];
  const reports = new Map<NodeId, Report>();
  for (let event = began.event; event < trace.eventsUntil(step); event++) {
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
  const began = notes.findLast(({ note }) => note.note === 'prepares');
  if (began?.note.note !== 'prepares') return undefined;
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
