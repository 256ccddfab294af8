/** Checks that the steps of a topic's guides can be done, and lead to what the next ones describe. */
import { GuideMistake, isTied, type Field, rehearseGuide } from '../../course/pack/legacy/guides/index.ts';
import { readText, type PackFiles } from '../../course/pack/files.ts';
import { parseJson } from '../../course/pack/json-document.ts';
import type { DistributedSystemsTopic, GuidedSimulation } from '../../course/pack/model.ts';
import { LARGEST_FILE } from '../../course/grader/exercise-files.ts';
import type { Scene } from '../../engine/scene/scene.ts';
import { ownSimulation } from '../../simulation/catalog/own-simulations.ts';
import type { WorkerPool } from '../../simulation/workers/worker-pool.ts';
import type { Report } from './report.ts';

type PoolFor = (scenes: readonly Scene[]) => WorkerPool;

const REMEDIES: Readonly<Record<Field, string>> = {
  time: 'Choose an earlier time.',
  event: 'Correct the event, or the "do" of the steps before this one.',
  shows: 'Correct the condition, or the "do" of the steps before this one.',
  do: 'Correct the actions, or the moment at which the step begins.',
  set: 'Correct the parameters.',
};

/** A check for each guide that is tied to its run. */
export function checksOfGuides(
  files: PackFiles,
  topic: DistributedSystemsTopic,
  poolFor: PoolFor,
  report: Report,
): readonly (() => Promise<void>)[] {
  const guides = topic.examples.filter((example) => example.kind === 'guided').filter(isTied);
  return guides.map((guide) => async () => {
    const problem = await findGuideMistake(guide, poolFor);
    if (!problem) return;
    const file = `topics/${topic.topicId}/topic.json`;
    const document = parseJson(await readText(files, file, LARGEST_FILE));
    const { examples } = document.value as { readonly examples: readonly { readonly id: string }[] };
    const index = examples.findIndex(({ id }) => id === guide.simulationId);
    const { step, field, message } = problem;
    const at = document.locate(['examples', index, 'steps', step, field]);
    report(file, at, `Step "${guide.steps[step]!.title}": ${message}`, REMEDIES[field]);
  });
}

async function findGuideMistake(guide: GuidedSimulation, poolFor: PoolFor): Promise<GuideMistake | undefined> {
  try {
    await rehearseGuide(guide, async (scene) => {
      const pool = poolFor([scene]);
      return (await pool.play(0, scene.seeds.first).finally(() => pool.stop()))!;
    });
    return undefined;
  } catch (error) {
    if (error instanceof GuideMistake) return error;
    if (!ownSimulation(guide.type) || !(error instanceof Error)) throw error;
    return new GuideMistake(0, 'do', `The simulation can't run: ${error.message}`);
  }
}
