/** The positions of a run that a person schedules, and the shortest way from one to damage. */
import { breachAt, FLOW_LIMITS, type DamageFinding } from '../engine/check.ts';
import { Environment } from '../engine/environment.ts';
import type { FlowEvent } from '../engine/events.ts';
import { applyMove, Explorer, type Reached } from '../engine/explorer.ts';
import { Fingerprints } from '../engine/fingerprints.ts';
import type { FlowMove } from '../engine/move.ts';
import { faultMoves, ordinaryMoves } from '../engine/moves.ts';
import type { FlowProgram } from '../engine/program.ts';
import { encode, firstWorld, UNSENT, type World } from '../engine/world.ts';
import type { FlowFlaw } from '../judges.ts';
import type { Runnable } from '../runnable.ts';

export interface FlowPosition {
  readonly world: World;
  readonly faults: number;
  /** The move that led here, and what happened in it. */
  readonly move?: FlowMove;
  readonly events: readonly FlowEvent[];
}

/** A person waits for the answer after each move. */
const MAX_STATES_AHEAD = 5_000;

export function firstPosition(program: FlowProgram): FlowPosition {
  return { world: firstWorld(program), faults: 0, events: [] };
}

/** The positions one move later. Stored schedules are indexes into this list, so new kinds of moves come last. */
export function optionsAt(
  position: FlowPosition,
  { program }: Runnable,
  explorer = new Explorer(program),
): FlowPosition[] {
  // The search starts interchangeable requests in one order, but a person may begin with either.
  const requests = program.requests.map((request) => ({ ...request, isLikePrevious: false }));
  const [env, kinds] = [new Environment({ ...program, requests }, position.world), new Set(program.faults)];
  const moves = [...ordinaryMoves(env, kinds), ...(position.faults < FLOW_LIMITS.faults ? faultMoves(env, kinds) : [])];
  const outcomes: Reached[] = [];
  explorer.takeAll(position, moves, outcomes);
  const isOutOfTurn = ({ world: { answers } }: FlowPosition): boolean =>
    program.requests.some(
      ({ isLikePrevious }, at) =>
        isLikePrevious && answers[at - 1] === UNSENT && position.world.answers[at] === UNSENT && answers[at] !== UNSENT,
    );
  return outcomes
    .flatMap(({ world, faults, before }) => {
      const events: FlowEvent[] = [];
      applyMove(program, position.world, before!.move, events, before!.choices);
      // To a person, a statement is one move.
      const isPartial = events.some((event) => event.kind === 'step' && event.variant === 'between locks');
      return isPartial ? [] : { world, faults, move: before!.move, events };
    })
    .toSorted((one, other) => Number(isOutOfTurn(one)) - Number(isOutOfTurn(other)));
}

export function damageAt(
  { world, faults }: FlowPosition,
  options: readonly FlowPosition[],
  { program, judge }: Runnable,
): DamageFinding<FlowFlaw> | undefined {
  const isStuck = world.attempts.length > 0 && !options.some(({ move }) => move!.isProgress);
  return breachAt({ env: new Environment(program, world), isStuck, hadFault: faults > 0, isSequential: false }, judge);
}

/** The fewest choices that do damage. It's "none" only if every run from here was searched. */
export function findWayToDamage(start: FlowPosition, runnable: Runnable): readonly number[] | 'none' | 'unknown' {
  const [explorer, seen] = [new Explorer(runnable.program), new Fingerprints()];
  const queue = [{ position: start, choices: [] as number[] }];
  for (const { position, choices } of queue) {
    if (queue.length > MAX_STATES_AHEAD) return 'unknown';
    const options = optionsAt(position, runnable, explorer);
    try {
      if (damageAt(position, options, runnable)) return choices;
    } catch (error) {
      explorer.drop(error);
    }
    for (const [choice, next] of options.entries()) {
      encode(runnable.program, next.world, seen);
      if (seen.add(next.faults)) queue.push({ position: next, choices: [...choices, choice] });
    }
  }
  return explorer.gap ? 'unknown' : 'none';
}
