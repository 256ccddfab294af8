// @tag slow
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { languages } from '#course/grader/languages/language.ts';
import { PINNED } from '#scripts/lib/pinned-toolchains.ts';
import { inProject } from '#scripts/lib/project.ts';
import { chooseSuites } from '#scripts/test/arguments.ts';
import { findPlayers } from '#scripts/test/expected-output.ts';
import { drawsSeeds, isCampaign, needsToolchains, testFiles, WHOLE_COURSE } from '#scripts/test/files.ts';
import { changedTopics, overviews, CRAWL } from '#scripts/test/panel-tests.ts';
import { withoutRepeats } from '#scripts/test/run-suites.ts';
import { IN_SHARED_WINDOW, integrationSuites, quickSuites, buildSuite } from '#scripts/test/suites.ts';
import { scenarios } from '../host/scenarios.ts';

describe('the suites of CI', () => {
  const jobsOf = (suites) => suites.flatMap((suite) => buildSuite(suite).jobs.map(({ name }) => name));
  const [quick, integration] = [quickSuites, integrationSuites].map(jobsOf);

  it('run each test file and each window exactly once between them', () => {
    const elsewhere = testFiles(['test/{full,windows,oldest,fixtures}/**/*.test.ts', 'test/host/*.test.ts']);
    const files = testFiles('test/**/*.test.ts').filter((file) => !elsewhere.includes(file));
    const windows = scenarios.map(({ name }) => `window ${name}`);
    const run = [...quick, ...integration]
      .flatMap((name) => (name === 'shared window' ? IN_SHARED_WINDOW : name))
      .filter((name) => /^window |\.test\.ts$/.test(name));
    assert.deepEqual(run.toSorted(), [...files, ...windows].toSorted());
  });

  it("are each in one of the workflow's parallel jobs", () => {
    const { include } = parse(readFileSync(inProject('.github/workflows/ci.yml'), 'utf8')).jobs.test.strategy.matrix;
    // Most jobs build for themselves, and the lint of all files covers the changed ones.
    const own = (suites) => suites.filter((suite) => !['build', 'lint-changed'].includes(suite)).toSorted();
    assert.deepEqual(
      own(include.flatMap(({ suites }) => suites.split(' '))),
      own([...quickSuites, ...integrationSuites]),
    );
  });

  it('try all seeds of a quick file in the integration suite', () => {
    assert.ok(quick.includes('test/engine/sim/storage.test.ts'));
    assert.ok(integration.includes('test/engine/sim/storage.test.ts, all seeds'));
  });

  it('leave out the run with fewer seeds when they run together', () => {
    const together = withoutRepeats([...quickSuites, ...integrationSuites].map((suite) => buildSuite(suite)));
    const names = together.flatMap(({ jobs }) => jobs.map(({ name }) => name));
    assert.deepEqual(
      names.filter((name) => name.startsWith('test/engine/sim/storage.test.ts')),
      ['test/engine/sim/storage.test.ts, all seeds'],
    );
  });

  it('begin with the static checks and every unit test, also those that run with all seeds', () => {
    const together = withoutRepeats([...quickSuites, ...integrationSuites].map((suite) => buildSuite(suite)));
    const early = together.flatMap(({ jobs }) => jobs).filter(({ isEarly }) => isEarly);
    assert.deepEqual(
      early.flatMap(({ name, isBackground }) => (isBackground ? [] : name.replace(', all seeds', ''))).toSorted(),
      jobsOf(['layout', 'lint', 'spelling', 'typecheck', 'build', 'package', 'unit']).toSorted(),
    );
  });

  it('download the oldest Node in the background, before the tests that need it', () => {
    const { jobs } = buildSuite('runtimes');
    const download = jobs.find(({ name }) => name === 'install the oldest Node');
    assert.ok(download.isBackground);
    assert.deepEqual(
      jobs.filter(({ after }) => after?.includes(download.name)).map(({ name }) => path.basename(name, '.test.ts')),
      ['determinism', 'dsim-from-git', 'dsim'],
    );
  });

  it('crawl the topics that have changed, and everything in test:full', () => {
    const changed = ['exercises/core/topics/cap/lesson.md', 'exercises/core/simulators.yaml'];
    assert.deepEqual(changedTopics(changed), ['cap', 'simulators']);
    assert.ok(buildSuite('browser', { changed }).jobs.some(({ name }) => name === CRAWL));
    assert.ok(quick.includes(CRAWL) && jobsOf(['campaigns']).includes(`${CRAWL}, everything`));
  });

  it('leave the rest of each campaign to test:full and to --changed, and give npm test at most a tenth of its seeds', () => {
    const campaigns = testFiles('test/**/*.test.ts').filter(isCampaign);
    const inFull = jobsOf(['campaigns']);
    // The path is written in parts, or this file would count as a campaign.
    const changed = [['test', 'harness', 'sample.ts'].join('/'), 'exercises/core/pack.json'];
    const picked = ['unit', 'browser'].flatMap((suite) => buildSuite(suite, { changed }).jobs.map(({ name }) => name));
    assert.ok(campaigns.includes('test/webviews/simulation/experiments.test.ts'));
    for (const file of campaigns)
      assert.deepEqual(
        [quick.includes(file) && !drawsSeeds(file), inFull.includes(`${file}, all cases`), picked.includes(file)],
        [false, true, true],
        file,
      );
  });

  it('sample no transcript, no golden run and no way to install', () => {
    const whole = testFiles([
      'test/{transcripts,runtimes}/*.test.ts',
      'test/webviews/{panels,pages}.test.ts',
      'test/**/golden-runs.test.ts',
    ]);
    assert.deepEqual(whole.filter(isCampaign), []);
  });

  it("run all of the course's designs when the code that runs them has changed", () => {
    const picks = (file) => buildSuite('unit', { changed: [file] }).jobs.some(({ name }) => name === WHOLE_COURSE);
    assert.deepEqual(['src/design/checks/assess.ts', 'src/shared/util/text.ts'].map(picks), [true, false]);
  });

  it('lint changed code in the quick tests, and all code once in CI', () => {
    const linted = (names, file) =>
      withoutRepeats(names.map((name) => buildSuite(name, { changed: [file] }))).flatMap(({ jobs }) =>
        jobs.map(({ name }) => name),
      );
    assert.deepEqual(linted(['lint-changed'], 'README.md'), []);
    assert.deepEqual(linted(['lint-changed'], 'src/extension.ts'), ['lint-changed']);
    assert.deepEqual(linted(['lint-changed', 'lint'], 'src/extension.ts'), ['lint', 'knip']);
    assert.ok(integration.includes('lint'));
  });

  it('install no compiler for the quick tests', () => {
    const installed = new Set(quick.filter((name) => name.startsWith('install ')));
    assert.deepEqual(installed, new Set(['install VS Code', 'install Chromium']));
  });

  describe('in two halves', () => {
    const [gate, secondHalf, all] = ['--gate', '--second-half', '--all'].map((flag) =>
      withoutRepeats(chooseSuites([flag]).suites)
        .flatMap(({ jobs }) => jobs.map(({ name }) => name))
        .filter((name) => name !== 'build' && !name.startsWith('install ')),
    );
    const lackedByGate = (names) => names.filter((name) => !gate.includes(name));

    it('have every job in exactly one of them', () => {
      // The gate also runs a tenth of the seeds of each file that the second half runs with all seeds.
      const ofGate = gate.filter((name) => !secondHalf.includes(`${name}, all seeds`));
      assert.deepEqual([...ofGate, ...secondHalf].toSorted(), all.toSorted());
    });

    it('test the other languages on the newest toolchains first, and then on the oldest', () => {
      const toolchainsOf = (...args) => chooseSuites(args).toolchains;
      assert.deepEqual([toolchainsOf('--gate'), toolchainsOf('--second-half')], ['newest', 'oldest']);
      assert.equal(toolchainsOf(), undefined);
      for (const language of ['python', 'java', 'go'])
        assert.ok(secondHalf.includes(`test/course/grader/languages/${language}.test.ts, oldest toolchains`));
    });

    it('pin the oldest version that each language admits', () =>
      assert.deepEqual(
        PINNED.oldest.map((pin) => /=(1\.\d+|3\.\d+|\d+)/.exec(pin)?.[1]),
        languages.map(({ toolchain }) => toolchain.atLeast),
      ));

    it('keep the static checks and all that npm test runs in the gate', () => {
      const jobs = jobsOf(['lint', 'spelling', 'package', ...quickSuites.filter((name) => name !== 'lint-changed')]);
      assert.deepEqual(lackedByGate(jobs.filter((name) => name !== 'build' && !name.startsWith('install '))), []);
    });

    it('keep every transcript, the golden runs, the released IDs, the course and the tarball in the gate', () => {
      const players = testFiles('test/transcripts/*/*.txt').flatMap((text) =>
        findPlayers(text.slice('test/transcripts/'.length)),
      );
      const released = testFiles('test/**/*{golden-runs,released}*.test.ts');
      assert.deepEqual(
        lackedByGate([...new Set(players), ...released, WHOLE_COURSE, 'test/runtimes/dsim.test.ts']),
        [],
      );
    });

    it('keep each language, the overview of each panel, and each way to drive the editor in the gate', () => {
      const ofLanguages = testFiles('test/course/grader/**/*.test.ts').filter(needsToolchains);
      const editor = ['window default', 'window restricted', 'test/host/ui/start.test.ts'];
      assert.deepEqual(lackedByGate([...ofLanguages, ...overviews, ...editor]), []);
    });
  });
});
