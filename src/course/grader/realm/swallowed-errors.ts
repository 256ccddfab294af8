import type { LearnerError } from './learner-error.ts';

/** An error that ended a task, a future or a promise of the learner's code, and failed no test. */
export interface SwallowedError {
  readonly error: LearnerError;
  /** Whether the code has fetched the error, and so may have handled it on purpose. */
  readonly isCaught: boolean;
}

/** The most errors to remember. */
const MAX_KEPT = 50;

/** Collects the swallowed errors of a realm. Errors with the same text and line count as one, whose last report holds. */
export class SwallowedErrors {
  private readonly all = new Map<string, SwallowedError & { readonly life: number }>();

  add(life: number, error: LearnerError, isCaught: boolean): void {
    const { all } = this;
    const [place] = error.frames;
    if (!place) return;
    const key = JSON.stringify([error.thrown.name, error.thrown.message, place.file, place.line]);
    if (all.size >= MAX_KEPT && !all.has(key)) {
      const [caught] = [...all].findLast(([, each]) => each.isCaught) ?? [];
      if (isCaught || caught === undefined) return;
      all.delete(caught);
    }
    all.set(key, { life, error, isCaught });
  }

  /** Lists the errors of this life and of all that began later, the oldest first. */
  listFrom(life: number): readonly SwallowedError[] {
    return [...this.all.values()].filter((each) => each.life >= life);
  }

  forgetFrom(life: number): void {
    for (const [key, each] of this.all) if (each.life >= life) this.all.delete(key);
  }
}
