/** Checks that the steps of a topic's guides can be done, and lead to what the next ones describe. */
import { readText, type PackFiles } from '../../course/pack/files.ts';
import { isTied } from '../../course/pack/guides.ts';
import { parseJson } from '../../course/pack/json-document.ts';
import type { DistributedSystemsTopic, GuidedSimulation } from '../../course/pack/model.ts';
import { LARGEST_FILE } from '../../course/grader/exercise-files.ts';
import type { Programs } from '../../programs/own-code/programs.ts';
import { openSession } from '../../programs/own-code/remote-session.ts';
import { ownSimulation } from '../../simulation/catalog/own-simulations.ts';
import { numbersOf } from '../../simulation/catalog/parameters.ts';
import { tieGuide } from '../../simulation/scenario/guide.ts';
import type { GuideProblem } from '../../simulation/sessions/guide-plan.ts';
import { createSession } from '../../simulation/sessions/opening.ts';
import type { Report } from './report.ts';

const REMEDIES: Readonly<Record<GuideProblem['field'], string>> = {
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
  programs: Programs,
  report: Report,
): readonly (() => Promise<void>)[] {
  const guides = topic.examples.filter((example) => example.kind === 'guided').filter(isTied);
  return guides.map((guide) => async () => {
    const problem = await problemOf(guide, programs);
    if (!problem) return;
    const file = `topics/${topic.topicId}/topic.json`;
    const document = parseJson(await readText(files, file, LARGEST_FILE));
    const { examples } = document.value as { readonly examples: readonly { readonly id: string }[] };
    const place = examples.findIndex(({ id }) => id === guide.simulationId);
    const { step, field, message } = problem;
    const at = document.locate(['examples', place, 'steps', step, field]);
    report(file, at, `Step "${guide.steps[step]!.title}": ${message}`, REMEDIES[field]);
  });
}

async function problemOf(guide: GuidedSimulation, programs: Programs): Promise<GuideProblem | undefined> {
  const { type, parameters } = guide;
  const own = ownSimulation(type);
  try {
    const session = await (own
      ? openSession(async () => programs.start(type), type, numbersOf(own.definition.parameters, parameters))
      : createSession(type, parameters));
    const plan = await tieGuide(guide, session).finally(() => session.close());
    return 'problem' in plan ? plan.problem : undefined;
  } catch (error) {
    if (!own || !(error instanceof Error)) throw error;
    return { step: 0, field: 'do', message: `The simulation can't run: ${error.message}` };
  }
}
