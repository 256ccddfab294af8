// @tag slow
/** The three stages of the built-in capstone, whose files build on each other. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expectText } from '#harness/expected.ts';
import { packExercises } from './pack-exercises.ts';
import { sourceGrader } from './support.ts';

const [raftLog, service, snapshots, shards] = ['raft-log', 'kv-service', 'kv-snapshots', 'kv-shards'].map((name) =>
  packExercises.find(({ id }) => id === name),
);
const STEPS = [
  [service, snapshots],
  [snapshots, shards],
];

const read = ({ folder }, ...names) => readFileSync(path.join(folder, ...names), 'utf8');
const filesIn = ({ folder }, part) => globSync('*.*', { cwd: path.join(folder, part) });

describe('the capstone', () => {
  it('begins with the solution of raft-log', () => {
    assert.equal(read(service, 'starter/raft.ts'), read(raftLog, 'solution/index.ts'));
    const python = 'languages/python';
    assert.equal(read(service, python, 'starter/raft.py'), read(raftLog, python, 'solution/solution.py'));
  });

  it('begins each later stage with the solution of the one before', () => {
    for (const [earlier, later] of STEPS)
      for (const language of ['', 'languages/python'])
        for (const file of filesIn(earlier, path.join(language, 'solution')))
          assert.equal(
            read(later, language, 'starter', file),
            read(earlier, language, 'solution', file),
            `${later.id}: ${file}`,
          );
  });

  it('opens a failure with only the requests and faults that it needs', async () => {
    const grader = sourceGrader();
    const lines = [];
    const { entry, exports, limits } = service;
    const tests = await service.tests();
    const starter = service.files.map((file) => ({ path: file, text: read(service, 'starter', file) }));
    const request = { exerciseId: service.id, entry, exports, limits, tests };
    for (const [mutant, caseId] of [
      ['reads-from-memory', 'deposed-reads'],
      ['sessions-at-the-leader', 'retries'],
      ['counts-itself-before-sync', 'crash-points'],
      ['starter', 'serves'],
    ]) {
      const runs = [];
      const graded = {
        ...request,
        sources: mutant === 'starter' ? starter : await service.mutant(mutant),
        cases: [caseId],
      };
      const [{ seed }] = (await grader.grade(graded)).cases;
      await grader.grade(
        { ...graded, seed, record: { schedule: null } },
        { onEvent: (event) => event.kind === 'recorded' && runs.push(event.run) },
      );
      const { schedule, failure } = runs.at(-1);
      lines.push(
        `${mutant} in ${caseId}: ${schedule.length} of ${runs[0].schedule.length} requests and faults`,
        ...schedule.map(({ action }) => `  ${Object.values(action).join(' ')}`),
        failure.message,
        ...failure.evidence.map(
          ({ text, step }) => `  ${text}${step === failure.step ? ' (The run opens here.)' : ''}`,
        ),
        '',
      );
    }
    grader.dispose();
    await expectText(new URL('./capstone.txt', import.meta.url), lines.join('\n'));
  });
});
