/**
 * Grades the wrong solutions of the built-in exercises, and writes .vscode-test/exercise-mutants.md:
 *
 *   node scripts/exercise-mutants.ts [EXERCISE …]     only these, such as raft-log
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { packExercises } from '../test/course/grader/pack-exercises.ts';
import { sourceGrader } from '../test/course/grader/support.ts';
import { exerciseMutantsPage, keyOf } from './lib/exercise-mutants.ts';
import { cacheFolder } from './lib/project.ts';

const pageFile = path.join(cacheFolder, 'exercise-mutants.md');

const names = process.argv.slice(2);
const unknown = names.find((name) => !packExercises.some(({ id }) => id === name));
if (unknown !== undefined)
  throw new Error(`There is no exercise "${unknown}"; there are ${packExercises.map(({ id }) => id).join(', ')}.`);

const chosen = packExercises.filter(({ id }) => names.length === 0 || names.includes(id));
const seeds = new Map<string, string>();
const grader = sourceGrader({ warm: true });
try {
  for (const exercise of chosen) {
    const failing = (await exercise.grade(grader, 'solution')).cases.find(({ state }) => state !== 'passed');
    if (failing) throw new Error(`The solution of ${exercise.id} fails ${failing.id}: ${failing.message}`);
    const reasons = new Map<string, string>();
    for (const { name, failsCase } of exercise.mutants) {
      const [result] = (await exercise.gradeMutant(grader, name)).cases;
      if (result?.state !== 'failed')
        throw new Error(`${failsCase} doesn't catch ${keyOf(exercise.id, name)}: ${result?.message}`);
      seeds.set(keyOf(exercise.id, name), String(result.seed ?? '–'));
      // For simulated nodes, the failing run shows the reason. Otherwise the message has to.
      if (result.hasRun) continue;
      const reason = JSON.stringify([failsCase, result.message, result.expected, result.actual]);
      const other = reasons.get(reason);
      if (other !== undefined) throw new Error(`Learners are told the same of ${name} and ${other}: ${reason}`);
      reasons.set(reason, name);
    }
    console.log(`${exercise.title}: ${exercise.mutants.length} caught`);
  }
} finally {
  grader.dispose();
}
mkdirSync(cacheFolder, { recursive: true });
writeFileSync(pageFile, exerciseMutantsPage(chosen, seeds));
console.log(`The report is in ${pageFile}`);
