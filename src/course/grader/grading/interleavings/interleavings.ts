/**
 * `t.interleavings` pauses a thread at each point in turn. Seed 1 is the run without a pause, and each later seed pauses
 * at the next point.
 */
import { SeededFailure } from '../failures.ts';
import type { ThreadLog } from './thread-log.ts';

/** The most points to try. The built-in exercises have fewer than 200 in any scenario. */
const MAX_POINTS = 1_000;

export interface PausedRun {
  readonly log: ThreadLog;
  /** Undefined if the run has passed. */
  readonly failure: unknown;
}

/** An `aloud` run may be the test's failure, and so may a `traced` one. A `quiet` one leaves nothing behind. */
type PlayPoint = (point: number, mode: 'aloud' | 'quiet' | 'traced') => PausedRun;

/** What passing runs have covered. */
export interface Coverage {
  readonly points: number;
  readonly isComplete: boolean;
}

/**
 * @param only the one seed to play. Such a replay is no search, so it covers no points
 * @throws SeededFailure
 */
export function tryInterleavings(play: PlayPoint, only: number | undefined): Coverage {
  const hasPaused = (point: number): boolean => {
    const run = play(point, 'aloud');
    if (run.failure !== undefined) throw explain(play, point, run, only === undefined);
    return run.log.find('paused') !== undefined;
  };
  if (only !== undefined) {
    hasPaused(only - 1);
    return { points: 0, isComplete: false };
  }
  for (let point = 0; point <= MAX_POINTS; point++)
    if (!hasPaused(point) && point > 0) return { points: point - 1, isComplete: true };
  return { points: MAX_POINTS, isComplete: false };
}

/**
 * Finds the stretch of neighboring points at which a pause fails. The step before it is the one that the thread relied
 * on, and the step at its end is the one that came too late. The run that pauses at the end has both, so it's the one
 * that the learner gets.
 * @param isFirst whether all earlier points have passed. Otherwise this is a replay, and the point is the stretch's end
 */
function explain(play: PlayPoint, point: number, run: PausedRun, isFirst: boolean): SeededFailure {
  const thread = run.log.find('paused')?.thread;
  const failsToo = (other: number): boolean => {
    if (thread === undefined || run.log.isDataRace || other < 1 || other > MAX_POINTS) return false;
    const { failure, log } = play(other, 'quiet');
    return failure !== undefined && !log.isDataRace && log.find('paused')?.thread === thread;
  };
  let [first, last] = [point, point];
  if (isFirst) while (failsToo(last + 1)) last++;
  else while (failsToo(first - 1)) first--;
  const shown = play(last, 'traced');
  shown.log.firstFailing = first;
  return new SeededFailure(last + 1, shown.failure ?? run.failure);
}

/** Says what a passing case has tried. It's empty if no point was covered. */
export function describeCoverage(all: readonly Coverage[]): string {
  const points = all.reduce((sum, each) => sum + each.points, 0);
  if (points === 0) return '';
  const rest = all.every(({ isComplete }) => isComplete) ? '' : ' Later points weren’t tried.';
  return `No race found in ${points} ${points === 1 ? 'run' : 'runs'}, each of which paused one thread at a different point.${rest}`;
}
