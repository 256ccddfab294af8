/** The list of a mock's runs, whether we lead the mock or the learner's own assistant does. */
import { UserError } from '#shared/util/user-error.ts';
import type { Repeat } from './actions.ts';
import { buildRun } from './result.ts';
import type { ConversationRun, RunResult } from './run.ts';
import { keyOf, type Situation, type WhatIfRace } from './situation.ts';
import type { Test } from './test.ts';

type Attempt = Pick<ConversationRun, 'situation' | 'variant' | 'reading'> & { readonly replaces?: number | undefined };

/**
 * Adds a run at the end. A correction gets the number of the run that it replaces.
 * @param withdrawn the runs that no longer count. A gap or a correction may still name one, so its number stays taken
 */
export function withRun(
  runs: readonly ConversationRun[],
  attempt: Attempt,
  test: Test,
  result: RunResult,
  withdrawn: readonly { readonly number?: number | undefined }[] = [],
): ConversationRun[] {
  const number = attempt.replaces ?? Math.max(0, ...[...runs, ...withdrawn].map((each) => each.number ?? 0)) + 1;
  return [...withoutRun(runs, number), buildRun(number, attempt, test, result)];
}

/** The results of the runs with this situation, but for one that is withdrawn because it misread the candidate. */
export function earlierResults(
  runs: readonly ConversationRun[],
  { situation, replaces }: Pick<Attempt, 'situation' | 'replaces'>,
): RunResult[] {
  return runs.flatMap((run) =>
    keyOf(run.situation) === keyOf(situation) && run.number !== replaces ? run.result : [],
  );
}

export function withoutRun<Run extends { number: number }>(runs: readonly Run[], number: number): Run[] {
  return runs.filter((each) => each.number !== number);
}

/** @throws UserError if there is none */
export function findRun<Run extends { number: number }>(runs: readonly Run[], number: number): Run {
  const run = runs.find((each) => each.number === number);
  if (!run) throw new UserError(`There is no run ${number}.`);
  return run;
}

/**
 * The situation that an action asks for. All runs with one title have one situation, apart from its tables, so that a
 * pass under easier conditions can't look like a fix.
 * @throws UserError that tells the interviewer what is wrong with the action
 */
export function situationFor(
  action: Situation | Repeat,
  runs: readonly ConversationRun[],
  withdrawn: readonly Pick<ConversationRun, 'number' | 'situation'>[] = [],
): Situation {
  const situation = 'run' in action ? repeat(findRun([...runs, ...withdrawn], action.run).situation, action) : action;
  if (situation.do === 'test') return situation;
  if (situation.do === 'race') requireDistinctNames(situation);
  const counted = action.do === 'correct' ? withoutRun(runs, action.run) : runs;
  const earlier = counted.filter((run) => keyOf(run.situation) === keyOf(situation));
  const last = earlier.at(-1);
  if (last && !('run' in action) && stakesOf(last.situation) !== stakesOf(situation))
    throw new UserError(
      `Run ${last.number} has this title, and another situation.`,
      'Test a fix with "rerun", or give this what-if a title of its own.',
    );
  const isFix = situation.do === 'race' && earlier.some(({ result }) => result.outcome === 'broke');
  return isFix ? { ...situation, isFix } : situation;
}

/**
 * Refuses a race in which an operation has several headings, because the translator writes its statements under one.
 */
function requireDistinctNames({ requests, others }: WhatIfRace): void {
  const names = [...requests, ...others.map(({ heading }) => heading)].map((each) =>
    /^\w+/u.exec(each)![0].toLowerCase(),
  );
  const repeated = names.find((name, index) => names.indexOf(name) < index);
  if (repeated !== undefined)
    throw new UserError(
      `"${repeated}" has several headings.`,
      `Write one, with a value for each request, as in "${repeated}(source = 1 | 2, target = 2 | 1)".`,
    );
}

function repeat(situation: Situation, { tables, keys, holds }: Repeat): Situation {
  if (!tables && !keys && !holds) return situation;
  if (situation.do !== 'race') throw new UserError('Only a race of your own takes "tables", "keys" and "holds".');
  if (!tables && !keys)
    throw new UserError('"holds" only restates the promises for other tables.', 'Another promise needs a new what-if.');
  const { promises } = situation;
  if (holds && holds.length !== promises.length)
    throw new UserError(`"holds" needs one condition for each of the run's promises, which are ${promises.length}.`);
  return {
    ...situation,
    tables: tables ?? situation.tables,
    keys: keys ?? situation.keys,
    promises: promises.map((promise, index) => ({ ...promise, holds: holds?.[index] ?? promise.holds })),
  };
}

/** All that a fix has to face again. */
function stakesOf(situation: Situation): string {
  if (situation.do !== 'race') return JSON.stringify({ ...situation, title: '', topic: '' });
  const { requests, others, promises, faults, about, atOnce }: WhatIfRace = situation;
  return JSON.stringify([requests, others, promises.map(({ holds }) => holds), faults.toSorted(), about, atOnce]);
}
