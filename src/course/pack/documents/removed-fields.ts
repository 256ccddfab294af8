/** Fields that the pack format no longer has. Their authors need more than "correct its name". */
import type { DataPath } from './document.ts';

const NO_EFFECT = 'Delete it. It had no effect.';

/** What to write instead, by the field's name after the name of the object or list that holds it. */
const REMEDIES: ReadonlyMap<string, string> = new Map([
  ['challenges.optional', 'Delete it. Every load and incident counts in "dsim design --question".'],
  ['interview.partitioning', 'Write a load in challenges.yaml instead, with the keys as one of its "choices".'],
  ['flow.replaces', 'Write a race in challenges.yaml, and move "replaces" there.'],
  ['examples', 'Rewrite each guide as scenarios/<id>.dsim, list it under "scenes" with the same id, and delete this.'],
  ['topics.cues', 'Delete it. A mistake counts against the "topic" of its challenge, responsibility or point.'],
  ['approaches.words', NO_EFFECT],
  ['deepDives.about', NO_EFFECT],
  ['deepDives.flow', NO_EFFECT],
  ['probes.flow', 'Delete the probe, and its id from the approaches. The flow is a challenge of its own.'],
]);

export function remedyForRemoved(path: DataPath): string | undefined {
  const names = path.filter((key) => typeof key === 'string');
  return REMEDIES.get(names.slice(-2).join('.'));
}
