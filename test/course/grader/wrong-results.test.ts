// @tag second-half
/** Whatever a learner's method returns, the built-in tests give a verdict, and never crash. */
import assert from 'node:assert/strict';
import { ExpectationError } from '#course/grader/grading/failures.ts';
import { checkResult } from '#course/grader/grading/result-shapes.ts';
import { LearnerError } from '#course/grader/realm/learner-error.ts';
import { decode, encode } from '#course/grader/realm/wire.ts';
import { sampleOf } from '#harness/sample.ts';
import { isReached } from '../../transcripts/kit/reach.ts';
import { packExercises, type PackExercise } from './pack-exercises.ts';
import { openExercise, spoil } from './wrong-results.ts';

describe('a result of the wrong shape', function () {
  this.timeout(600_000);
  for (const exercise of sampleOf(packExercises.filter(({ id }) => isReached(import.meta.filename, id))))
    it(`crashes no test of ${exercise.id}`, async () => assert.deepEqual(await findCrashes(exercise), []));

  it('is the learner’s failure on whichever call it comes', async () => {
    const { run } = await openExercise(packExercises.find(({ id }) => id === 'event-store'));
    let calls = 0;
    const spoilCall = (index: number): unknown => {
      calls = 0;
      return run('decides-again', (method, text) =>
        method === 'EventStore.handle' && calls++ === index ? encode(undefined) : text,
      );
    };
    assert.equal(spoilCall(Infinity), undefined);
    const errors = Array.from({ length: calls }, (_, index) => spoilCall(index)).filter(Boolean);
    assert.ok(errors.every((error) => error instanceof ExpectationError));
    assert.ok(errors.some(({ message }) => message === 'handle() has to return a list, but it returned nothing.'));
  });
});

describe('a result of the right shape with invented content', () => {
  it('fails the replicas of vector-clocks', async () => {
    const { run } = await openExercise(packExercises.find(({ id }) => id === 'vector-clocks'));
    const error = run('no-lost-edit', (_, text) => text.replace('"edit ', '"other '));
    assert.partialDeepStrictEqual(
      { ...(error as object) },
      { message: 'reconcile() returned a version that it wasn’t given.' },
    );
  });
});

/**
 * Spoils each method's last new result in each case, so its earlier calls are right. All mistakes that the declared
 * shapes reject take the same way, so each case tries one of them. Every other mistake is tried once in the exercise.
 */
async function findCrashes(exercise: PackExercise): Promise<string[]> {
  const { run, shapes } = await openExercise(exercise);
  const crashes: string[] = [];
  const tried = new Set<string>();
  const uncalled = new Set(Object.keys(shapes).map((name) => name.replace(/\?$/, '')));
  for (const { id } of exercise.cases) {
    const results = new Map<string, Set<string>>();
    const failure = run(id, (method, text) => {
      results.set(method, (results.get(method) ?? new Set<string>()).add(text));
      return text;
    });
    assert.equal(failure, undefined, id);
    for (const [method, texts] of results) {
      uncalled.delete(method);
      // A shape that rejects a right result would blame the learner for a bug in the test.
      for (const text of texts) assert.equal(checkResult(shapes, method, decode(text)), undefined);
      const last = [...texts].at(-1);
      for (const [mistake, wrong] of spoil(decode(last))) {
        const attempt = `${method} ${checkResult(shapes, method, wrong) ? id : mistake}`;
        if (tried.has(attempt)) continue;
        tried.add(attempt);
        const error = run(id, (name, text) => (name === method && text === last ? encode(wrong) : text));
        if (error && !(error instanceof ExpectationError || error instanceof LearnerError))
          crashes.push(`${id}, ${method}: ${mistake}: ${(error as Error).message}`);
      }
    }
  }
  assert.deepEqual([...uncalled], [], 'resultShapes names a method that no case calls.');
  return crashes;
}
