/** The simulators of the gallery. It's only text, so listing them loads no simulation. */
import { UserError } from '../../shared/util/user-error.ts';
import { CAP } from './cap.ts';
import { CONSENSUS } from './consensus.ts';
import { DATA } from './data.ts';
import { FEATURED } from './featured.ts';
import { FUNDAMENTALS } from './fundamentals.ts';
import type { Simulator } from './simulator.ts';

export const SECTIONS: readonly { readonly title: string; readonly simulators: readonly Simulator[] }[] = [
  { title: 'Start here', simulators: [CAP, ...FEATURED] },
  { title: 'Replication, time and failures', simulators: FUNDAMENTALS },
  { title: 'Consensus and commit', simulators: CONSENSUS },
  { title: 'Data and traffic', simulators: DATA },
];

export const SIMULATORS = SECTIONS.flatMap(({ simulators }) => simulators);

/** @throws UserError if there is none with this id */
export function simulatorOf(id: string): Simulator {
  const simulator = SIMULATORS.find((each) => each.id === id);
  if (!simulator) throw new UserError(`There is no simulator "${id}".`, 'Choose one under Simulators.');
  return simulator;
}

/** The simulators whose names have all words of a query, besides "simulator". The last word may be incomplete. */
export function simulatorsNamed(query: string): Simulator[] {
  const wanted = wordsOf(query).filter((word) => !/^simulators?$/.test(word));
  const last = wanted.pop();
  if (last === undefined) return [];
  return SIMULATORS.filter(({ title }) => {
    const words = wordsOf(title);
    return wanted.every((word) => words.includes(word)) && words.some((word) => word.startsWith(last));
  });
}

function wordsOf(text: string): string[] {
  return text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}
