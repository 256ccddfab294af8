/** What went wrong in earlier interviews, and hasn't gone right since. The next mock comes back to it. */
import * as v from 'valibot';
import type { Question } from '../pack/model.ts';
import type { TopicQuestion } from '../practice/topic-question.ts';
import { historyOf, type DiveHistory } from './deep-dives/history.ts';
import { scenarioOf, type PastChallenge, type PastInterview } from './past.ts';

export interface Mistakes {
  /** The ids of the dives whose latest round had a mistake. */
  readonly dives: readonly string[];
  /** What the latest flow did, if it was unsafe at first. */
  readonly flow?: string | undefined;
  /** The answers behind the mistakes, which tell the probes that need review from those that are solved. */
  readonly history?: DiveHistory;
}

const mistake = v.optional(v.string());
const Outcome = v.object({ dive: v.string(), mistake });
const Panel = v.object({ challenges: v.array(v.object({ kind: v.string(), mistake, dive: v.optional(Outcome) })) });

/**
 * The mistakes from earlier interviews that are still open.
 * @param past the finished interviews, the oldest first
 */
export function mistakesIn(past: readonly PastInterview[]): Mistakes {
  const challenges = past.flatMap(({ panel }) => (v.is(Panel, panel) ? panel.challenges : []));
  const latest = new Map(challenges.flatMap(({ dive }) => dive ?? []).map((each) => [each.dive, each.mistake]));
  return {
    dives: [...latest.keys()].filter((id) => latest.get(id) !== undefined),
    flow: challenges.findLast(({ kind }) => kind === 'race')?.mistake,
    history: historyOf(past),
  };
}

/** The challenges of the earlier interviews about a scenario, the oldest first. */
export function challengesFaced(past: readonly PastInterview[], { topic, question }: TopicQuestion): PastChallenge[] {
  return past.flatMap((interview) => {
    const { packId, topicId, questionId } = scenarioOf(interview) ?? {};
    const isSame = packId === topic.packId && topicId === topic.topicId && questionId === question.questionId;
    return isSame ? (interview.challenges ?? []) : [];
  });
}

/** How many of the mistakes an interview about this scenario would come back to. */
export function countRevisited({ dives, flow }: Mistakes, question: Question): number {
  if (question.kind !== 'design') return 0;
  const hasFlow = flow !== undefined && question.conditions?.flow !== undefined;
  const asked = (question.deepDives ?? []).filter(({ retired }) => !retired);
  return asked.filter(({ dive }) => dives.includes(dive)).length + Number(hasFlow);
}
