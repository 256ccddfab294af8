/** Loads simulators.yaml. Like scenes, presets are only compiled when they are opened or checked. */
import { BUILT_IN_ID } from '../built-in.ts';
import { firstOfEach, type Loading } from './loading.ts';
import type { DistributedSystemsTopic, Simulator } from '../model.ts';
import { SimulatorsFile } from '../schema/simulators.ts';
import { parseYaml } from '../documents/yaml-document.ts';
import { isKnownAs } from '../simulation-ids.ts';

const PATH = 'simulators.yaml';

/** Loads the simulators. Reports problems, and leaves out a simulator that lacks a preset. */
export async function loadSimulators(
  loading: Loading,
  packId: string,
  topics: readonly DistributedSystemsTopic[],
): Promise<readonly Simulator[]> {
  const file = loading.inventory.has(PATH) ? await loading.data(PATH, parseYaml, SimulatorsFile) : null;
  if (!file) return [];
  const listed = file.value.sections.flatMap(({ title: section, simulators }, outer) =>
    simulators.map((simulator, inner) => ({ ...simulator, section, path: ['sections', outer, 'simulators', inner] })),
  );
  loading.unique(
    file,
    'simulator',
    listed.map(({ id }) => id),
    (index) => [...listed[index]!.path, 'id'],
  );
  const qualified = (id: string): string => (packId === BUILT_IN_ID ? id : `${packId}/${id}`);
  return firstOfEach(listed, ({ id }) => id).flatMap(
    ({ id, path, presets: names, opening = names[0]!, next, partOf, ...texts }) => {
      const report = (field: string, message: string, remedy: string): never[] => {
        loading.reportAt(file, [...path, field], message, remedy);
        return [];
      };
      const presets = names.map((name) => `simulators/${id}/${name}.dsim`);
      const missing = presets.find((preset) => !loading.inventory.has(preset));
      if (missing !== undefined)
        return report('presets', `There is no file "${missing}".`, 'Add it, or remove the preset here.');
      if (!names.includes(opening))
        return report('opening', `There is no preset "${opening}".`, `Use one of these: ${names.join(', ')}.`);
      if (partOf !== undefined && !listed.some((other) => other.id === partOf && other.partOf === undefined))
        return report(
          'partOf',
          `No simulator "${partOf}" has a card in this pack.`,
          'Name one that does, or remove this.',
        );
      const items = next.flatMap(
        (name) =>
          itemNamed(name, topics) ??
          report(
            'next',
            `There is no scene, exercise or question "${name}" in this pack.`,
            'Write "topic/item", or remove it.',
          ),
      );
      const distinct = firstOfEach(items, ({ kind }) => kind);
      if (distinct.length < items.length)
        report('next', 'Two of these items are of the same kind.', 'Keep one scene, one exercise and one question.');
      return {
        ...texts,
        packId,
        id: qualified(id),
        ...(partOf !== undefined && { partOf: qualified(partOf) }),
        presets,
        opening: names.indexOf(opening),
        next: distinct,
      };
    },
  );
}

/** A question has no title, so it gets that of its topic. */
function itemNamed(name: string, topics: readonly DistributedSystemsTopic[]): Simulator['next'][number] | undefined {
  const [topicId = '', itemId = ''] = name.split('/');
  const topic = topics.find((each) => each.topicId === topicId);
  const scene = topic?.examples.find((simulation) => isKnownAs(simulation, itemId));
  if (scene) return { kind: 'simulation', topicId, itemId: scene.simulationId, title: scene.title };
  const exercise = topic?.exercises.find(({ exerciseId }) => exerciseId === itemId);
  if (exercise) return { kind: 'exercise', topicId, itemId, title: exercise.title };
  return topic?.questions.some(({ questionId }) => questionId === itemId)
    ? { kind: 'question', topicId, itemId, title: topic.title }
    : undefined;
}
