/** What went wrong in earlier interviews, and hasn't gone right since. The next mock comes back to it. */
import * as v from 'valibot';
import type { Question } from '../pack/model.ts';
import { historyOf, type History } from './deep-dives/history.ts';
import type { PastInterview } from './past.ts';

export interface Mistakes {
  /** The ids of the dives whose latest round had a mistake. */
  readonly dives: readonly string[];
  /** What the latest flow did, if it was unsafe at first. */
  readonly flow?: string | undefined;
  /** The answers behind them, which tell the probes that need review from those that are solved. */
  readonly history?: History;
}

const mistake = v.optional(v.string());
const ProbedPanel = v.object({
  probing: v.object({
    flow: v.optional(v.object({ mistake })),
    done: v.array(v.object({ outcome: v.object({ dive: v.string(), mistake }) })),
  }),
});

/** @param past the oldest first */
export function mistakesIn(past: readonly PastInterview[]): Mistakes {
  const probed = past.flatMap(({ panel }) => (v.is(ProbedPanel, panel) ? panel.probing : []));
  const latest = new Map(probed.flatMap(({ done }) => done).map(({ outcome }) => [outcome.dive, outcome.mistake]));
  return {
    dives: [...latest.keys()].filter((id) => latest.get(id) !== undefined),
    flow: probed.findLast(({ flow }) => flow)?.flow?.mistake,
    history: historyOf(past),
  };
}

/** How many of the mistakes an interview about this scenario would come back to. */
export function countRevisited({ dives, flow }: Mistakes, question: Question): number {
  if (question.kind !== 'design') return 0;
  const hasFlow = flow !== undefined && question.conditions?.flow !== undefined;
  const asked = (question.deepDives ?? []).filter(({ retired }) => !retired);
  return asked.filter(({ dive }) => dives.includes(dive)).length + Number(hasFlow);
}
