/** What a candidate has done for the design and behavioral rounds, and what is still open. It never declares them ready. */
import { groupBy } from '../../shared/util/group-by.ts';
import { isFullyAnswered } from '../experience/round.ts';
import type { Round } from '../experience/work.ts';
import {
  challengesOfMock,
  earlierDivesOf,
  isIncomplete,
  scenarioOf,
  type PastChallenge,
  type PastInterview,
  type ScenarioRef,
} from '../interview/past.ts';
import { isTest, outcomeOf } from '../interview/report/outcome.ts';
import { isChecked, isRightAtFirst, wasMissed } from '../interview/report/standings.ts';
import { daysUntil } from '../practice/days.ts';
import type { Tally } from './mastery.ts';

/** This many stories cover four interviewers with two questions each. */
export const ENOUGH_STORIES = 8;
/** An earlier repeat shows only that the candidate remembers the answer. */
export const MIN_DAYS_BETWEEN = 2;
const MAX_WEAK_SUBJECTS = 3;

interface Attempt extends PastChallenge {
  readonly scenario: ScenarioRef;
}

export interface WeakSubject {
  readonly subject: string;
  /** How many of its challenges weren't right the first time. */
  readonly missed: number;
  /** Where one of them went wrong. */
  readonly scenario: ScenarioRef;
}

/**
 * How many design mocks the candidate has taken. A guided or incomplete round doesn't count, and neither does a
 * scenario whose solution they had just read.
 * @param past the finished interviews, the oldest first
 */
export function countMocks(past: readonly PastInterview[]): number {
  const designs = past.filter(({ kind }) => kind === 'design');
  return designs.filter((mock) => !mock.isGuided && !isIncomplete(mock) && !isRepeat(mock, designs)).length;
}

/** A test that still broke a design when a mock ended. */
export interface Flaw {
  /** The latest mock in which the test broke the design. */
  readonly mock: PastInterview;
  readonly challengeId: string;
}

/**
 * The tests that still break a design. A flaw closes once its test holds in a later mock, unless that mock was guided
 * or came right after the solution.
 * @param past the finished interviews, the oldest first
 */
export function listOpenFlaws(past: readonly PastInterview[]): Flaw[] {
  const open = new Map<string, Flaw>();
  for (const mock of past) {
    for (const test of challengesOfMock(mock)?.filter(isTest) ?? []) {
      const [key, outcome] = [`${subjectKey(mock)}/${test.id}`, outcomeOf(test)];
      if (outcome === 'still breaks') open.set(key, { mock, challengeId: test.id });
      else if (outcome !== 'not tested' && !mock.isGuided && !isRepeat(mock, past)) open.delete(key);
    }
  }
  return [...open.values()];
}

function isRepeat(mock: PastInterview, past: readonly PastInterview[]): boolean {
  return past
    .slice(0, past.indexOf(mock))
    .some((before) => daysUntil(mock.at, before.at) < MIN_DAYS_BETWEEN && subjectKey(before) === subjectKey(mock));
}

/** A question of the candidate's own has no scenario, so its title identifies it. */
function subjectKey(mock: PastInterview): string {
  const ref = scenarioOf(mock);
  return ref ? [ref.packId, ref.topicId, ref.questionId].join('/') : mock.title;
}

/**
 * The subjects with the most challenges that weren't right the first time.
 * @param past the finished interviews, the oldest first
 */
export function weakestSubjects(past: readonly PastInterview[]): WeakSubject[] {
  const attempts = countingAttempts(past);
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

/** Each challenge's latest attempt that counts. A miss always does, and a success unless it came from memory. */
function countingAttempts(past: readonly PastInterview[]): Attempt[] {
  const counting = new Map<string, Attempt>();
  const seen = new Map<string, number>();
  for (const interview of past) {
    const { at, challenges = [], isGuided } = interview;
    const scenario = scenarioOf(interview);
    if (!scenario) {
      for (const { dive } of challenges) if (dive) seen.set(dive, at);
      continue;
    }
    const scenarioKey = subjectKey(interview);
    for (const challenge of challenges) {
      // Scenarios share their deep dives.
      const key = challenge.dive ?? `${scenarioKey}/${challenge.id}`;
      const isFresh = [seen.get(key), seen.get(scenarioKey)].every(
        (before) => before === undefined || daysUntil(at, before) >= MIN_DAYS_BETWEEN,
      );
      if (wasMissed(challenge) || (isChecked(challenge) && isFresh && !isGuided))
        counting.set(key, { ...challenge, scenario });
      seen.set(key, at);
    }
    // The review has shown the worked solution, which also answers the challenges that didn't come up.
    seen.set(scenarioKey, at);
    for (const dive of earlierDivesOf(interview)) seen.set(dive, at);
  }
  return [...counting.values()];
}

/** Counts the principles whose latest story in a round was fully answered. @param rounds the finished rounds, the oldest first */
export function behavioralReadiness(rounds: readonly Round[], principles: number): Tally | undefined {
  if (principles === 0) return undefined;
  const latest = new Map(
    rounds.flatMap((round) =>
      round.asked.map(({ principle }, index) => [principle, isFullyAnswered(round, index)] as const),
    ),
  );
  return cappedTally([...latest.values()].filter(Boolean).length, Math.min(ENOUGH_STORIES, principles));
}

function cappedTally(done: number, wanted: number): Tally {
  return { done: Math.min(done, wanted), of: wanted };
}
