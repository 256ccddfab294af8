/**
 * Replays the schedule that broke a flow on a fixed version of it. The actors take their turns in the same order, and
 * each runs until it has come as close as it can to what it did before. Whatever is left then runs to its end.
 */
import type { FlowReplay } from '../../../shared/contract/flow/play.ts';
import type { IntendedEffect } from '../../../shared/contract/flow/flow.ts';
import { greatest } from '../../../shared/util/greatest.ts';
import { checkFlow, FLOW_LIMITS } from '../engine/check.ts';
import { Environment } from '../engine/environment.ts';
import type { FlowEvent } from '../engine/events.ts';
import { Fingerprints } from '../engine/fingerprints.ts';
import { expire, expiringIn } from '../engine/keyspace.ts';
import { encode } from '../engine/world.ts';
import { runnablesIn } from '../examine.ts';
import type { Runnable } from '../runnable.ts';
import { buildStory } from '../story.ts';
import { firstPosition, optionsAt, type FlowPosition } from './positions.ts';
import { followSchedule } from './schedule.ts';
import { describeTurn, type Turn } from './turns.ts';

/** A person waits for the replay, so each of its searches is small. */
const MAX_STATES = 2_000;

type Path = readonly (FlowPosition & Turn)[];

/**
 * Replays a schedule on the fixed flow. Returns undefined if the fixed flow can't run, or doesn't come to an end after
 * that schedule.
 * @param choices the schedule, as `playSchedule` takes it for the broken flow
 */
export function replaySchedule(
  texts: { readonly broken: string; readonly fixed: string },
  effect: IntendedEffect,
  choices: readonly number[],
): FlowReplay | undefined {
  const [fixed] = runnablesIn(texts.fixed, effect);
  if (!fixed) return undefined;
  const { program, judge } = fixed;
  // The clock's leaps are moves, and only a search finds out which there are.
  if (program.facts.has('clock')) checkFlow(program, judge, { ...FLOW_LIMITS, states: MAX_STATES });
  const { positions, runnable: broken } = followSchedule(texts.broken, effect, choices);
  const turns = positions.slice(1).map((each, index) => describeTurn(positions[index]!.world, each, broken.program));
  const run = [firstPosition(program)];
  for (const turn of turns) run.push(...imitateTurn(turn, run.at(-1)!, fixed));
  const rest = finishWork(run.at(-1)!, fixed);
  if (!rest) return undefined;
  run.push(...rest);
  const end = run.at(-1)!;
  return {
    story: buildStory([...run.flatMap(({ events }) => events), ...expireStaleKeys(end, fixed)], fixed),
    caption: describeReplay(end.faults, positions.at(-1)!.faults),
  };
}

/** Finds the fewest moves of a turn's actor that are most like that turn. There are none while the actor is blocked. */
function imitateTurn({ actor, fault, traits }: Turn, start: FlowPosition, runnable: Runnable): Path {
  const faults = start.faults + (fault ? 1 : 0);
  const isAllowed = (next: Path[number]): boolean =>
    next.actor === actor && next.faults <= faults && (!next.fault || next.fault === fault);
  const paths = [...explorePaths(start, runnable, isAllowed)]
    .map(({ path }) => path)
    .filter((path) => path.at(-1)?.fault === fault);
  return (
    greatest(paths, (path) => traits.filter((trait) => path.some((each) => each.traits.includes(trait))).length) ?? []
  );
}

function finishWork(start: FlowPosition, runnable: Runnable): Path | undefined {
  for (const { path, isEnd } of explorePaths(start, runnable, ({ move }) => !move!.fault && !move!.isRequest))
    if (isEnd) return path;
  return undefined;
}

/** Yields a path of allowed moves to each state, the shortest first. */
function* explorePaths(
  start: FlowPosition,
  runnable: Runnable,
  isAllowed: (next: Path[number]) => boolean,
): Iterable<{ readonly path: Path; readonly isEnd: boolean }> {
  const { program } = runnable;
  const seen = new Fingerprints();
  const queue: Path[] = [[]];
  for (const path of queue) {
    const position = path.at(-1) ?? start;
    const options = optionsAt(position, runnable)
      .map((next) => ({ ...next, ...describeTurn(position.world, next, program) }))
      .filter(isAllowed);
    yield { path, isEnd: options.length === 0 };
    for (const next of options) {
      encode(program, next.world, seen);
      // A fault has to stay in the replay, even if an ordinary move leads to the same state.
      if ((next.fault || seen.add(next.faults)) && queue.length < MAX_STATES) queue.push([...path, next]);
    }
  }
}

/** If only a TTL puts the run right, the replay shows the expiry, which is then a repair and not a fault. */
function expireStaleKeys({ world, faults }: FlowPosition, { program, judge }: Runnable): FlowEvent[] {
  const events: FlowEvent[] = [];
  const env = new Environment(program, { ...world }, events);
  const finding = judge.findingAt({ env, isStuck: false, hadFault: faults > 0, isSequential: false });
  if (finding?.repair === 'cache expiry') for (const slot of expiringIn(env)) expire(env, slot);
  return events.map((event) => ({ ...event, fault: undefined }));
}

function describeReplay(faults: number, originalFaults: number): string {
  const run = 'The run that broke the original, in the nearest order that this fix allows.';
  if (faults === originalFaults) return run;
  return `${run} ${originalFaults - faults === 1 ? 'One fault has' : 'Its faults have'} nothing left to strike at that point.`;
}
