// @tag slow
import assert from 'node:assert/strict';
import { chooseSuites } from '#scripts/test/arguments.ts';
import { UsageError } from '#scripts/test/usage-error.ts';

const jobsOf = (...args) => chooseSuites(args).suites.flatMap(({ jobs }) => jobs.map(({ name }) => name));

describe('a source file on the command line of npm test', () => {
  it('says which tests it has chosen', () =>
    assert.match(
      chooseSuites(['src/course/plan/schedule.ts']).notes[0],
      /^The tests nearest to src\/course\/plan\/schedule\.ts:\n {2}test\/course\/plan: schedule, /,
    ));

  it('runs its unit tests first, so that a failure among them spares the wait for transcripts', () => {
    const jobs = chooseSuites(['src/course/plan/schedule.ts']).suites.flatMap((suite) => suite.jobs);
    const isEarly = (test) => jobs.find(({ name }) => name.endsWith(`/${test}.test.ts`)).isEarly;
    assert.deepEqual(['plan/schedule', 'transcripts/plans'].map(isEarly), [true, false]);
  });

  it('needs no browser unless it is part of a panel', () =>
    assert.deepEqual(
      jobsOf('src/shared/util/numbers.ts').filter((job) => /build|Chromium/.test(job) && !job.endsWith('.ts')),
      [],
    ));

  it('builds a panel before it opens it', () => {
    const jobs = jobsOf('webviews/lesson/article.tsx');
    assert.ok(jobs.includes('build') && jobs.includes('test/webviews/lesson.test.ts'), jobs.join());
  });

  it('may be written as on Windows', () =>
    assert.deepEqual(jobsOf(String.raw`.\src\course\plan\schedule.ts`), jobsOf('src/course/plan/schedule.ts')));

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
