/** Which of a simulator's experiments is the task, and what it asks of the learner. */
import type { ExperimentView } from '../../../src/shared/contract/simulator.ts';
import type { SimulationModel } from '../model/model.ts';
import type { AwaitedTarget } from '../views/targets.ts';

/** The experiments of the preset that is shown. */
export function ownExperiments({ view }: SimulationModel): readonly ExperimentView[] {
  const { play } = view.value;
  return play?.simulator?.experiments.filter(({ preset }) => preset === play.input.preset) ?? [];
}

export function currentExperiment(model: SimulationModel): ExperimentView | undefined {
  const own = ownExperiments(model);
  const wanted = model.look.experiment.value ?? model.view.value.play?.simulator?.asked;
  return own.find(({ id }) => id === wanted) ?? own.find(({ isDone }) => !isDone) ?? own[0];
}

/** A hint begins at the opening, so the run starts over unless the experiment goes on from the current one. */
export function selectExperiment(model: SimulationModel, to: ExperimentView): void {
  const own = ownExperiments(model);
  const { input } = model.view.value.play!;
  const follows = to.continues && own[own.indexOf(to) - 1] === currentExperiment(model);
  const restarts = to.preset === input.preset && !to.finding && !follows;
  model.look.experiment.value = to.id;
  model.chosenExperiment.value = { id: to.id, hasRestarted: restarts && model.view.value.undoes !== undefined };
  if (to.preset !== input.preset)
    model.choices.choose(({ shownUntil: _, ...before }) => ({ ...before, preset: to.preset }));
  else if (restarts) restartExperiment(model);
}

export function restartExperiment(model: SimulationModel): void {
  model.startOver();
  model.choices.choose(() => model.view.value.play!.initial);
}

/** The position of the button with which the current experiment begins, until the learner has acted. */
export function awaitedButton(model: SimulationModel): number | undefined {
  const { play, undoes } = model.view.value;
  const experiment = currentExperiment(model);
  const first = experiment?.solution?.firstCommand;
  if (!first || experiment.finding || undoes !== undefined) return undefined;
  // One button's command may begin with another's, so the longest match counts.
  const matches = play!.simulator!.buttons.map(({ command }) => (first.startsWith(command) ? command.length : 0));
  const longest = Math.max(0, ...matches);
  return longest > 0 ? matches.indexOf(longest) : undefined;
}

/** The node or the scissors that the current experiment asks for, until the run has a fault. */
export function awaitedTarget(model: SimulationModel): AwaitedTarget | undefined {
  const { nodes, cuts, cursor } = model.view.value;
  const experiment = currentExperiment(model);
  const fault = experiment?.solution?.fault;
  if (!fault || experiment.finding || !(fault.isFirst || experiment.breakpoint === cursor.time)) return undefined;
  if (cuts.length > 0 || nodes.some(({ status }) => status === 'crashed')) return undefined;
  const meant = nodesNamed(model, fault.nodes);
  return meant.length > 0 ? { kind: fault.isPartition ? 'gap' : 'node', nodes: meant } : undefined;
}

/** The nodes that the current experiment is about, with those that its solution fails first. None if it names none. */
export function subjectOf(model: SimulationModel): readonly number[] {
  const { nodes = [], solution } = currentExperiment(model) ?? {};
  const failed = (solution?.fault?.nodes ?? []).map((name) => nodesNamed(model, [name]));
  // A name that isn't a node's is a group's, such as a zone, whose failure concerns every part.
  return [nodes, ...failed].some(({ length }) => length === 0) ? [] : [...nodes, ...failed.flat()];
}

function nodesNamed({ view }: SimulationModel, namesOrRoles: readonly string[]): number[] {
  return view.value.nodes.flatMap(({ id, name, role }) =>
    namesOrRoles.includes(name) || namesOrRoles.includes(role) ? id : [],
  );
}
