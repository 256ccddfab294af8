/** Repeats a run with one thing changed, in its system or its schedule. */
import type { Action, Schedule, ScheduledAction } from '../../sim/schedule.ts';
import { Simulator } from '../../sim/simulator.ts';
import type { System } from '../../sim/system.ts';
import type { Micros } from '../../sim/time.ts';
import { MessageNames, type NamedMessageAction, type ScriptAction } from '../shrinking/script.ts';
import type { Sliced } from '../shrinking/shrinker.ts';
import { SLICE, type PastActions } from './actions.ts';

export interface Counterfactual<Message> {
  readonly system: System<Message>;
  readonly seed: number;
  readonly done: PastActions;
  /** The time at which the run stops. */
  readonly until: Micros;
  /** Called after each step. @returns what went wrong, if anything; the run then ends */
  watch(simulator: Simulator<Message>): string | undefined;
  /** Called at the end if nothing went wrong. */
  judge?(simulator: Simulator<Message>): string | undefined;
}

/** The result of repeating a run with a change. */
export interface ReplayResult {
  /** What went wrong, or undefined if nothing did before the time limit. */
  readonly failure: { readonly message: string; readonly step: number; readonly at: Micros } | undefined;
  /** The schedule that replays this run. Actions that were impossible in it are left out. */
  readonly schedule: Schedule;
  readonly steps: number;
}

export function* replayChanged<Message>({
  system,
  seed,
  done: { actions, rest },
  until,
  watch,
  judge,
}: Counterfactual<Message>): Sliced<ReplayResult> {
  const names = actions.some(({ action }) => isOnMessage(action)) ? new MessageNames() : undefined;
  const schedule: ScheduledAction[] = [];
  const simulator = new Simulator({ system, seed, schedule, ...(names && { trace: names }) });
  let failure: ReplayResult['failure'];
  const fail = (message: string | undefined): void => {
    if (message !== undefined) failure = { message, step: simulator.step, at: simulator.now };
  };
  const advance = (limit?: Micros): boolean => {
    if (failure || !simulator.advance(limit)) return false;
    fail(watch(simulator));
    return true;
  };
  const perform = (at: Micros, action: Action | undefined): void => {
    if (!action || simulator.objection(action) !== undefined) return;
    schedule.push({ at, ...(at === simulator.now && { after: simulator.events - 1 }), action });
    simulator.invalidateNextStep();
    advance();
  };
  let moment: Micros = -1;
  let taken = 0;
  for (const { at, lead, action } of actions) {
    while (advance(at)) if (simulator.step % SLICE === 0) yield;
    if (at !== moment) taken = 0;
    moment = at;
    while (taken < lead && advance(at + 1)) taken++;
    if (failure) break;
    perform(at, isOnMessage(action) ? resolveMessageName(action, names) : action);
  }
  while (!failure && simulator.nextTime <= until && advance()) if (simulator.step % SLICE === 0) yield;
  if (!failure) fail(judge?.(simulator));
  return { failure, schedule: [...schedule, ...rest], steps: simulator.step };
}

/** Turns an action on a named message into one on its event. Returns undefined if this run has no such message. */
function resolveMessageName(action: NamedMessageAction, names: MessageNames | undefined): Action | undefined {
  const message = names?.event(action.message) ?? -1;
  return message < 0 ? undefined : { ...action, message };
}

function isOnMessage(action: ScriptAction): action is NamedMessageAction {
  return 'message' in action;
}
