/**
 * "Walk me through it": the boxes and paths that a scenario's challenges use, asked once and before any of them. What
 * the candidate confirms is the `Approach` that every challenge starts from.
 */
import type { Approach, ChallengeSetup } from '../../../shared/contract/challenge.ts';
import type { Placement } from '../../../shared/contract/flow.ts';
import { groupBy } from '../../../shared/util/group-by.ts';
import { readAsDrawn } from '../../drawing/model/read-model.ts';
import type { Operation, RunChallenge, Target } from './challenge.ts';
import { Questions } from './questions.ts';
import {
  askedAs,
  namesOfOperations,
  operationsOf,
  proposeForRace,
  servicesOn,
  TABLES,
  tablesOf,
  type Race,
} from './race-paths.ts';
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

/** Undefined if there is nothing to ask, or if the challenges give one id two meanings, so that no answer can carry over. */
export function walkthroughOf(runs: readonly RunChallenge[], race?: Race): Walkthrough | undefined {
  const raced = race ? operationsOf(race) : [];
  const asked = runs.flatMap((run) => run.boxes);
  const tables = race ? askedAs(race, TABLES) : TABLES;
  const isAsked = raced.length === 0 || (tables !== TABLES && asked.some(({ id }) => id === tables));
  const boxes = isAsked ? asked : [...asked, { ...tablesOf(race!), id: tables }];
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
  const model = readAsDrawn(text);
  const questions = new Questions(model, approach.answers);
  const targets = questions.askBoxes(boxes);
  const routes = operations.flatMap((operation) => {
    const { name, from = [], reaches } = operation;
    if (![from, reaches].flat().every((id) => targets.has(id))) return [];
    const proposal = racing.includes(name)
      ? proposeForRace(operation, targets.get(reaches[0]!)!, callsOut, model)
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

/** Where a race runs, as far as the candidate has walked through it. The flow works out the rest by itself. */
export function placementOf(
  race: Race,
  text: string,
  { answers, paths }: Approach,
): { readonly placement?: Placement } {
  const { components } = readAsDrawn(text);
  const tables = components.get(answers[askedAs(race, TABLES)] ?? '');
  if (!tables) return {};
  const services = namesOfOperations(race).map((name) => {
    const path = (paths[askedAs(race, name)] ?? []).flatMap((id) => components.get(id) ?? []);
    return [name, servicesOn(path, tables)] as const;
  });
  return { placement: { tables: tables.id, services: Object.fromEntries(services) } };
}
