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
  const kinds = { load: operations, outages: incidents, races };
  const untested = Object.entries(kinds).flatMap(([kind, { length }]) => (length === 0 ? kind : []));
  const tested = [
    ...(operations.length > 0 ? [`the load of ${listed([...new Set(operations)].map(quoted))}`] : []),
    ...[...incidents, ...races].map(({ title }) => quoted(title)),
  ];
  return {
    title: untested.length > 0 ? capitalized(listed(untested)) : 'Everything else',
    reason: `This interview only tested ${tested.join(', and ')}.`,
  };
}

function quoted(name: string): string {
  return `“${name}”`;
}
