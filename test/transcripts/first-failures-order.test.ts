// @tag second-half
/** The failure that a transcript in first-failures records has to be the first that the mutant's author meets. */
import assert from 'node:assert/strict';
import { packExercises } from '../course/grader/pack-exercises.ts';
import { sourceGrader } from '../course/grader/support.ts';
import { isReached } from './kit/reach.ts';
import { splitAtRecordedCase } from './kit/recorded-failures.ts';

describe('the cases before a recorded first failure', () => {
  it('exist for most mutants', () => {
    const counts = packExercises.flatMap((exercise) =>
      exercise.mutants.map(({ name }) => splitAtRecordedCase(exercise, name)[0].length),
    );
    assert.ok(counts.filter((count) => count > 0).length > counts.length / 2, 'The transcripts are misread.');
  });

  for (const exercise of packExercises.filter(({ id }) => isReached(import.meta.filename, id)))
    it(`pass in every mutant of ${exercise.id}`, async () => {
      const grader = sourceGrader({ reuse: true });
      const failures: string[] = [];
      try {
        for (const { name } of exercise.mutants) {
          const [earlier] = splitAtRecordedCase(exercise, name);
          const failure = earlier.length > 0 && (await exercise.firstFailure(grader, name, earlier));
          if (failure) failures.push(`${name} already fails ${failure.id}: ${failure.message}`);
        }
      } finally {
        grader.dispose();
      }
      assert.deepEqual(failures, [], `If that is intended: npm run transcripts -- first-failures/${exercise.id}`);
    });
});
