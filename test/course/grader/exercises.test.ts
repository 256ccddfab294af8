// @tag second-half
/**
 * Checks that only the built-in exercises have to pass: enough mutants, and more correct solutions
 * (test/fixtures/lab/alternatives), only for the tests. The checks for the exercises of any pack are in
 * test/authoring/check/core-pack.test.ts.
 */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { carriedOver } from '#course/grader/carried-over.ts';
import type { Verdict } from '#course/grader/verdict.ts';
import { sampleOf } from '#harness/sample.ts';
import { isReached } from '../../transcripts/kit/reach.ts';
import { packExercises } from './pack-exercises.ts';
import { sourceGrader } from './support.ts';

const alternatives = inProject('test/fixtures/lab/alternatives');
/** The folders for an exercise: `raft-log` and `raft-log.noop`, if there are any. */
const stylesOf = (id: string): readonly string[] =>
  readdirSync(alternatives).filter((folder) => folder === id || folder.startsWith(`${id}.`));
const filesOf = ({ folder, files }, part) =>
  files.map((path) => ({ path, text: readFileSync(`${folder}/${part}/${path}`, 'utf8') }));
const tried = sampleOf(packExercises.filter(({ id }) => stylesOf(id).length > 0));

describe('the exercises of the built-in packs', () => {
  const grader = sourceGrader({ reuse: true });
  after(() => grader.dispose());

  it('are found', () => assert.ok(packExercises.length >= 2));

  it('name the smallest load that a capacity plan is wrong for', async () => {
    const calculator = packExercises.find(({ id }) => id === 'capacity-calculator')!;
    const { cases } = await calculator.grade(grader, `${calculator.folder}/starter`);
    assert.deepEqual(
      cases.at(-1)?.account?.events.map(({ sentence }) => sentence),
      [
        "planFor([ { kind: 'strong read', itemBytes: 1024, perSecond: 1, hottestShare: 0 } ], []) returns { table: { read: 0, write: 0 }, indexes: {}, monthly: { read: 0, write: 0 }, heat: { read: 0, write: 0 } }.",
      ],
    );
  });

  for (const exercise of packExercises) {
    describe(exercise.id, () => {
      const failures = (verdict: Verdict): string[] =>
        verdict.cases
          .filter(({ state }) => state !== 'passed')
          .map(({ id, state, message }) => `${id} ${state}: ${message}`);

      const earlier =
        exercise.continues && packExercises.find(({ id }) => id === exercise.continues?.split('/').at(-1));
      if (earlier) {
        it("the files that a learner takes over fail, and don't crash", async () => {
          const own = carriedOver(filesOf(earlier, 'solution'), exercise);
          const added = filesOf(exercise, 'starter').filter(({ path }) => own.every((file) => file.path !== path));
          const verdict = await exercise.gradeIn(grader, undefined, [...own, ...added]);
          assert.deepEqual(verdict.outcome, { kind: 'completed' });
          const states = new Set(verdict.cases.map(({ state }) => state)).add('passed');
          assert.deepEqual(states, new Set(['passed', 'failed']), failures(verdict).join('\n'));
        });
      }

      it('there are at least four mutants, each of which differs from the solution', async () => {
        assert.ok(exercise.mutants.length >= 4);
        const solution = filesOf(exercise, 'solution');
        for (const { name } of exercise.mutants) assert.notDeepEqual(await exercise.mutant(name), solution, name);
      });

      if (tried.includes(exercise) && isReached(import.meta.filename, exercise.id)) {
        for (const style of stylesOf(exercise.id)) {
          it(`a correct solution in another style passes: ${style}`, async () => {
            const verdict = await exercise.grade(grader, `${alternatives}/${style}`);
            assert.deepEqual([verdict.outcome, failures(verdict)], [{ kind: 'completed' }, []]);
          });
        }
      }
    });
  }
});
