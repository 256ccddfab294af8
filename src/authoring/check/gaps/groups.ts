/** Puts gaps together that one new case would probably close. */
import type { CodeChange } from './change.ts';

/**
 * Groups changes under the largest one that covers them, which comes first because it says the most. The groups are in
 * the order of the text.
 */
export function groupChanges(changes: readonly CodeChange[]): readonly (readonly CodeChange[])[] {
  const groups: CodeChange[][] = [];
  for (const change of changes.toSorted((one, other) => sizeOf(other) - sizeOf(one))) {
    const group = groups.find(([first]) => covers(first!, change));
    if (group) group.push(change);
    else groups.push([change]);
  }
  return groups.sort(([one], [other]) => changes.indexOf(one!) - changes.indexOf(other!));
}

function sizeOf({ range }: CodeChange): number {
  return range.end - range.start;
}

/**
 * Whether one change covers another in the same file: both need a restart, are the same mistake or share a line, or the
 * first removes the code around the other.
 */
function covers(first: CodeChange, other: CodeChange): boolean {
  if (first.file !== other.file) return false;
  const isWithin = first.range.start <= other.range.start && other.range.end <= first.range.end;
  return (
    (first.needsRestart && other.needsRestart) ||
    first.mistake === other.mistake ||
    first.line === other.line ||
    (isWithin && first.isRemoval)
  );
}
