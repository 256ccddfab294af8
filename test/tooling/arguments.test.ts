import assert from 'node:assert/strict';
import { chooseSuites, UsageError } from '../../scripts/test/arguments.ts';
import { findHalf } from '../../scripts/test/halves.ts';
import { chooseQuickCheck } from '../../scripts/test/nearest.ts';

const jobsOf = (...args) => chooseSuites(args).suites.flatMap(({ jobs }) => jobs.map(({ name }) => name));

describe('a source file on the command line of npm test', () => {
  it('runs its mirror test first, and says so', () =>
    assert.match(
      chooseSuites(['src/shared/util/words.ts']).notes[0],
      /^The tests nearest to src\/shared\/util\/words\.ts:\n {2}test\/shared\/util\/words\.test\.ts$/m,
    ));

  it('needs neither a test of the second half, nor a browser unless it is part of a panel', () => {
    for (const file of ['src/course/grader/account/text.ts', 'src/simulation/catalog/consensus/raft/election-story.ts'])
      assert.deepEqual(
        jobsOf(file).filter((job) => findHalf(job) === 'second-half' || /build|Chromium/.test(job)),
        [],
      );
  });

  it('prefers the closer test, then the quicker one, and skips what would take too long', () => {
    const tests = { far: [3, 1], slow: [2, 60], quick: [2, 1], usual: [2, 5], closest: [1, 2] };
    const candidates = Object.entries(tests).map(([test, [distance, seconds]]) => ({ test, distance, seconds }));
    assert.deepEqual(chooseQuickCheck(candidates), ['closest', 'quick', 'usual', 'far']);
    assert.deepEqual(chooseQuickCheck([candidates[0], candidates[1]]), ['slow']);
  });

  it('runs the closest tests that import it, if it has no mirror test', () => {
    const jobs = jobsOf('src/simulation/catalog/consensus/raft/model/elections.ts');
    assert.ok(
      jobs.some((name) => name.startsWith('test/simulation/catalog/consensus/raft/model/')),
      jobs.join(),
    );
    assert.ok(!jobs.some((name) => name.includes('paxos')), jobs.join());
  });

  it('plays the transcripts that have the name of its folder', () =>
    assert.match(
      chooseSuites(['src/simulation/catalog/consensus/raft/decisions.ts']).notes[0],
      /transcripts\/topics\/raft\.txt/,
    ));

  it("plays only the exercise's own mutants for a file of an exercise", () => {
    const file = 'exercises/core/topics/raft/exercises/raft-log/exercise.json';
    assert.deepEqual(chooseSuites([file]).notes, [
      `The tests nearest to ${file}:\n  test/transcripts/first-failures/raft-log.txt`,
    ]);
  });

  it('builds a panel before it opens it', () => {
    const jobs = jobsOf('webviews/lesson/article.tsx');
    assert.ok(jobs.includes('build') && jobs.includes('test/webviews/lesson.test.ts'), jobs.join());
  });

  it('may be written as on Windows', () =>
    assert.deepEqual(jobsOf(String.raw`.\src\shared\util\words.ts`), jobsOf('src/shared/util/words.ts')));

  it('may be a folder, which stands for the tests in its mirror', () =>
    assert.ok(jobsOf('src/shared/util').includes('test/shared/util/words.test.ts')));
});

describe('a mistake on the command line of npm test', () => {
  for (const [args, message] of Object.entries({
    'test/util/words.test.ts':
      /^There is no file test\/util\/words\.test\.ts .* Did you mean .*test\/shared\/util\/words/,
    'src/nothing.ts': /^There is no file src\/nothing\.ts in this checkout\. Name a test, or a source file/,
    units: /^There is no suite "units"\. The suites are integration, /,
    '--gaet': /^Unknown option '--gaet'\. The options are --all, --gate, /,
    '--gate unit': /^--gate chooses the tests itself/,
    'test/host/smoke.test.ts': /^Tests in test\/host run inside VS Code/,
  }))
    it(`gets a message instead of a stack: ${args}`, () =>
      assert.throws(
        () => chooseSuites(args.split(' ')),
        (error) => error instanceof UsageError && (assert.match(error.message, message), true),
      ));
});
