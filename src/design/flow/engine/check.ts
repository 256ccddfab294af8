/** Searches every interleaving of a program, with more and more faults, so that the simplest failure is found first. */
import type { FlowFault } from '../../../shared/contract/flow.ts';
import {
  movesTo,
  statesOf,
  type Reached,
  type TransitionSystem,
} from '../../../engine/check/search/transition-system.ts';
import { Scene, type FlowEvent } from './events.ts';
import { faultMoves, ordinaryMoves, type Move } from './moves.ts';
import type { Program, Repair } from './program.ts';
import { encode, firstWorld, type World } from './world.ts';

export interface FlowLimits {
  /** In one run. A race doesn't count. */
  readonly faults: number;
  readonly states: number;
}

export const FLOW_LIMITS: FlowLimits = { faults: 2, states: 200_000 };

/** A state, and what a judge has to know about the way there. */
export interface Moment {
  readonly scene: Scene;
  /** Whether attempts are running, and none can go on. */
  readonly isStuck: boolean;
  readonly hadFault: boolean;
  readonly isSequential: boolean;
}

/** Damage that the search has found in a run of a flow. */
export interface DamageFinding<Damage> {
  /** Missing if a refund has already undone it. */
  readonly damage: Damage | undefined;
  /** What puts it right later, if anything does. */
  readonly repair?: Repair | undefined;
}

/** What has to hold. */
export interface Judge<Damage> {
  readonly findingAt: (moment: Moment) => DamageFinding<Damage> | undefined;
  readonly allowsRepairs: boolean;
  /** What some run has to reach, so that doing nothing doesn't pass. */
  readonly goals: readonly { readonly isReached: (scene: Scene) => boolean; readonly otherwise: Damage }[];
}

export interface Counterexample<Damage> extends DamageFinding<Damage> {
  readonly events: readonly FlowEvent[];
  readonly end: World;
  /** Whether it needs two things to happen at once. */
  readonly needsRace: boolean;
}

export type FlowResult<Damage> = {
  readonly states: number;
  /** The faults that could strike somewhere. */
  readonly applied: ReadonlySet<FlowFault>;
} & (
  | { readonly verdict: 'safe' }
  /** Only a repair makes it right, and the judge allows that. */
  | { readonly verdict: 'eventually right'; readonly repairs: readonly Repair[] }
  | { readonly verdict: 'unsafe'; readonly counterexample: Counterexample<Damage> }
  /** The search hit its limit. Runs with fewer than `faults` faults were all searched, and are right. */
  | { readonly verdict: 'undecided'; readonly faults: number }
);

interface Visit extends Moment {
  readonly reached: Reached<World, Move>;
}

/**
 * Searches the runs of a flow for damage.
 * @throws NotModeled if a run leaves what the model covers
 */
export function checkFlow<Damage>(
  program: Program,
  judge: Judge<Damage>,
  limits: FlowLimits = FLOW_LIMITS,
): FlowResult<Damage> {
  const repaired = new Map<Repair, Counterexample<Damage>>();
  const applied = new Set<FlowFault>();
  let { goals } = judge;
  let states = 0;
  let longest: Visit | undefined;
  for (const visit of search(program, limits.faults, applied)) {
    if (states === limits.states) return { verdict: 'undecided', faults: visit.reached.faults, states, applied };
    states++;
    if (visit.isSequential) longest = visit;
    if (goals.length > 0) goals = goals.filter(({ isReached }) => !isReached(visit.scene));
    const finding = judge.findingAt(visit);
    if (!finding || (finding.repair && repaired.has(finding.repair))) continue;
    const counterexample = counterexampleAt(visit, finding);
    if (!finding.repair) return { verdict: 'unsafe', counterexample, states, applied };
    repaired.set(finding.repair, counterexample);
  }
  if (goals[0])
    return {
      verdict: 'unsafe',
      counterexample: counterexampleAt(longest!, { damage: goals[0].otherwise }),
      states,
      applied,
    };
  const [first] = repaired.values();
  if (!first) return { verdict: 'safe', states, applied };
  if (!judge.allowsRepairs) return { verdict: 'unsafe', counterexample: first, states, applied };
  return { verdict: 'eventually right', repairs: [...repaired.keys()], states, applied };
}

/** Visits every state. One request at a time comes first, because logic that is wrong needs no race to show. */
export function* search(program: Program, maxFaults: number, applied = new Set<FlowFault>()): Generator<Visit> {
  for (const isSequential of program.faults.length > 0 ? [true, false] : [true]) {
    const faults = new Set(isSequential ? [] : program.faults);
    const system: TransitionSystem<World, Move> = {
      initial: firstWorld(program),
      moves: (world) => ordinaryMoves(new Scene(program, world), faults),
      faults: (world) => faultMoves(new Scene(program, world), faults),
      apply: (before, move) => {
        const world = after(program, before, move);
        if (world && move.fault) applied.add(move.fault);
        return world;
      },
      encode: (world, into) => encode(program, world, into),
    };
    for (const { reached, enabled } of statesOf(system, isSequential ? 0 : maxFaults)) {
      const { length } = reached.state.attempts;
      if (length > 1 && faults.has('race')) applied.add('race');
      const isStuck = length > 0 && !enabled.some(({ isProgress }) => isProgress);
      yield { reached, scene: new Scene(program, reached.state), isStuck, hadFault: reached.faults > 0, isSequential };
    }
  }
}

const MAX_PLAIN_MOVES = 100;

/** The first request and all that follows from it, with nothing in its way. */
export function plainRun(program: Program): readonly FlowEvent[] {
  const events: FlowEvent[] = [];
  let world = firstWorld(program);
  for (let count = 0; count < MAX_PLAIN_MOVES; count++) {
    const before = world;
    const move = ordinaryMoves(new Scene(program, before), new Set()).find(
      (each) => (count === 0 || each.isProgress) && after(program, before, each),
    );
    if (!move) break;
    world = after(program, before, move, events)!;
  }
  return events;
}

/** The world after a move, or undefined if the move has to wait. */
export function after(program: Program, before: World, move: Move, events?: FlowEvent[]): World | undefined {
  const world = { ...before };
  return move.make(new Scene(program, world, events)) === false ? undefined : world;
}

function counterexampleAt<Damage>(
  { reached, scene: { program }, isSequential }: Visit,
  finding: DamageFinding<Damage>,
): Counterexample<Damage> {
  const events: FlowEvent[] = [];
  const end = movesTo(reached).reduce((world, move) => after(program, world, move, events)!, firstWorld(program));
  return { ...finding, events, end, needsRace: !isSequential && reached.faults === 0 };
}
