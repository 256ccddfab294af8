/** Remedies for failures in runs of three-phase commit. */
import { ATOMIC_COMMITMENT } from '../atomic-commitment/model/properties.ts';
import { TEXTBOOK, towardPaxosCommit } from '../atomic-commitment/prevention.ts';
import type { BrokenRun, Remedy } from '../../kit/definition.ts';
import { formatDuration } from '../../kit/format.ts';
import { preventionByRules } from '../../kit/remedies.ts';
import { threePhaseFlaw } from './parameters.ts';

export const THREE_PHASE_PREVENTION = preventionByRules({
  flawOf: threePhaseFlaw,
  remedies: [believeTheNetwork],
  beyond: towardPaxosCommit(
    isSplitBySilence,
    'No node broke a rule here. Three-phase commit treats silence as a crash. When the network is partitioned or slow, that is wrong, and no timeout is long enough to fix it. Paxos Commit decides by majorities, and any two majorities share a server. It uses timeouts only to know when to retry.',
  ),
});

/** Helps if the parameters alone make the network slower than nodes assume. */
function believeTheNetwork({ values }: BrokenRun): readonly Remedy[] {
  const slowest = values['latencyMax'] ?? 0;
  if (slowest <= (values['maximumDelay'] ?? 0)) return [];
  return [
    {
      changes: { maximumDelay: slowest },
      label: 'with longer delays allowed for',
      what: `Nodes wait long enough for the slowest message: ${formatDuration(slowest)}.`,
      why: "Then a node that doesn't answer in time has really crashed. That holds only as long as no message is ever slower.",
      reference: { source: TEXTBOOK, section: 'section 7.5' },
    },
  ];
}

/** The protocol mistakes silent nodes for crashed ones, and a cut or slow network silences live nodes. */
function isSplitBySilence({ values, property }: BrokenRun): boolean {
  const isSplit = property === ATOMIC_COMMITMENT.agreement.id || property === ATOMIC_COMMITMENT.stability.id;
  return isSplit && !threePhaseFlaw(values);
}
