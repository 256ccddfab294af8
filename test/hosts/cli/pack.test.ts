// @tag slow
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { python } from '#course/grader/languages/language.ts';
import { needs } from '../../course/grader/languages/needs.ts';
import { linesOf } from '#harness/expected.ts';
import { inTerminal } from '../../transcripts/kit/terminal.ts';

/** Packs a pack whose only scene has this claim. Only a run can tell whether it holds. */
async function packed(claim: string, option: string, files = {}) {
  const scene = { id: 'work', title: 'Work', description: 'A client works.' };
  const pack = { id: 'own', title: 'Own', version: '1.0.0', engine: '^0.1.0', description: 'Own.', authors: ['Ada'] };
  const topic = { title: 'Locks', summary: 'Locks.', difficulty: 'beginner', objectives: ['Lock.'], scenes: [scene] };
  const lines = inTerminal(async function* (terminal) {
    terminal.disk.write({
      'own/pack.json': JSON.stringify({
        ...pack,
        license: 'MIT',
        modules: [{ id: 'basics', title: 'Basics', topics: ['locks'] }],
      }),
      'own/topics/locks/topic.json': JSON.stringify({ id: 'locks', prerequisites: [], references: [], ...topic }),
      'own/topics/locks/scenarios/work.dsim': `scenario "Work"\nsystem raft { nodes 3 }\nuntil 1s\n${claim}\n`,
      ...files,
    });
    yield* terminal.runs(`pack own --vsix own.vsix ${option}`.trim(), { isShown: () => false });
    yield `written: ${existsSync('own.vsix')}`;
  });
  return (await linesOf(lines)).join('\n');
}

const EXERCISE = 'own/topics/locks/exercises/one';
const WITH_SURVIVING_MUTANT = {
  'own/topics/locks/topic.json': JSON.stringify({
    id: 'locks',
    title: 'Locks',
    summary: 'Locks.',
    difficulty: 'beginner',
    objectives: ['Lock.'],
    prerequisites: [],
    references: [],
    scenes: [{ id: 'work', title: 'Work', description: 'A client works.' }],
    exercises: ['one'],
  }),
  [`${EXERCISE}/exercise.json`]: JSON.stringify({
    id: 'one',
    title: 'One',
    summary: 'Return 1.',
    difficulty: 'beginner',
    minutes: 5,
    files: ['one.ts'],
    entry: 'one.ts',
    exports: ['one'],
    language: 'typescript',
    survives: 'It is one.',
    hints: ['Count.'],
    limits: { seconds: 20, memory: 128 },
    cases: [{ id: 'positive', title: 'Positive', description: 'It is positive.' }],
    mutants: [{ name: 'two', bug: 'Returns 2.', failsCase: 'positive' }],
  }),
  [`${EXERCISE}/README.md`]: '# One',
  [`${EXERCISE}/starter/one.ts`]: 'export const one = () => 0;',
  [`${EXERCISE}/solution/one.ts`]: 'export const one = () => 1;',
  [`${EXERCISE}/mutants/two/one.ts`]: 'export const one = () => 2;',
  [`${EXERCISE}/tests/index.ts`]: `import { cases } from 'dsim/grading';
    export default cases({ positive: (t) => t.expect.equal(t.learner.call('one') > 0, true, 'It is positive.') });`,
};

describe('dsim pack --strict', () => {
  it('refuses what only check-pack finds, and shows its line', async () => {
    assert.match(
      await packed('finally: n1 is crashed', '--strict'),
      /work\.dsim:4:1: [^]*exit code 1[^]*written: false/,
    );
    assert.match(await packed('finally: n1 is crashed', ''), /written: true/);
  });

  it("writes nothing if a mutant survives, however low the pack's engine is", async () =>
    assert.match(
      await packed('finally: n1 is up', '--strict', WITH_SURVIVING_MUTANT),
      /\d: The mutant "two" passes[^]*written: false/,
    ));

  it('writes a pack that has only warnings', async () =>
    assert.match(
      await packed('never: sent PreVote > 0', '--strict'),
      /work\.dsim:4:13: warning: The message "PreVote" can't occur with pre-vote off[^]*written: true/,
    ));
});

describe('dsim pack', () => {
  const SOLVED = { ...WITH_SURVIVING_MUTANT, [`${EXERCISE}/starter/one.ts`]: 'export const one = () => 3 - 2;' };
  const withCases = (...cases) => ({
    [`${EXERCISE}/exercise.json`]: JSON.stringify({
      ...JSON.parse(WITH_SURVIVING_MUTANT[`${EXERCISE}/exercise.json`]),
      cases: cases.map((each) => ({ title: 'Case', description: 'A case.', ...each })),
    }),
  });
  const IN_PYTHON = {
    ...WITH_SURVIVING_MUTANT,
    [`${EXERCISE}/languages/python/starter/solution.py`]: 'def one():\n    return 3 - 2\n',
    [`${EXERCISE}/languages/python/solution/solution.py`]: 'def one():\n    return 1\n',
  };
  const pack = (files) => packed('finally: n1 is up', '', files);

  it('refuses a starter that passes every case, although it differs from the solution', async () =>
    assert.match(
      await pack(SOLVED),
      /one\.ts:1: The starter of "One" passes every case[^]*exit code 2[^]*written: false/,
    ));

  it('exports it if every case is marked with starterPasses', async () =>
    assert.match(await pack({ ...SOLVED, ...withCases({ id: 'positive', starterPasses: true }) }), /written: true/));

  it('exports a starter that fails only a later case', async () => {
    const tests = WITH_SURVIVING_MUTANT[`${EXERCISE}/tests/index.ts`].replace(
      'cases({',
      "cases({ large: (t) => t.expect.equal(t.learner.call('one') > 9, true, 'It is large.'),",
    );
    const files = {
      ...SOLVED,
      ...withCases({ id: 'positive' }, { id: 'large' }),
      [`${EXERCISE}/tests/index.ts`]: tests,
    };
    assert.match(await pack(files), /written: true/);
  });

  describe('with a starter in Python', () => {
    before(needs(python));

    it('refuses that one too', async () =>
      assert.match(await pack(IN_PYTHON), /"One" in Python passes every case[^]*written: false/));
  });
});
