/** Remedies for failures in runs of Raft. */
import { READ_MODES } from './model/options.ts';
import { RAFT_PROGRESS } from './model/progress.ts';
import type { BrokenRun, Remedy } from '../../kit/definition.ts';
import { beyondMajorities, preventionByRules, widerTimeouts } from '../../kit/remedies.ts';
import { raftFlaw, raftParameters, RAFT_PARAMETERS } from './parameters.ts';

const PAPER = 'Raft (extended paper)';
const DISSERTATION = "Ongaro's dissertation";

export const RAFT_PREVENTION = preventionByRules({
  flawOf: raftFlaw,
  paper: PAPER,
  remedies: [readsWithoutLuck, electionsThatEnd],
  beyond: beyondMajorities({ source: PAPER, section: 'section 2' }),
});

/** Lease reads are only correct if clocks drift no more than the configured bound. */
function readsWithoutLuck({ values, property, schedule }: BrokenRun): readonly Remedy[] {
  if (property !== 'linearizability' || raftParameters(values).reads !== 'lease') return [];
  const reference = { source: DISSERTATION, section: 'section 6.4.1' };
  const bound = driftIn(schedule);
  const asks: Remedy = {
    changes: { reads: READ_MODES.indexOf('read-index') },
    label: 'with read index',
    what: 'The leader asks a majority before each read (read index).',
    why: 'A round of heartbeats proves that no other server was leader when the read began, whatever the clocks say. A lease saves that round but relies on clocks.',
    reference: { source: DISSERTATION, section: 'section 6.4' },
  };
  if (bound <= raftParameters(values).clockDriftBound || bound > DRIFT_BOUND.maximum) return [asks];
  return [
    asks,
    {
      changes: { clockDriftBound: bound },
      label: 'with a larger drift bound',
      what: `Leases allow for the drift of these clocks: ${bound} parts per million.`,
      why: 'The leader then treats its lease as shorter. A bad clock is harmless as long as it stays within the bound.',
      reference,
    },
  ];
}

const DRIFT_BOUND = RAFT_PARAMETERS.find((parameter) => parameter.name === 'clockDriftBound')!;

/** The worst drift of a clock in parts per million, rounded up to a value that can be set. */
function driftIn(schedule: BrokenRun['schedule']): number {
  const worst = Math.max(0, ...schedule.map(({ action }) => (action.kind === 'clock' ? Math.abs(action.drift) : 0)));
  return Math.ceil(worst / DRIFT_BOUND.step) * DRIFT_BOUND.step;
}

const PRE_VOTE: Remedy = {
  changes: { preVote: 1 },
  label: 'with pre-vote',
  what: 'Before a server starts an election, it asks whether it could win (pre-vote).',
  why: 'Without pre-vote, a server that can send but not receive deposes one leader after another.',
  reference: { source: DISSERTATION, section: 'section 9.6' },
};

function electionsThatEnd({ values, property }: BrokenRun): readonly Remedy[] {
  if (property !== RAFT_PROGRESS.property.id) return [];
  const wider = widerTimeouts(values, {
    what: 'Election timeouts are drawn from a wider range.',
    why: 'Servers that time out at about the same time split the vote again and again.',
    reference: { source: PAPER, section: 'section 5.2' },
  });
  return [...wider, PRE_VOTE];
}
