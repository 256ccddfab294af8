/**
 * The latest test results of each copy of an exercise. The learner's progress has one record for the whole exercise,
 * which can't tell a solved copy from a fresh one in another language.
 */
import * as v from 'valibot';
import type { CaseResult } from '../../../course/grader/verdict.ts';
import { exerciseKey } from '../../../course/progress/exercises.ts';
import { caseStates, recordGrade } from '../../../course/progress/progress.ts';
import type { ProgressService } from '../course/progress-service.ts';
import type { GlobalState } from '../exercises/whereabouts.ts';
import type { GradableCopy } from './items.ts';

export type CaseStates = Readonly<Record<string, CaseResult['state']>>;

const Stored = v.record(v.string(), v.picklist(['passed', 'failed', 'errored', 'skipped']));

export class CopyResults {
  private readonly state: GlobalState;
  private readonly progress: ProgressService;

  constructor(state: GlobalState, progress: ProgressService) {
    this.state = state;
    this.progress = progress;
  }

  /** A copy from another computer or an earlier version has no record of its own, and gets that of its exercise. */
  of(copy: GradableCopy): CaseStates {
    const ofExercise = caseStates(this.progress.current, exerciseKey(copy.found.exercise));
    const stored = this.state.get(keyOf(copy));
    if (!v.is(Stored, stored)) return ofExercise;
    // Resetting the progress takes back the results of every copy, and so does an update of a class's tests.
    return Object.fromEntries(Object.entries(stored).filter(([id]) => id in ofExercise));
  }

  /** Stores results for the copy, and in the learner's progress. */
  async record(copy: GradableCopy, states: CaseStates): Promise<void> {
    const { exercise } = copy.found;
    const caseIds = exercise.cases.map(({ id }) => id);
    const results = Object.entries(states).map(([id, state]) => ({ id, state }));
    await this.state.update(keyOf(copy), { ...this.of(copy), ...states });
    await this.progress.update((before, now) => recordGrade(before, exerciseKey(exercise), caseIds, results, now));
  }

  async clear(copy: GradableCopy): Promise<void> {
    await this.state.update(keyOf(copy), {});
  }
}

export function isFailure(state: CaseResult['state'] | undefined): boolean {
  return state === 'failed' || state === 'errored';
}

function keyOf({ folder }: GradableCopy): string {
  return `exerciseResults/${folder.toString()}`;
}
