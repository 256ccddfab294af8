/** What a fix changes in a race's statements. */
import { diffArrays } from 'diff';
import type { Heard } from '../../../shared/contract/talk.ts';

type Line = Heard['lines'][number];

const isHeading = ({ text }: Line): boolean => /^\S/u.test(text);

/** The added and the removed lines, each under the heading of its operation. */
export function listChanges(before: string, after: readonly Line[]): Line[] {
  const old = before.split('\n').flatMap((text) => (text.trim() === '' ? [] : { text: text.trimEnd(), quote: '' }));
  const comparator = (one: Line, other: Line): boolean => one.text === other.text;
  const all = diffArrays<Line>(old, [...after], { comparator }).flatMap(({ value, added, removed }) =>
    value.map((line): Line =>
      added || removed ? { ...line, change: added ? 'added' : 'removed' } : { ...line, quote: '' },
    ),
  );
  const shown = all.filter((line) => line.change !== undefined || isHeading(line));
  const headsChange = (next: Line | undefined): boolean => next !== undefined && !isHeading(next);
  return shown.filter((line, index) => line.change !== undefined || headsChange(shown[index + 1]));
}
