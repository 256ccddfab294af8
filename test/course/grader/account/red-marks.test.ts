// @tag slow
/**
 * A mutant's patch says where its bug is, so it shows whether a red mark accuses a correct function. The report is in
 * .vscode-test/red-marks.txt.
 */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inProject } from '#scripts/lib/project.ts';
import { evidenceOf } from '#course/grader/account/account.ts';
import { sampleOf } from '#harness/sample.ts';
import { isReached } from '../../../transcripts/kit/reach.ts';
import { packExercises } from '../pack-exercises.ts';
import { sourceGrader } from '../support.ts';
import { findChangedFunctions } from './changed-functions.ts';

/** Most failures have no red mark, so a sample by position alone would hardly ever see one. */
const isAboutSync = ({ name }) => name.includes('sync');

const all = packExercises
  .filter(({ id }) => isReached(import.meta.filename, id))
  .flatMap((exercise) => exercise.mutants.map((mutant) => ({ exercise, ...mutant })));
const mutants = new Set([...sampleOf(all, 60), ...sampleOf(all.filter(isAboutSync), 3)]);

describe('a red mark', function () {
  this.timeout(300_000);
  const grader = sourceGrader({ reuse: true });
  const marks = [];

  after(() => {
    grader.dispose();
    const stray = marks.filter(({ isInPatch }) => !isInPatch).length;
    const summary = `${mutants.size} mutants, ${marks.length} red marks, ${stray} in another function than the patch`;
    mkdirSync(inProject('.vscode-test'), { recursive: true });
    writeFileSync(inProject('.vscode-test/red-marks.txt'), [summary, ...marks.map(({ text }) => text)].join('\n'));
    console.log(`    ${summary}`);
  });

  for (const { exercise, name } of mutants)
    it(`lies where the bug is, or where the code threw: ${exercise.id}, ${name}`, async () => {
      const [result] = (await exercise.gradeMutant(grader, name)).cases;
      assert.equal(result.state, 'failed');
      const sources = await exercise.mutant(name);
      const wrong = [];
      for (const { file, line, reason, isThrown } of listRedMarks(result)) {
        const { text } = sources.find(({ path }) => path === file);
        const changed = await findChangedFunctions(readFileSync(join(exercise.folder, 'solution', file), 'utf8'), text);
        const isInPatch = changed.some(([first, last]) => first <= line && line <= last);
        const code = text.split('\n')[line - 1].trim();
        const told = `${isInPatch ? 'in the patch' : 'ELSEWHERE'}: ${exercise.id}, ${name}, ${file}:${line} ${code} (${reason})`;
        marks.push({ isInPatch, text: told });
        if (!isInPatch && !isThrown) wrong.push(told);
      }
      assert.deepEqual(wrong, [], 'The test cites a lost write as the cause, but the bug is in another function.');
    });
});

function listRedMarks({ isAtFault, location, message, account }) {
  const writes = (account ? evidenceOf(account) : []).filter(
    ({ kind, finding, place }) => kind === 'write' && finding.isAtFault && place,
  );
  return [
    ...(isAtFault ? [{ ...location, reason: message.split('\n')[0], isThrown: true }] : []),
    ...writes.map(({ place, finding }) => ({ ...place, reason: finding.remark, isThrown: false })),
  ];
}
