/** Compares a session's runs with those that a guide describes, and leads it onto them. */
import { isSameData } from '../../shared/contract/changes.ts';
import { isAfterPoint } from '../../shared/contract/guide.ts';
import type { Acted, RunPoint } from '../../shared/contract/simulation.ts';
import type { Run } from '../../engine/sim/run.ts';
import type { Schedule } from '../../engine/sim/schedule.ts';
import { formatTime } from '../catalog/kit/format.ts';
import type { Branch, Branches } from './branches.ts';
import type { Cursor } from './cursor.ts';
import { nameAction } from './faults.ts';
import { namesOf } from './picture.ts';

const known = new WeakMap<Run<unknown>, readonly Acted[] | null>();

/** All that the learner does on a branch. Null if its schedule was made in another way, such as by a scenario. */
export function actionsOn(branches: Branches, { run, values }: Branch): readonly Acted[] | null {
  if (!known.has(run)) {
    const given = run.schedule.filter(({ after }) => after === undefined);
    const acted = run.schedule.filter(({ after }) => after !== undefined) as Acted[];
    known.set(run, isSameData(given, branches.scheduleOf(values)) ? acted : null);
  }
  return known.get(run) ?? null;
}

/**
 * Shows a branch that leads to the point, and makes one if there is none. The cursor goes back only as far as it must,
 * so the learner can watch the rest of the way.
 */
export async function leadTo(branches: Branches, cursor: Cursor, point: RunPoint): Promise<void> {
  const { current, currentId } = branches;
  const own = actionsOn(branches, current);
  const parting = own === null ? { at: 0, after: -1 } : firstDifference(own, point);
  const forkStep = parting ? stepOf(current.run, parting.after) : current.run.steps;
  const step = Math.min(cursor.position.step, forkStep, point.step);
  const time = Math.min(cursor.position.time, parting?.at ?? Infinity, point.time);
  if (parting) {
    const existing = branches.all.findIndex((branch) => {
      const actions = actionsOn(branches, branch);
      return isSameData(branch.values, current.values) && actions !== null && !firstDifference(actions, point);
    });
    // The sort is stable, so the simulation's own actions come first within their time, as in every run.
    const schedule: Schedule = [...branches.scheduleOf(current.values), ...point.actions].sort((a, b) => a.at - b.at);
    if (existing >= 0) await branches.select(existing);
    else if (own !== null && forkStep === current.run.steps) branches.reschedule(schedule);
    else
      branches.add({ parent: currentId, forkStep, label: labelOf(current, point, parting) }, current.values, schedule);
  }
  await cursor.seek({ step, until: time });
}

type Parting = Pick<Acted, 'at' | 'after'>;

/** The first action before the point that only one of the two has. */
function firstDifference(actions: readonly Acted[], point: RunPoint): Parting | undefined {
  const before = actions.filter((each, place) => place < point.actions.length || !isAfterPoint(each, point));
  const longer = before.length > point.actions.length ? before : point.actions;
  const place = longer.findIndex((_, at) => !isSameData(before[at], point.actions[at]));
  const differing = [before[place], point.actions[place]].filter((each) => each !== undefined);
  return differing.sort((one, other) => one.after - other.after || one.at - other.at)[0];
}

/** The last step if the run hasn't reached the event. */
function stepOf({ trace, steps }: Run<unknown>, event: number): number {
  return event < 0 ? 0 : event < trace.length ? trace.stepOf(event) : steps;
}

function labelOf({ system }: Branch, { actions }: RunPoint, parting: Parting): string {
  const first = actions.find(({ after }) => after >= parting.after);
  return first ? `${nameAction(first.action, namesOf(system))} at ${formatTime(first.at)}` : 'the guide’s run';
}
