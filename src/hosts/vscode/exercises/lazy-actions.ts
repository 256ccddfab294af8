/** Loads the actions for exercises when the first one is used, to keep activation small. */
import type { ActionServices, ExerciseActions } from './actions.ts';
import { PENDING_START } from './state-keys.ts';

export type Exercises = Pick<ExerciseActions, keyof ExerciseActions>;

export function lazyExercises(services: ActionServices): Exercises {
  let loading: Promise<ExerciseActions> | undefined;
  const load = (): Promise<ExerciseActions> =>
    (loading ??= import('./actions.ts').then((loaded) => new loaded.ExerciseActions(services)));
  return {
    // Every activation asks for this.
    resume: async () => (services.globalState.get(PENDING_START) === undefined ? undefined : (await load()).resume()),
    start: async (ref) => (await load()).start(ref),
    open: async (ref) => (await load()).open(ref),
    preview: async (ref) => (await load()).preview(ref),
    active: async () => (await load()).active(),
    programAt: async (file) => (await load()).programAt(file),
    run: async (ref) => (await load()).run(ref),
    runAt: async (file) => (await load()).runAt(file),
    openInstructions: async (copy) => (await load()).openInstructions(copy),
    openInstructionsAt: async (file) => (await load()).openInstructionsAt(file),
    showHint: async (copy, caseId) => (await load()).showHint(copy, caseId),
    showSolution: async (copy) => (await load()).showSolution(copy),
    refreshPage: async () => (await loading)?.refreshPage(),
    showSolved: async (found) => (await load()).showSolved(found),
    openSolution: async (ref) => (await load()).openSolution(ref),
  };
}
