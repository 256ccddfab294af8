/** How ready a candidate is for the design and behavioral rounds, going by their mock interviews. */
import { groupBy } from '../../shared/util/group-by.ts';
import { isFullyAnswered } from '../experience/round.ts';
import type { Round } from '../experience/work.ts';
import {
  earlierDivesOf,
  scenarioOf,
  type PastChallenge,
  type PastInterview,
  type ScenarioRef,
} from '../interview/past.ts';
import {
  isChecked,
  isRightAtFirst,
  isSecondGuess,
  isSolved,
  needsPractice,
  wasMissed,
} from '../interview/report/standings.ts';
import type { DistributedSystemsTopic } from '../pack/model.ts';
import { daysUntil } from '../practice/days.ts';
import { designScenarios } from '../practice/interview.ts';
import type { Tally } from './mastery.ts';

/** After so many scenarios, another one has few surprises. */
const ENOUGH_DESIGNS = 8;
const CHALLENGES_PER_DESIGN = 3;
/** Four interviewers with two questions each. */
const ENOUGH_STORIES = 8;
/** An earlier repeat shows only that the candidate remembers the answer. */
export const MIN_DAYS_BETWEEN = 2;
const MAX_WEAK_SUBJECTS = 3;

interface Attempt extends PastChallenge {
  readonly scenario: ScenarioRef;
}

export interface DesignReadiness extends Tally {
  readonly secondGuesses: number;
  /** How many challenges the reviews list. */
  readonly played: number;
}

export interface WeakSubject {
  readonly subject: string;
  /** How many of its challenges weren't right the first time. */
  readonly missed: number;
  /** Where one of them went wrong. */
  readonly scenario: ScenarioRef;
}

/**
 * How many challenges were solved at first sight, or days later with other numbers, and how many of those took a
 * second guess, after a failed run had shown where to look.
 * @param past the oldest first
 */
export function designReadiness(
  past: readonly PastInterview[],
  topics: readonly DistributedSystemsTopic[],
): DesignReadiness | undefined {
  const scenarios = Math.min(ENOUGH_DESIGNS, designScenarios(topics).length);
  if (scenarios === 0) return undefined;
  const attempts = countingAttempts(past);
  return {
    done: attempts.filter(isSolved).length,
    of: scenarios * CHALLENGES_PER_DESIGN,
    played: past.flatMap(({ challenges = [] }) => challenges).length,
    secondGuesses: attempts.filter(isSecondGuess).length,
  };
}

/** The subjects with the most challenges that weren't right the first time. @param past the oldest first */
export function weakestSubjects(past: readonly PastInterview[]): WeakSubject[] {
  const attempts = countingAttempts(past, true);
  const held = (subject: string): number =>
    attempts.filter((each) => each.subject === subject && isRightAtFirst(each)).length;
  return [...groupBy(attempts.filter(wasMissed), ({ subject }) => subject)]
    .toSorted(([one, its], [other, others]) => others.length - its.length || held(one) - held(other))
    .slice(0, MAX_WEAK_SUBJECTS)
    .map(([subject, missed]) => ({
      subject,
      scenario: missed.at(-1)!.scenario,
      missed: missed.length,
    }));
}

/**
 * For each challenge, its latest attempt that counts. A failure always does, and a success unless it came from memory.
 * @param isForWeaknesses takes a second guess as a failure, and lets a challenge that has no other numbers, such as a
 * race, stop being a weakness
 */
function countingAttempts(past: readonly PastInterview[], isForWeaknesses = false): Attempt[] {
  const isFailure = isForWeaknesses ? wasMissed : needsPractice;
  const counting = new Map<string, Attempt>();
  const seen = new Map<string, { at: number; variant: number }>();
  for (const interview of past) {
    const { at, challenges = [], isGuided } = interview;
    const scenario = scenarioOf(interview);
    if (!scenario) {
      for (const { dive, variant } of challenges) if (dive) seen.set(dive, { at, variant });
      continue;
    }
    const scenarioKey = [scenario.packId, scenario.topicId, scenario.questionId].join('/');
    for (const challenge of challenges) {
      // Scenarios share their deep dives.
      const key = challenge.dive ?? `${scenarioKey}/${challenge.id}`;
      const before = seen.get(key) ?? seen.get(scenarioKey);
      const hasOtherNumbers = isForWeaknesses || before?.variant !== challenge.variant;
      const isFresh = !before || (daysUntil(at, before.at) >= MIN_DAYS_BETWEEN && hasOtherNumbers);
      if (isFailure(challenge) || (isChecked(challenge) && isFresh && !isGuided))
        counting.set(key, { ...challenge, scenario });
      seen.set(key, { at, variant: challenge.variant });
    }
    // The review has shown the worked solution, which also answers the challenges that didn't come up.
    seen.set(scenarioKey, { at, variant: 0 });
    for (const dive of earlierDivesOf(interview)) seen.set(dive, { at, variant: 0 });
  }
  return [...counting.values()];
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
