/** Remedies for failures in runs of Multi-Paxos. */
import { MULTI_PAXOS_PROPERTIES } from './model/properties.ts';
import type { BrokenRun, Remedy } from '../../kit/definition.ts';
import { beyondMajorities, preventionByRules, widerTimeouts } from '../../kit/remedies.ts';
import { multiPaxosFlaw } from './parameters.ts';

export const MULTI_PAXOS_PREVENTION = preventionByRules({
  flawOf: multiPaxosFlaw,
  remedies: [electionsThatEnd],
  beyond: beyondMajorities({ source: 'Paxos Made Simple', section: 'section 2.2' }),
});

function electionsThatEnd({ values, property }: BrokenRun): readonly Remedy[] {
  if (property !== MULTI_PAXOS_PROPERTIES.progress.id) return [];
  return widerTimeouts(values, {
    what: 'Election timeouts are drawn from a wide range.',
    why: "Servers that time out at about the same time keep preempting each other's ballots (dueling leaders).",
    reference: { source: 'Paxos Made Simple', section: 'section 2.4' },
  });
}
