/**
 * The wait for the tests of exercises, in each language. `--only java,race` chooses among the ids of languages,
 * exercises and situations.
 */
import { root } from '#scripts/lib/project.ts';
import {
  chooseIds,
  EXERCISES,
  findProblemWith,
  LANGUAGES,
  openVersion,
  prepare,
  SITUATIONS,
  waitForStep,
} from './lib/steps.ts';
import { headingOf, lineOf } from './lib/tables.ts';

export default async function* bench(leaveOut, only) {
  const rows = chooseIds(EXERCISES, only).flatMap((exercise) =>
    chooseIds(SITUATIONS, only).map((id) => ({ exercise, situation: SITUATIONS[id], seconds: new Map() })),
  );
  // An idle grader keeps processes ready, so the languages take turns.
  for (const languageId of chooseIds(LANGUAGES, only)) {
    const problem = await findProblemWith(languageId);
    if (problem !== undefined) {
      leaveOut(`the wait in ${LANGUAGES[languageId]}`, problem);
      continue;
    }
    const version = await openVersion(root, languageId);
    try {
      for (const { exercise, situation, seconds } of rows) {
        const trial = await prepare(version, exercise, languageId, situation);
        if (trial) seconds.set(languageId, (await waitForStep(version.grader, trial)).toFixed(1));
      }
    } finally {
      version.grader.dispose();
    }
  }
  yield headingOf('exercise and step', ...Object.values(LANGUAGES));
  for (const { exercise, situation, seconds } of rows) {
    const cells = Object.keys(LANGUAGES).map((id) => seconds.get(id) ?? '');
    if (seconds.size > 0) yield lineOf(`${EXERCISES[exercise]}: ${situation.title}`, ...cells);
  }
}
