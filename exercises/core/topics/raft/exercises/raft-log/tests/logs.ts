import type { Entry } from './cluster.ts';

export function isEqual(one: Entry, other: Entry | undefined): boolean {
  return one.term === other?.term && one.command === other.command;
}

export const say = ({ term, command }: Entry): string => `"${command}" of term ${term}`;

/** Describes a log. Only the end of a long log is shown, since that is where logs differ. */
export function sayLog(log: readonly Entry[]): string {
  const hidden = Math.max(0, Math.floor(log.length / 20 - 1) * 20);
  const entries = log.slice(hidden).map(({ term, command }) => `${term}:${command}`);
  return [...(hidden > 0 ? [`${hidden} entries, then`] : []), ...entries].join(' ') || 'an empty log';
}

/** The index through which two logs are equal. */
export function commonLength(one: readonly Entry[], other: readonly Entry[]): number {
  const index = one.findIndex((entry, entryIndex) => !isEqual(entry, other[entryIndex]));
  return index < 0 ? one.length : index;
}
