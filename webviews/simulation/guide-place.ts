/** Finds the step of a guide that the run shows, and what is left to do there. */
import { isSameData } from '../../src/shared/contract/changes.ts';
import { isAfterPoint } from '../../src/shared/contract/guide.ts';
import type { Acted, Action, GuideStep, RunPoint, SimulationView } from '../../src/shared/contract/simulation.ts';

export type Guided = Pick<SimulationView, 'guide' | 'parameters' | 'acted' | 'cursor'>;

export interface GuidePlace {
  readonly at: number;
  /** Why the step's text isn't true of this run; null if it is. */
  readonly astray: 'parameters' | 'actions' | 'early' | null;
  /** Whether the run has gone on from the moment that the step describes. */
  readonly isPast: boolean;
  /** The actions and parameters that the step still asks for. */
  readonly actions: readonly Action[];
  readonly sets: Readonly<Record<string, number>>;
  /** What the learner should press. */
  readonly primary: 'send' | 'do' | 'next' | 'return';
}

const NOTHING_LEFT = { astray: null, isPast: false, actions: [], sets: {}, primary: 'next' } as const;

/**
 * Where the learner is in a simulation's guide.
 * @param turnedTo the step that the learner went to last. The run may have gone back or on from there.
 */
export function placeInGuide(view: Guided, turnedTo: number): GuidePlace {
  const { guide } = view;
  // A pack may have shortened the guide since the panel was stored.
  const last = Math.max(0, Math.min(turnedTo, guide.length - 1));
  const tie = guide[last]?.tie;
  if (!tie) return { at: last, ...NOTHING_LEFT };
  if (tie.isFree) return within(view, last);
  const at = guide.findLastIndex((step, place) => place <= last && hasPassed(view, step.tie!.begins));
  return at < 0 ? lost(view) : within(view, at < last ? at : furthestFrom(view, at));
}

export function hasParameters({ parameters }: Pick<Guided, 'parameters'>, point: RunPoint): boolean {
  return parameters.every(({ value }, place) => value === point.parameters[place]);
}

export function hasMoment({ time, event }: GuideStep): boolean {
  return time !== undefined || event !== undefined;
}

/** The last command that the step itself asks for. */
export function lastCommandOf(step: GuideStep | undefined): Extract<Action, { kind: 'command' }> | undefined {
  const own = step?.tie?.ends?.actions.slice(step.tie.begins.actions.length) ?? [];
  return own.map(({ action }) => action).findLast((action) => action.kind === 'command');
}

function hasPassed(view: Guided, point: RunPoint): boolean {
  const { acted, cursor } = view;
  if (!acted || !hasParameters(view, point) || cursor.step < point.step || cursor.time < point.time) return false;
  const next = acted[point.actions.length];
  return isSameData(acted.slice(0, point.actions.length), point.actions) && (!next || isAfterPoint(next, point));
}

/** Playing on turns the pages, but not to a step that goes back in time, and not to one without a moment of its own. */
function furthestFrom(view: Guided, from: number): number {
  let furthest = from;
  for (let at = from + 1; at < view.guide.length; at++) {
    const step = view.guide[at]!;
    const { begins, isFree } = step.tie!;
    const before = view.guide[at - 1]!.tie!;
    const { time, step: number } = before.ends ?? before.begins;
    if (isFree || before.sets || begins.time < time || !hasPassed(view, begins)) break;
    if (hasMoment(step) && (begins.time > time || begins.step > number)) furthest = at;
  }
  return furthest;
}

function lost(view: Guided): GuidePlace {
  const { begins } = view.guide[0]!.tie!;
  const astray = hasParameters(view, begins) ? (view.acted?.length === 0 ? 'early' : 'actions') : 'parameters';
  return { ...NOTHING_LEFT, at: 0, astray, primary: 'return' };
}

function within(view: Guided, at: number): GuidePlace {
  const { parameters, acted = [], cursor } = view;
  const step = view.guide[at]!;
  const { begins, ends = begins, sets: asked = {}, isFree } = step.tie!;
  const isSet = parameters.every(({ name, value }) => (asked[name] ?? value) === value);
  const sets = isSet ? {} : { ...asked };
  if (isFree) return { ...NOTHING_LEFT, at, sets, primary: isSet ? 'next' : 'do' };
  const left = without(ends.actions.slice(begins.actions.length), acted.slice(begins.actions.length));
  if (left === null) return { ...NOTHING_LEFT, at, astray: 'actions', primary: 'return' };
  const [next] = left;
  const isDue = next?.action.kind === 'command' && next.at <= cursor.time;
  return {
    at,
    astray: null,
    isPast: cursor.time > begins.time,
    actions: left.map(({ action }) => ({ ...action })),
    sets,
    primary: isDue ? 'send' : next || !isSet ? 'do' : 'next',
  };
}

/** People take their time and choose their own order, so only the actions count. Null if one wasn't asked for. */
function without(asked: readonly Acted[], done: readonly Acted[]): Acted[] | null {
  const left = [...asked];
  for (const { action } of done) {
    const place = left.findIndex((each) => isSameData(normalized(each.action), normalized(action)));
    if (place < 0) return null;
    left.splice(place, 1);
  }
  return left;
}

function normalized(action: Action): unknown {
  if (action.kind === 'partition') return action.groups.map((group) => group.toSorted((a, b) => a - b).join()).sort();
  return action.kind === 'command' ? { ...action, command: action.command.trim().replaceAll(/\s+/g, ' ') } : action;
}
