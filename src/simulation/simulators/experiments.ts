/** Connects a simulator's experiments with the sessions that may show them. */
import { ExperimentMonitor, type Finding } from '../../engine/scene/experiment-monitor.ts';
import type { Experiment, NodeSet, Scene, Statement } from '../../engine/scene/scene.ts';
import type { Labels } from '../../engine/sim/names.ts';
import type { Micros } from '../../engine/sim/time.ts';
import type { PlayInput } from '../../shared/contract/playground.ts';
import type { SimulationView } from '../../shared/contract/simulation.ts';
import type { ExperimentView, SimulatorView } from '../../shared/contract/simulator.ts';
import type { Script } from '../playground/variants.ts';
import type { Session } from '../sessions/session.ts';
import { answeredAt } from './comparison.ts';

type Solution = NonNullable<ExperimentView['solution']>;

/** A run on the screen. */
interface Side {
  readonly session: Session;
  readonly view: SimulationView;
}

/** Where a session's run has shown an experiment. What lies after its cursor doesn't count yet. */
export function findingIn({ monitored: { monitor, step } }: Session, id: string): Finding | undefined {
  const finding = monitor instanceof ExperimentMonitor ? monitor.findingOf(id) : undefined;
  return finding && finding.step <= step ? finding : undefined;
}

/** When a session's run has reached an experiment's breakpoint, up to its cursor. */
export function breakpointIn({ monitored: { monitor, step } }: Session, id: string): Micros | null {
  const reached = monitor instanceof ExperimentMonitor ? monitor.breakpointOf(id) : undefined;
  return reached && reached.step <= step ? reached.time : null;
}

/** @param input what the sessions run */
export function describeSimulator(
  { presets, opening = 0 }: Script,
  { preset: shown, shownUntil = -1 }: PlayInput,
  own: Side,
  twin: Side | undefined,
): SimulatorView {
  const { presentation, otherViews = [], buttons = [] } = presets[shown]!;
  const findingOf = (id: string): ExperimentView['finding'] => {
    const ofOwn = findingIn(own.session, id);
    const found = ofOwn ?? (twin && findingIn(twin.session, id));
    if (!found) return null;
    const other = ofOwn ? twin : own;
    const time = answeredAt(other?.view.elements.operations ?? [], found.time, own.session.definition.pace);
    return time <= own.view.cursor.time ? { time, nodes: [...found.nodes], isOnTwin: !ofOwn } : null;
  };
  const experiments = [...new Set([opening, ...presets.keys()])].flatMap((preset) =>
    (presets[preset]!.experiments ?? []).map((experiment, position, all) => {
      const { id, title, hint, explanation, solution } = experiment;
      const finding = findingOf(id);
      return {
        id,
        preset,
        title,
        hint,
        explanation,
        nodes: [...experiment.nodes],
        solution: describeSolution(experiment, presets[preset]!, own.session.labels),
        continues: beginsWith(solution?.body, all[position - 1]?.solution?.body),
        breakpoint: breakpointIn(own.session, id),
        isDone: finding !== null && finding.time > shownUntil,
        finding,
      };
    }),
  );
  const views = presentation?.view === undefined ? [] : [presentation.view, ...otherViews];
  return { opening, views, buttons: [...buttons], experiments, onward: [] };
}

function describeSolution(
  { solution, parameters }: Experiment,
  { controls = [], comparison }: Scene,
  labels: Labels | undefined,
): Solution | null {
  if (!solution) return null;
  const changed = Object.keys({ ...parameters, ...solution.parameters });
  const commands = solution.body.map((step) =>
    step.kind === 'act' && step.action.kind === 'command' ? step.action.command : null,
  );
  return {
    controls: controls.flatMap(({ parameter }, position) => (changed.includes(parameter) ? position : [])),
    changesSide: comparison !== undefined && changed.includes(comparison.parameter),
    commands: commands.filter((command) => command !== null),
    firstCommand: commands[0] ?? null,
    ...faultOf(solution.body, labels),
  };
}

function faultOf(body: readonly Statement[], labels: Labels = {}): Pick<Solution, 'fault'> {
  const namesIn = (set: NodeSet): string[] => {
    if (set.kind === 'name') return [labels[set.name] ?? set.name];
    return set.kind === 'role' ? [set.role] : set.kind === 'union' ? set.of.flatMap(namesIn) : [];
  };
  const [fault] = body.flatMap((step, place) => {
    if (step.kind !== 'act') return [];
    const { action } = step;
    const set = action.kind === 'crash' ? action.nodes : action.kind === 'partition' && action.groups[0];
    return set ? { isPartition: action.kind === 'partition', nodes: namesIn(set), isFirst: place === 0 } : [];
  });
  return fault ? { fault } : {};
}

function beginsWith(whole: readonly Statement[] | undefined, start: readonly Statement[] | undefined): boolean {
  return start !== undefined && JSON.stringify(whole?.slice(0, start.length)) === JSON.stringify(start);
}
