/** Finds the two steps that make up a race, if the runs show them. */
import type { ThreadStep } from '../../realm/interleaving.ts';
import type { ThreadLog } from './thread-log.ts';

export interface RacingSteps {
  readonly first: ThreadStep;
  readonly second: ThreadStep;
  /** What other threads did to the same things during the pause. */
  readonly between: readonly ThreadStep[];
}

export function findRacingSteps(log: ThreadLog): RacingSteps | undefined {
  const { steps, events, firstFailing = 0, isDataRace } = log;
  const [paused, resumed] = [log.find('paused'), log.find('resumed')];
  if (!paused || !resumed) return undefined;
  const all = events.map(({ event }) => event);
  const [pausedAt, resumedAt] = [all.indexOf(paused), all.indexOf(resumed)];
  const stepsIn = (from: number, to?: number): readonly ThreadStep[] =>
    all.slice(from, to).filter((event) => 'cells' in event);
  const isOwn = ({ thread }: ThreadStep): boolean => thread === paused.thread;
  const [before, during, after] = [
    stepsIn(0, pausedAt).filter(isOwn),
    stepsIn(pausedAt, resumedAt),
    stepsIn(resumedAt).filter(isOwn),
  ];
  const [closing] = after;
  if (isDataRace) {
    const visit = steps[log.find('race')!.step];
    return visit && closing && { first: visit, second: closing, between: [] };
  }
  const conflictsOf = (step: ThreadStep): readonly ThreadStep[] => during.filter((other) => conflict(step, other));
  // Each of these steps is followed by a failing pause.
  const stretch = before.filter(({ point }) => point > 0 && point >= firstFailing - 1);
  // A pause right after taking a lock fails if the lock is fair, because it then changes hands at its release.
  const opening =
    stretch[0]?.kind === 'lock'
      ? stretch.findLast(({ kind }) => kind === 'unlock')
      : stretch.find((step) => step.kind === 'unlock' || conflictsOf(step).length > 0);
  if (!opening || !closing || (closing.kind !== 'lock' && conflictsOf(closing).length === 0)) return undefined;

  // Where a lock ends or begins, the check and the write are inside the critical section.
  const checks =
    opening.kind === 'unlock' ? sectionOf(before.slice(0, before.indexOf(opening)).reverse(), 'lock') : [opening];
  const acts = closing.kind === 'lock' ? sectionOf(after.slice(1), 'unlock') : [closing];
  const pairs = checks.flatMap((check) =>
    acts.flatMap((act) =>
      check.kind === 'read' && act.kind === 'write' && conflict(check, act) && conflictsOf(check).length > 0
        ? [[check, act] as const]
        : [],
    ),
  );
  const [check, act] = pairs[0] ?? [opening, closing];
  // If the section changes several shared things, the runs don't show which write does the harm.
  const isSoleAct = acts.every((step) => step.kind !== 'write' || overlap(step, act) || conflictsOf(step).length === 0);
  // Without that write, they show the check only if no other line has read something that is stale now.
  const isSoleCheck = checks.every(
    (step) =>
      step.kind !== 'read' || step.stack === check.stack || overlap(step, check) || conflictsOf(step).length === 0,
  );
  const [first, second] = [isSoleAct || isSoleCheck ? check : opening, isSoleAct ? act : closing];
  return { first, second, between: during.filter((other) => conflict(first, other) || conflict(second, other)) };
}

export function overlap(one: ThreadStep, other: ThreadStep): boolean {
  return one.cells.some((cell) => other.cells.includes(cell));
}

function conflict(one: ThreadStep, other: ThreadStep): boolean {
  const kinds = [one.kind, other.kind];
  return overlap(one, other) && kinds.includes('write') && kinds.every((kind) => kind === 'read' || kind === 'write');
}

function isLocking({ kind }: ThreadStep): boolean {
  return kind === 'lock' || kind === 'unlock';
}

/**
 * The steps from one end of a critical section to its other end, with those of nested sections.
 * @param end the kind of the step at that other end
 */
function sectionOf(steps: readonly ThreadStep[], end: 'lock' | 'unlock'): readonly ThreadStep[] {
  let depth = 1;
  const length = steps.findIndex((step) => isLocking(step) && (depth += step.kind === end ? -1 : 1) === 0);
  return length < 0 ? steps : steps.slice(0, length);
}
