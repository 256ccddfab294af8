// @tag slow
/**
 * What a learner reads first about each wrong solution, below its bug. In a diff, check that the message and the hint
 * still lead to that bug. The first failure is often in an earlier case than the one that the mutant names.
 *
 * Each mutant begins at the case that its transcript records, because most of the time would go into the cases before
 * it. first-failures-order.test.ts runs those.
 */
import assert from 'node:assert/strict';
import { instructionWording } from '#course/grader/languages/instructions.ts';
import { formatHint } from '#course/grader/story.ts';
import { packExercises } from '../course/grader/pack-exercises.ts';
import { sourceGrader } from '../course/grader/support.ts';
import { rewrites } from '#harness/expected.ts';
import { splitAtRecordedCase } from './kit/recorded-failures.ts';
import { transcripts } from './kit/transcript.ts';

const exercises = new Map(packExercises.map((exercise) => [exercise.id, exercise]));
const ids = [...exercises.keys()];

transcripts('./first-failures', ids, firstFailures, { subjectOf: (exercise) => ({ exercise }) });

async function* firstFailures(exerciseId) {
  const exercise = exercises.get(exerciseId);
  const wording = instructionWording(undefined, exercise.entry, []);
  const grader = sourceGrader({ reuse: true });
  try {
    for (const { name, bug } of exercise.mutants) {
      const [earlier, rest] = splitAtRecordedCase(exercise, name);
      const failure = await exercise.firstFailure(grader, name, rewrites ? [...earlier, ...rest] : rest);
      // Accepting the transcript must not hide a bug that passes, or that runs into a limit first.
      assert.equal(failure?.state, 'failed', `${name}: ${failure?.message ?? 'It passes.'}`);
      const testCase = exercise.cases.find(({ id }) => id === failure.id);
      const hint = formatHint(failure, testCase, wording);
      yield `\n=== ${name}: ${bug}`;
      yield `${failure.id}: ${failure.message}`;
      if (hint) yield hint;
    }
  } finally {
    grader.dispose();
  }
}
