// @tag second-half
import assert from 'node:assert/strict';
import { readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { programChild } from '#scripts/lib/lab-child.ts';
import { inProject } from '#scripts/lib/project.ts';
import { scenarioWorker } from '#scripts/lib/scenario-worker.ts';
import { createPoolFor, withProgramFrom } from '#programs/own-code/worker-pool.ts';
import { Programs } from '#programs/own-code/programs.ts';
import { mergeBatchResults, type BatchResult, type BatchTally } from '#simulation/scenario/batch.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { Disk } from '../../transcripts/kit/disk.ts';

const FIXTURES = inProject('test/fixtures/programs');

const scenario = (program: string, term: string) => `scenario "One leader"
system "${program}" { nodes 3 }
seeds 1..2
until 2s
at 1s { crash one of role leader }
always "A term has one leader.": for each role leader as L: number of role leader that have ${term} = ${term} of L <= 1
eventually: some server is leader
`;

describe('scenarios of programs', () => {
  const programs = new Programs({ script: programChild(), answerSeconds: 0.5 });
  after(() => programs.dispose());

  async function tally(text: string, runner = programs): Promise<BatchTally> {
    const scene = withProgramFrom(FIXTURES, compileOrThrow(text));
    const pool = createPoolFor({ script: scenarioWorker(), scenes: [scene], size: 1 }, () => runner);
    const results: BatchResult[] = [];
    try {
      await pool.carryOut([{ scene: 0, seeds: { ...scene.seeds, step: 1 } }], (result) => results.push(result));
    } finally {
      pool.stop();
    }
    return mergeBatchResults(1, results)[0]!;
  }

  it('pass for a correct one, which may be a folder', async () => {
    const solution = path.relative(FIXTURES, inProject('exercises/core/topics/raft/exercises/raft-election/solution'));
    const { failed, shown } = await tally(scenario(`./${solution.replaceAll(path.sep, '/')}`, 'term'));
    assert.deepEqual(failed, []);
    assert.deepEqual(
      shown?.map(({ kind, name, holds }) => [kind, name, ...holds].join(' ')),
      [
        'field log list',
        'field role text',
        'field term number',
        'field votedFor number',
        'message heartbeat',
        'message request-vote',
        'message vote',
        'role candidate',
        'role follower',
        'role leader',
        'timer election',
        'timer heartbeat',
      ],
    );
  });

  for (const file of ['eager.ts', 'eager.py'])
    it(`fail for a wrong one: ${file}`, async () => {
      const { failed, shown = [] } = await tally(scenario(`./${file}`, 'current-term'));
      const fields = shown.filter(({ kind }) => kind === 'field').map(({ name }) => name);
      assert.deepEqual(fields, ['currentTerm', 'role'], 'Private fields stay private.');
      assert.deepEqual(
        failed.map(({ seed, failures }) => [seed, ...failures.map(({ what }) => what)]),
        [
          [1, 'A term has one leader.'],
          [2, 'A term has one leader.'],
        ],
      );
    });

  it('end if a program never returns, or if it leaves a rejection unhandled', async () => {
    await assert.rejects(tally(scenario('./never-returns.ts', 'term')), {
      message: "Loop.onStart doesn't return: is there a loop that never ends?",
    });
    await assert.rejects(tally(scenario('./never-returns.py', 'term')), {
      message: "Your code doesn't return: is there a loop that never ends?",
    });
    await assert.rejects(tally(scenario('./rejects.ts', 'term')), {
      message: 'Error: lost (an unhandled promise rejection) (rejects.ts:8)',
    });
  });

  it('end a program that never answers on Windows, where only the child can tell', async () => {
    const disk = new Disk();
    const script = path.basename(programChild());
    const pretend = "Object.defineProperty(process, 'platform', { value: 'win32' });";
    disk.write({
      [script]: `${pretend}\n${readFileSync(programChild(), 'utf8')}`,
      // This program uses no processor time, so the limit that other systems have wouldn't end it.
      'blocks.py': readFileSync(path.join(FIXTURES, 'never-returns.py'), 'utf8').replace(
        'pass',
        '__import__("os").read(__import__("os").pipe()[0], 1)',
      ),
    });
    symlinkSync(path.join(path.dirname(programChild()), 'languages'), disk.at('languages'), 'junction');
    const onWindows = new Programs({ script: disk.at(script), answerSeconds: 0.5 });
    try {
      await assert.rejects(tally(scenario(disk.at('blocks.py').replaceAll('\\', '/'), 'term'), onWindows), {
        message: "Your code doesn't return: is there a loop that never ends?",
      });
    } finally {
      await onWindows.dispose();
      disk.remove();
    }
  });

  it('run beside those of simulations, each in its own place, and stop together', async () => {
    const texts = [
      scenario('./eager.ts', 'current-term'),
      'scenario "A" system raft until 1ms',
      scenario('./throwing.ts', 'term'),
    ];
    const scenes = texts.map((text) => withProgramFrom(FIXTURES, compileOrThrow(text)));
    const pool = createPoolFor({ script: scenarioWorker(), scenes, size: 1 }, () => programs);
    const results: BatchResult[] = [];
    try {
      await pool.carryOut(
        [1, 0].map((scene) => ({ scene, seeds: { first: 1, last: 1, step: 1 } })),
        (result) => results.push(result),
      );
      assert.deepEqual(
        results.map(({ scene, failed }) => [scene, failed.length]),
        [
          [0, 1],
          [1, 0],
        ],
      );
      const [played, found] = [
        await pool.play(0, 2),
        await pool.counterexample({ scene: 0, seed: 1, position: 0 }, false),
      ];
      assert.deepEqual([played?.session.values['seed'], played?.shown?.length], [2, 5]);
      assert.equal(found?.stored?.learner?.title, 'A term has one leader.');
    } finally {
      pool.stop();
    }
    assert.deepEqual([await pool.account(0, 1), await pool.play(1, 1)], [undefined, undefined]);
  });

  it('report a missing program', async () => {
    await assert.rejects(tally(scenario('./nowhere', 'term')), {
      message: `There is no program at ${path.join(FIXTURES, 'nowhere')}.`,
    });
  });
});
