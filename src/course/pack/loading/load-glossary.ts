/** Loads the terms that a pack explains: glossary.yaml. */
import { termKey } from '../markdown/glossary.ts';
import type { Loading } from './loading.ts';
import type { GlossaryTerm } from '../model.ts';
import { GlossaryFile } from '../schema/glossary.ts';
import { parseYaml } from '../documents/yaml-document.ts';

const PATH = 'glossary.yaml';

/**
 * Loads the glossary, and reports its problems. A glossary is optional.
 * @param topicIds the pack's topics
 */
export async function loadGlossary(loading: Loading, topicIds: readonly string[]): Promise<readonly GlossaryTerm[]> {
  const file = loading.inventory.has(PATH) ? await loading.data(PATH, parseYaml, GlossaryFile) : null;
  if (!file) return [];
  const { terms } = file.value;
  const known = new Set<string>();
  for (const [index, { term, also }] of terms.entries()) {
    for (const [form, name] of [term, ...also].entries()) {
      if (known.has(termKey(name)))
        loading.reportAt(
          file,
          ['terms', index, ...(form === 0 ? ['term'] : ['also', form - 1])],
          `"${name}" is explained twice.`,
          'Remove one of the two. Upper and lower case, hyphens and spaces make no difference.',
        );
      known.add(termKey(name));
    }
  }
  const requireTopic = (topic: string, path: readonly (string | number)[], remedy: string): void => {
    if (!topicIds.includes(topic))
      loading.reportAt(file, ['terms', ...path], `There is no topic "${topic}" in this pack.`, remedy);
  };
  for (const [index, { topic, within = [] }] of terms.entries()) {
    requireTopic(topic, [index, 'topic'], 'Name the topic that explains the term.');
    for (const [topicIndex, each] of within.entries())
      requireTopic(each, [index, 'within', topicIndex], 'Name a topic whose lesson uses the term.');
  }
  return terms;
}
