/** The environment of the tools in tests. */
import { scenarioWorker } from '../../../scripts/lib/scenario-worker.ts';
import type { Answer, Means } from '../../../src/hosts/assistant-tools/tool.ts';
import { tools } from '../../../src/hosts/assistant-tools/tools.ts';
import { SearchIndex } from '../../../src/course/pack/search.ts';
import { createPool } from '../../../src/simulation/workers/worker-pool.ts';
import { corePack } from '../../course/pack/loaded.ts';

const script = scenarioWorker();
const FENCING = { kind: 'lesson', packId: 'core', topicId: 'leases', itemId: 'fencing', title: 'Fencing' } as const;

export const means: Means = {
  pool: (scenes, size) => createPool({ script, scenes, size }),
  threads: 2,
  linkBase: 'vscode://publisher.name',
  course: () => SearchIndex.of([{ ...FENCING, topic: 'Locks', text: 'The resource rejects old tokens.' }]),
  topics: async () => (await corePack()).modules.flatMap(({ topics }) => topics),
};

export function call(
  name: string,
  input: unknown,
  signal = new AbortController().signal,
  others: Partial<Means> = {},
): Promise<Answer> {
  const tool = tools.find((each) => each.name === name);
  if (!tool) throw new Error(`There is no tool "${name}".`);
  return tool.call(input, { ...means, ...others }, signal);
}
