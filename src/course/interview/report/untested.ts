/** Says what no challenge has tested, so that a review full of "held" doesn't read as a certificate. */
import type { Report } from '../../../shared/contract/report.ts';
import { capitalized, listed } from '../../../shared/util/text.ts';
import { isRunChallenge, type Challenge } from '../../../design/checks/challenges/challenge.ts';
import type { ChallengeRecord } from '../challenges/record.ts';
import { outcomeOf } from './outcome.ts';

/** @param planned the scenario's own challenges */
export function tellUntested(records: readonly ChallengeRecord[], planned: readonly Challenge[]): Report['untested'] {
  const [runs, races] = [
    records.filter(({ run }) => run),
    records.filter((each) => each.flow && outcomeOf(each) !== 'not tested'),
  ];
  if (runs.length + races.length === 0)
    return { title: 'Load, failures and races', reason: 'Nothing ran on your drawing.' };
  // An incident has traffic too, but most of its boxes have no limit, so it tests no load.
  const operations = runs
    .filter(({ kind }) => kind === 'load')
    .flatMap(({ id, title }) => {
      const challenge = planned.filter(isRunChallenge).find((each) => each.id === id);
      return challenge?.traffic.map(({ name }) => name) ?? title;
    });
  const incidents = runs.filter(({ kind }) => kind === 'incident');
  const untested = [
    besides('load', operations),
    besides(
      'outages and slowdowns',
      incidents.map(({ title }) => title),
    ),
    besides(
      'races',
      races.map(({ title }) => title),
    ),
  ];
  return { title: capitalized(untested.join('; ')), reason: 'No run in this interview covered them.' };
}

function besides(what: string, tested: readonly string[]): string {
  return tested.length === 0 ? what : `${what} other than ${listed([...new Set(tested)].map((each) => `“${each}”`))}`;
}
