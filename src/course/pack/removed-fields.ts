/** Fields that the pack format no longer has. Their authors need more than "correct its name". */
import type { DataPath } from './document.ts';

/** What to write instead, by the field's name after the name of the object or list that holds it. */
const REMEDIES: ReadonlyMap<string, string> = new Map([
  ['challenges.optional', 'Delete it. Every load and incident counts in "dsim design --question".'],
  ['interview.partitioning', 'Write a load in challenges.yaml instead, with the keys as one of its "choices".'],
]);

export function remedyForRemoved(path: DataPath): string | undefined {
  const names = path.filter((key) => typeof key === 'string');
  return REMEDIES.get(names.slice(-2).join('.'));
}
