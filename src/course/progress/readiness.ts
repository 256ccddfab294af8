/** How ready a candidate is for the design and behavioral rounds, going by their mock interviews. */
import { isFullyAnswered } from '../experience/round.ts';
import type { Round } from '../experience/work.ts';
import { latestGrade, type PastInterview } from '../interview/past.ts';
import type { DistributedSystemsTopic } from '../pack/model.ts';
import { designScenarios } from '../practice/interview.ts';
import type { Tally } from './mastery.ts';

/** After so many scenarios, another one has few surprises. */
const ENOUGH_DESIGNS = 8;
/** Four interviewers with two questions each. */
const ENOUGH_STORIES = 8;

/** For a design round, which asks for no code: in how many scenarios the latest interview ended with Hire. */
export function designReadiness(
  past: readonly PastInterview[],
  topics: readonly DistributedSystemsTopic[],
): Tally | undefined {
  const scenarios = designScenarios(topics);
  if (scenarios.length === 0) return undefined;
  const done = scenarios.filter((scenario) => latestGrade(past, scenario) === 'hire').length;
  return toward(done, Math.min(ENOUGH_DESIGNS, scenarios.length));
}

/** For how many principles the latest story in a round was fully answered. @param rounds finished, the oldest first */
export function behavioralReadiness(rounds: readonly Round[], principles: number): Tally | undefined {
  if (principles === 0) return undefined;
  const latest = new Map(
    rounds.flatMap((round) =>
      round.asked.map(({ principle }, place) => [principle, isFullyAnswered(round, place)] as const),
    ),
  );
  return toward([...latest.values()].filter(Boolean).length, Math.min(ENOUGH_STORIES, principles));
}

function toward(done: number, wanted: number): Tally {
  return { done: Math.min(done, wanted), of: wanted };
}
