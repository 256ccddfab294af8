import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { checkStarters } from '#authoring/check/starters.ts';
import { python } from '#course/grader/languages/language.ts';
import { childScript } from '../../course/grader/support.ts';
import { asPack, assemblePack, COUNTER } from '../publish/every-feature.ts';

describe('the check of starters', () => {
  it('skips a language whose toolchain is missing, says so, and still runs the others', async () => {
    const files = await assemblePack();
    // The solution only passes the sample's own tests.
    for (const name of ['exercise.json', 'tests/index.ts'])
      files.set(`${COUNTER}/${name}`, readFileSync(inProject(`samples/pack/${COUNTER}/${name}`)));
    files.delete(`${COUNTER}/tests/hidden/index.ts`);
    files.set(`${COUNTER}/starter/counter.ts`, files.get(`${COUNTER}/solution/counter.ts`));
    const problems = await checkStarters(asPack(files), {
      scripts: { grading: childScript },
      timeLimitFactor: 20,
      languages: [{ ...python, toolchain: { ...python.toolchain, atLeast: '99' } }],
    });
    assert.deepEqual(
      problems.map(({ message, isWarning = false }) => [isWarning, message.replace(/,.*/, '')]),
      [
        [true, "The starters in Python weren't run"],
        [false, 'The starter of "Durable counter" passes every case'],
      ],
    );
  });
});
