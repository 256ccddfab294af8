/**
 * "Walk me through it": the boxes and paths that a scenario's challenges use, asked once and before any of them. What
 * the candidate confirms is the `Approach` that every challenge starts from.
 */
import type { Approach, ChallengeSetup } from '../../../shared/contract/challenge.ts';
import type { FlowTask, Placement } from '../../../shared/contract/flow.ts';
import { groupBy } from '../../../shared/util/group-by.ts';
import { readModel } from '../../drawing/model/read-model.ts';
import type { Operation, RaceChallenge, RunChallenge, Target } from './challenge.ts';
import { Questions } from './questions.ts';
import { operationsOf, proposeForRace, serviceOn, TABLES, tablesOf } from './race-paths.ts';
import { pathOf, routeOf } from './routes.ts';
import { obstacleOnPaths, obstacleOfQuestions } from './setup.ts';

export interface Walkthrough {
  readonly boxes: readonly Target[];
  readonly operations: readonly Operation[];
  /** The operations that only the race has. */
  readonly racing: readonly string[];
  /** Whether the race's only operation calls an outside service. */
  readonly callsOut: boolean;
}

export type Race = Pick<RaceChallenge, 'words'> & { readonly task: FlowTask };

/** Undefined if there is nothing to ask, or if the challenges give one id two meanings, so that no answer can carry over. */
export function walkthroughOf(runs: readonly RunChallenge[], race?: Race): Walkthrough | undefined {
  const raced = race ? operationsOf(race.task, race.words) : [];
  const boxes = [
    ...runs.flatMap((run) => run.boxes),
    ...(race && raced.length > 0 ? [tablesOf(race.task, race.words)] : []),
  ];
  const meanings = [...boxes, ...runs.flatMap(({ choices }) => choices)];
  const isAmbiguous = meanings.some((one) => meanings.some(({ id, ask }) => id === one.id && ask !== one.ask));
  if (boxes.length === 0 || isAmbiguous) return undefined;
  const traffic = runs.flatMap((run) => run.traffic);
  const namesakes = groupBy<Operation, string>([...traffic, ...raced], ({ name }) => name);
  return {
    boxes: boxes.filter((box) => boxes.find(({ id }) => id === box.id) === box),
    operations: [...namesakes.values()].map((same) => ({
      ...same[0]!,
      reaches: [...new Set(same.flatMap(({ reaches }) => reaches))],
    })),
    racing: raced.map(({ name }) => name).filter((name) => !traffic.some((each) => each.name === name)),
    callsOut: raced.length === 1 && race!.task.calls.length > 0,
  };
}

/** An operation has a path once all of its boxes are named. */
export function setUpWalkthrough(walkthrough: Walkthrough, text: string, approach: Approach): ChallengeSetup {
  const { boxes, operations, racing, callsOut } = walkthrough;
  const model = readModel(text);
  const questions = new Questions(model, approach.answers);
  const targets = questions.askBoxes(boxes);
  const routes = operations.flatMap((operation) => {
    const { name, from = [], reaches } = operation;
    if (![from, reaches].flat().every((id) => targets.has(id))) return [];
    const proposal = racing.includes(name)
      ? proposeForRace(operation, targets.get(TABLES)!, callsOut, model)
      : undefined;
    return routeOf(operation, operations, targets, model, approach, proposal);
  });
  const obstacle = obstacleOfQuestions(questions.asked) ?? obstacleOnPaths(routes);
  return {
    situation:
      'Here is how I read your drawing. Correct what I got wrong, because every challenge runs on these paths.',
    goals: [],
    questions: questions.asked,
    paths: routes.map((route) => pathOf(route)),
    givens: [],
    mechanisms: [],
    ...(obstacle !== undefined && { obstacle }),
  };
}

/** The task on the boxes that the candidate has walked through. What they haven't, the flow works out itself. */
export function withPlacement<Task extends Pick<FlowTask, 'given' | 'placement'>>(
  task: Task,
  text: string,
  { answers, paths }: Approach,
): Task {
  const { components } = readModel(text);
  const tables = components.get(answers[TABLES] ?? '');
  if (!tables) return task;
  const services = Object.entries(paths).flatMap(([name, path]) => {
    const service = serviceOn(
      path.flatMap((id) => components.get(id) ?? []),
      tables,
    );
    return service ? [[name, service.id] as const] : [];
  });
  const placement: Placement = { tables: tables.id, services: Object.fromEntries(services) };
  return { ...task, placement };
}
