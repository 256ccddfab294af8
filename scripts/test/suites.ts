/** The test suites: which jobs each one has. */
import { existsSync } from 'node:fs';
import { scenarios, type Scenario } from '../../test/host/scenarios.ts';
import { variablesFor } from '../lib/pinned-toolchains.ts';
import { inProject } from '../lib/project.ts';
import { WITH_FEWER_COLLECTIONS } from '../lib/run.ts';
import { changedFilesIfKnown } from './changed-files.ts';
import { dependsOn } from './dependencies.ts';
import {
  browserTests,
  drawsSeeds,
  isCampaign,
  isInSecondHalf,
  isSweep,
  needsToolchains,
  nodeTests,
  opensBrowser,
  testFiles,
  WHOLE_COURSE,
} from './files.ts';
import {
  afterBuild,
  BUILD,
  desktopJob,
  fileJobs,
  INSTALL_PINNED,
  serverJob,
  sharedWindowJob,
  toolJob,
  withInstallations,
  type FileOptions,
  type TestOptions,
} from './jobs.ts';
import type { Guard } from './nearest.ts';
import { changedTopics, CRAWL, selectPanelTests } from './panel-tests.ts';
import type { Job, Suite } from './run-suites.ts';

export interface SuiteOptions extends TestOptions {
  /** The only scenario to run in the host or electron suite. */
  readonly scenario?: string | undefined;
  /** Changed files. Suites that support this run only what the changes can break. */
  readonly changed?: readonly string[] | undefined;
  /** The half of CI whose jobs to keep; both by default. */
  readonly half?: 'gate' | 'second-half' | undefined;
}

const MINUTE = 60_000;

/** The environment in which campaigns try only a sample of their cases. See test/harness/sample.ts. */
const SAMPLES = { DSM_CAMPAIGNS: 'sample' };
const RUNTIMES = 'test/runtimes/**/*.test.ts';

/** The scenario in test/host/scenarios.ts that the smoke suite opens. */
const SMOKE = 'smoke';

/** Browser tests that `npm test` runs: the crawl, and a short one whose code it doesn't reach. */
const QUICK_BROWSER_TESTS = [CRAWL, 'test/webviews/bridge.test.ts'];

/** The files that use test/host/ui/shared-window.ts. `panels` expects simulations that no earlier file has opened. */
export const IN_SHARED_WINDOW = ['interview', 'panels', 'beside', 'files'].map(
  (name) => `test/host/ui/${name}.test.ts`,
);

/** The build is a single job, so that it runs once however many suites need it. */
const BUILD_ALL = toolJob(BUILD, [
  'scripts/build.ts',
  '--production',
  'host',
  'web',
  'lab',
  'webviews',
  'schemas',
  'tests',
]);

const definitions = {
  layout: () => [toolJob('layout', ['node_modules/oxfmt/bin/oxfmt', '--check'])],
  lint: () => [lintJob('lint', []), toolJob('knip', ['node_modules/knip/bin/knip.js', '--no-progress'])],
  'lint-changed': lintChanged,
  /** Checks all texts for readers against scripts/vocabulary.txt and American English. */
  spelling: () => [toolJob('spelling', ['node_modules/cspell/bin.mjs', 'lint', '--no-progress', '--no-summary'])],
  typecheck: () => [toolJob('typecheck', ['scripts/typecheck.ts'])],
  unit,
  build: () => [BUILD_ALL],
  smoke: (options) => host({ ...options, scenario: SMOKE }),
  panels,
  sweeps,
  'oldest-toolchains': oldestToolchains,
  package: () => [{ ...toolJob('package', ['scripts/package.ts', '--check']), after: [BUILD] }],
  runtimes,
  host,
  browser,
  electron: (options) =>
    (options.scenario === undefined ? scenarios : chosenScenarios(options)).map((scenario) =>
      desktopJob(scenario, options),
    ),
  /** The built `dsim` and the VS Code server, on Node for Windows under Wine. */
  windows: (options) => jobsAfterBuild('test/windows/**/*.test.ts', 15, options),
  /** The package of `npm run package`, in the oldest VS Code that it admits. */
  oldest: (options) => [
    toolJob(BUILD, ['scripts/package.ts']),
    ...jobsAfterBuild('test/oldest/**/*.test.ts', 10, options),
  ],
  campaigns,
  /** One of the campaigns on its own. */
  mutants: (options) => fileJobs(['test/full/mutants.test.ts'], { ...options, timeout: 60 * MINUTE }),
} satisfies Record<string, (options: SuiteOptions) => readonly Job[]>;

export type SuiteName = keyof typeof definitions;
export const suiteNames = Object.keys(definitions) as readonly SuiteName[];

/** `npm test`: the rules of every layer, real content in every panel, and a look at the real editor. */
export const quickSuites: readonly SuiteName[] = [
  'layout',
  'lint-changed',
  'typecheck',
  'unit',
  'build',
  'panels',
  'smoke',
];

/** The other suites of CI. */
export const integrationSuites: readonly SuiteName[] = [
  'lint',
  'spelling',
  'sweeps',
  'oldest-toolchains',
  'package',
  'runtimes',
  'host',
  'browser',
];

export function buildSuite(name: SuiteName, options: SuiteOptions = {}): Suite {
  const { changed, half } = options;
  const jobs = definitions[name](options).filter(
    (job) =>
      !half ||
      job === BUILD_ALL ||
      job === INSTALL_PINNED.oldest ||
      half === (job.isInSecondHalf ? 'second-half' : 'gate'),
  );
  const mayBeEmpty =
    changed !== undefined ||
    half === 'second-half' ||
    name === 'lint-changed' ||
    (half === 'gate' && name === 'oldest-toolchains');
  return { name, jobs: withInstallations(jobs), mayBeEmpty };
}

/** Runs the given test files, with the last build. */
export function filesSuite(files: readonly string[], options: FileOptions): Suite {
  return { name: 'files', jobs: withInstallations(fileJobs(files, { ...options, timeout: 10 * MINUTE })) };
}

/**
 * Runs the test files that were named, and the guards of source files. Those that pin what a build shows get a new one.
 */
export function nearestSuites(named: readonly string[], all: readonly Guard[], options: TestOptions): readonly Suite[] {
  const guards = all.filter(({ file }) => !named.includes(file));
  const runsBuild = (file: string): boolean => opensBrowser(file) || file.startsWith('test/runtimes/');
  const suites = [
    { name: 'build', jobs: [...named, ...guards.map(({ file }) => file)].some(runsBuild) ? [BUILD_ALL] : [] },
    filesSuite(named, options),
    { name: 'nearest', jobs: withInstallations(guardJobs(guards, options)) },
  ];
  return suites.filter(({ jobs }) => jobs.length > 0);
}

/** A guard counts as an endless loop once it has blocked for this many times its usual time, and this much more. */
const SLOWDOWN = 4;
const SPARE_SECONDS = 30;

/** Guards run as in the gate, where their times were measured: on samples. A file's own tests start first. */
function guardJobs(guards: readonly Guard[], options: TestOptions): readonly Job[] {
  const byFile = Map.groupBy(guards, ({ file }) => file);
  const optionsOf: FileOptions['optionsOf'] = (file) => {
    const parts = byFile.get(file)!;
    const usual = parts.reduce((sum, { seconds }) => sum + seconds, 0);
    const grep = parts.every(({ titles }) => titles) ? parts.map(({ titles }) => titles).join('|') : undefined;
    return { grep, cpuSeconds: SPARE_SECONDS + SLOWDOWN * usual };
  };
  const env = { ...SAMPLES, DSM_CRAWL: '' };
  return fileJobs([...byFile.keys()], { ...options, optionsOf, env }).map((job) => {
    const isOwn = byFile.get(job.name)!.some((guard) => guard.isOwn);
    return { ...job, isUrgent: isOwn, isEarly: isOwn || (!isSweep(job.name) && !opensBrowser(job.name)) };
  });
}

/** Without any files, the linter checks all of them. */
function lintJob(name: string, files: readonly string[]): Job {
  return toolJob(
    name,
    ['node_modules/oxlint/bin/oxlint', '--no-error-on-unmatched-pattern', ...files],
    WITH_FEWER_COLLECTIONS,
  );
}

/** Lints everything if the changes are unknown, or too many for a command line. */
function lintChanged({ changed = changedFilesIfKnown() }: SuiteOptions): readonly Job[] {
  const files = changed?.filter((file) => /\.tsx?$/.test(file) && existsSync(inProject(file)));
  if (files?.length === 0) return [];
  return [{ ...lintJob('lint-changed', files && files.length <= MAX_CHANGED ? files : []), partOf: 'lint' }];
}

/** More files than this reach every transcript anyway, and might not fit into the environment. */
const MAX_CHANGED = 300;

/** The jobs of the unit suite. With changed files, the suite includes the sweeps that they can reach. */
function unit(options: SuiteOptions): readonly Job[] {
  const { changed } = options;
  // The check of the whole course depends on nearly everything. These are what CI's sample of it could miss.
  const isOfCourse = changed?.some((file) => /^(?:exercises|src\/design)\//.test(file));
  const files = nodeTests().filter((file) =>
    changed ? dependsOn(file, changed) && (file !== WHOLE_COURSE || isOfCourse) : !isSweep(file),
  );
  const env = changed && changed.length <= MAX_CHANGED ? { DSM_CHANGED: changed.join('\n') } : {};
  return fileJobs(files, { ...options, env }).map((job) => ({
    ...job,
    isEarly: !isSweep(job.name),
    partOf: withAllSeeds(job.name),
  }));
}

/** The name of the job that repeats a unit test with all of its seeds. The gate runs that test with a tenth of them. */
function withAllSeeds(file: string): string {
  return `${file}, all seeds`;
}

/** What the unit suite leaves out: whole files, and nine in ten seeds of the others. */
function sweeps(options: SuiteOptions): readonly Job[] {
  const inFull = { ...options, timeout: 10 * MINUTE, env: { DSM_SEEDS: 'all', ...SAMPLES } };
  const files = nodeTests().filter((file) => file !== WHOLE_COURSE && (isSweep(file) || drawsSeeds(file)));
  return [
    // The check of the whole course uses every core, so an editor beside it would miss its deadlines.
    ...fileJobs([WHOLE_COURSE], inFull).map((job): Job => ({ ...job, lock: 'editor' })),
    ...fileJobs(files, inFull).map((job) =>
      isSweep(job.name) ? job : { ...job, name: withAllSeeds(job.name), isEarly: true, isInSecondHalf: true },
    ),
  ];
}

/** The gate's tests of Python, Java and Go once more, on the oldest versions that are supported. */
function oldestToolchains(options: SuiteOptions): readonly Job[] {
  if (options.half === 'gate') return [];
  const files = nodeTests().filter((file) => needsToolchains(file) && !isInSecondHalf(file));
  const env = { ...SAMPLES, ...variablesFor('oldest') };
  const jobs = fileJobs(files, { ...options, timeout: 10 * MINUTE, env });
  return [
    INSTALL_PINNED.oldest,
    ...jobs.map((job) => ({ ...job, name: `${job.name}, oldest toolchains`, isInSecondHalf: true })),
  ];
}

/** The jobs of the runtimes suite. With changed files, they are only the tests that they can reach, freshly built. */
function runtimes(options: SuiteOptions): readonly Job[] {
  const { changed } = options;
  if (!changed) return jobsAfterBuild(RUNTIMES, 5, options);
  const chosen = testFiles(RUNTIMES).filter((file) => dependsOn(file, changed));
  return chosen.length === 0 ? [] : [BUILD_ALL, ...jobsAfterBuild(chosen, 5, options)];
}

/** The tests in test/full, and the whole of those that CI only samples. */
function campaigns(options: SuiteOptions): readonly Job[] {
  const sampled = [...nodeTests(), ...browserTests()].filter(isCampaign);
  const inFull = fileJobs(sampled, { ...options, timeout: 60 * MINUTE, env: { DSM_SEEDS: 'all' } });
  return [
    ...jobsAfterBuild('test/full/**/*.test.ts', 60, options),
    ...fileJobs([CRAWL], { ...options, timeout: 10 * MINUTE }).map((job) => ({ ...job, name: `${CRAWL}, everything` })),
    ...inFull.map((job) => afterBuild({ ...job, name: `${job.name}, all cases` })),
  ];
}

/** Opens one real item of each kind in its panel. */
function panels(options: SuiteOptions): readonly Job[] {
  return fileJobs(QUICK_BROWSER_TESTS, { ...options, env: { DSM_CRAWL: '' } });
}

/** The panels in Chromium: all but the quick tests, or only what a change can break, freshly built. */
function browser(options: SuiteOptions): readonly Job[] {
  const { changed } = options;
  const tests = browserTests();
  const chosen = changed
    ? selectPanelTests(changed, tests)
    : tests.filter((file) => !QUICK_BROWSER_TESTS.includes(file));
  const build = changed && chosen.length > 0 ? [BUILD_ALL] : [];
  const env = changed ? { DSM_CRAWL: changedTopics(changed).join() } : SAMPLES;
  return [...build, ...fileJobs(chosen, { ...options, env })];
}

/** Tests inside the extension host, and from outside, with mouse and keyboard. */
function host(options: SuiteOptions): readonly Job[] {
  const inside = chosenScenarios(options).map((scenario) => serverJob(scenario, options));
  if (options.scenario !== undefined) return inside;
  const alone = testFiles('test/host/ui/**/*.test.ts').filter((file) => !IN_SHARED_WINDOW.includes(file));
  return [...inside, sharedWindowJob(IN_SHARED_WINDOW, options), ...fileJobs(alone, options)];
}

/** The scenario that is named, or else all except that of the smoke suite. */
function chosenScenarios({ scenario }: SuiteOptions): readonly Scenario[] {
  const chosen = scenarios.filter(({ name }) => (scenario === undefined ? name !== SMOKE : name === scenario));
  if (chosen.length === 0) throw new Error(`There is no scenario "${scenario ?? ''}" in test/host/scenarios.ts.`);
  return chosen;
}

/**
 * Makes the jobs for test files that need the build.
 * @param minutes how long each test may take
 */
function jobsAfterBuild(patterns: string | readonly string[], minutes: number, options: FileOptions): readonly Job[] {
  return fileJobs(testFiles(patterns), { ...options, timeout: minutes * MINUTE }).map(afterBuild);
}
