/**
 * Stores what a learner prepares for. Each value is encoded in the ID of a progress item, because earlier versions keep
 * unknown items but drop unknown fields. Only this file knows that encoding: all other code reads a `Preparation`.
 */
import * as v from 'valibot';
import { Seniority } from '../../shared/contract/course/questions.ts';
import type { RoundKind } from '../pack/model.ts';
import { idOf, interviewSetAt, type ItemKey, type Progress } from './progress.ts';

export interface InterviewGoal {
  readonly level: Seniority;
  /** The kinds of rounds in the learner's interview loop. There is always at least one. */
  readonly rounds: readonly RoundKind[];
  /** The company that the learner interviews at. It is empty unless a pack has topics for that company. */
  readonly company: string;
}

export interface Preparation {
  readonly goal: InterviewGoal;
  /** The learner's study time, or undefined if they haven't set it. */
  readonly minutesPerDay: number | undefined;
  /** When the learner set their interview date, which is when the plan's first day began. */
  readonly dateSetAt: number | undefined;
  /** When the learner last opened the page "Before the Interview". */
  readonly pageReadAt: number | undefined;
  /** When the learner last answered the questions about their project aloud. */
  readonly projectRehearsedAt: number | undefined;
  /** When the learner first ended each coding round by hand, by the ID of its exercise. */
  readonly roundsEndedAt: ReadonlyMap<string, number>;
}

const ROUNDS = [
  'design',
  'technical',
  'troubleshooting',
  'behavioral',
  'project',
  'coding',
] as const satisfies readonly RoundKind[];

/** Earlier versions asked only for a date, so their learners get this goal. */
const DEFAULT_GOAL: InterviewGoal = { level: 'senior', rounds: ['design'], company: '' };

const NAMESPACE = 'interview.';
const GOAL_PREFIX = `${NAMESPACE}goal/`;
const MINUTES_PREFIX = `${NAMESPACE}minutes/`;
const PAGE_READ_ID = `${NAMESPACE}page`;
const PROJECT_REHEARSAL_ID = `${NAMESPACE}project-rehearsal`;
const ROUND_ENDED_PREFIX = `${NAMESPACE}round-ended/`;

export function readPreparation(progress: Progress): Preparation {
  const { items } = progress;
  // Merged records can hold several values for one prefix, and the latest wins.
  const latestFirst = Object.entries(items)
    .filter(([id]) => id.startsWith(NAMESPACE))
    .toSorted(([, one], [, other]) => other.changedAt - one.changedAt);
  const valuesAfter = (prefix: string) =>
    latestFirst
      .filter(([id]) => id.startsWith(prefix))
      .map(([id, { changedAt }]) => ({ value: id.slice(prefix.length), changedAt }));
  const minutes = Number(valuesAfter(MINUTES_PREFIX)[0]?.value);
  return {
    goal: parseGoal(valuesAfter(GOAL_PREFIX)[0]?.value ?? ''),
    minutesPerDay: minutes > 0 ? minutes : undefined,
    dateSetAt: interviewSetAt(progress),
    pageReadAt: items[PAGE_READ_ID]?.changedAt,
    projectRehearsedAt: items[PROJECT_REHEARSAL_ID]?.changedAt,
    roundsEndedAt: new Map(
      valuesAfter(ROUND_ENDED_PREFIX).map(({ value, changedAt }) => [value.slice(0, -1), changedAt]),
    ),
  };
}

export function interviewGoal(progress: Progress): InterviewGoal {
  return readPreparation(progress).goal;
}

export function dailyMinutes(progress: Progress): number | undefined {
  return readPreparation(progress).minutesPerDay;
}

function parseGoal(encoded: string): InterviewGoal {
  const [level, names = '', ...company] = encoded.split('/');
  const rounds = ROUNDS.filter((round) => names.split('+').includes(round));
  return v.is(Seniority, level) && rounds.length > 0 ? { level, rounds, company: company.join('/') } : DEFAULT_GOAL;
}

export function withGoal(progress: Progress, { level, rounds, company }: InterviewGoal, now: number): Progress {
  return replaceEncodedValue(progress, GOAL_PREFIX, `${level}/${rounds.join('+')}/${company}`, now);
}

export function withDailyMinutes(progress: Progress, minutes: number, now: number): Progress {
  return replaceEncodedValue(progress, MINUTES_PREFIX, String(minutes), now);
}

export function withPageRead(progress: Progress, now: number): Progress {
  return replaceEncodedValue(progress, PAGE_READ_ID, '', now);
}

export function withProjectRehearsed(progress: Progress, now: number): Progress {
  return replaceEncodedValue(progress, PROJECT_REHEARSAL_ID, '', now);
}

export function withRoundEnded(progress: Progress, exercise: ItemKey, now: number): Progress {
  const hasEnded = readPreparation(progress).roundsEndedAt.has(idOf(exercise));
  return hasEnded ? progress : replaceEncodedValue(progress, `${ROUND_ENDED_PREFIX}${idOf(exercise)}/`, '', now);
}

function replaceEncodedValue(progress: Progress, prefix: string, value: string, now: number): Progress {
  const others = Object.entries(progress.items).filter(([id]) => !id.startsWith(prefix));
  return {
    ...progress,
    items: { ...Object.fromEntries(others), [prefix + value]: { kind: 'lesson', state: 'done', changedAt: now } },
  };
}
