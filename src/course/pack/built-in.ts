/** What a pack can use of the built-in course, by names such as `core/raft`. */
import type { DeepDiveTemplate, Pack } from './model.ts';

export const BUILT_IN_ID = 'core';

const PREFIX = `${BUILT_IN_ID}/`;

/** Whether a topic's or a deep dive's name refers to the built-in course. */
export function isBuiltIn(name: string): boolean {
  return name.startsWith(PREFIX);
}

/** The topic that a name means in this pack. */
export function resolveTopic(name: string, packId: string): { readonly packId: string; readonly topicId: string } {
  return isBuiltIn(name) ? { packId: BUILT_IN_ID, topicId: name.slice(PREFIX.length) } : { packId, topicId: name };
}

/** The built-in deep dives, with all names in them as another pack writes them. */
export function borrowDives({ deepDives = [] }: Pack): readonly DeepDiveTemplate[] {
  return deepDives.map((dive) => ({
    ...dive,
    diveId: PREFIX + dive.diveId,
    topic: PREFIX + dive.topic,
    approaches: dive.approaches.map((approach) => ({
      ...approach,
      topic: PREFIX + (approach.topic ?? dive.topic),
      contradicts: Object.fromEntries(Object.entries(approach.contradicts).map(([name, why]) => [PREFIX + name, why])),
    })),
  }));
}
