/** Remedies for failures in runs of Paxos. */
import { PAXOS_PROPERTIES } from './model/properties.ts';
import type { BrokenRun, Remedy } from '../../kit/definition.ts';
import { beyondMajorities, preventionByRules } from '../../kit/remedies.ts';
import { paxosFlaw, paxosParameters } from './parameters.ts';

const SOURCE = 'Lamport 2001';
const ON_PROGRESS = { source: SOURCE, section: 'section 2.4' };

export const PAXOS_PREVENTION = preventionByRules({
  flawOf: paxosFlaw,
  paper: SOURCE,
  remedies: [endOfDuels],
  beyond: beyondMajorities({ source: SOURCE, section: 'section 2.2' }),
});

const BACK_OFF: Remedy = {
  changes: { backOff: paxosParameters({}).backOff },
  label: 'with a random backoff',
  what: 'A proposer that is rejected waits for a random time.',
  why: 'Dueling proposers that retry immediately preempt each other every time, which is a livelock.',
  reference: ON_PROGRESS,
};

const DISTINGUISHED: Remedy = {
  changes: { distinguished: 1 },
  label: 'with a distinguished proposer',
  what: 'One proposer has precedence.',
  why: 'A proposer that gets through both phases undisturbed has its value chosen.',
  reference: ON_PROGRESS,
};

function endOfDuels({ values, property }: BrokenRun): readonly Remedy[] {
  if (property !== PAXOS_PROPERTIES.progress.id) return [];
  return paxosParameters(values).backOff === 0 ? [BACK_OFF, DISTINGUISHED] : [DISTINGUISHED];
}
