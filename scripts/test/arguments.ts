/** Turns the command line of `npm test` into suites. */
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { messageOf } from '#shared/contract/messaging/errors.ts';
import type { Toolchains } from '../lib/pinned-toolchains.ts';
import { inProject, root } from '../lib/project.ts';
import { changedFiles } from './changed-files.ts';
import { opensEditor, testFiles } from './files.ts';
import { INSTALL_PINNED } from './jobs.ts';
import { findNearestTests, type Guard } from './nearest.ts';
import type { Suite } from './run-suites.ts';
import {
  buildSuite,
  integrationSuites,
  nearestSuites,
  quickSuites,
  suiteNames,
  type SuiteName,
  type SuiteOptions,
} from './suites.ts';
import { UsageError } from './usage-error.ts';

export interface Choice {
  readonly suites: readonly Suite[];
  /** What was chosen for each source file. */
  readonly notes: readonly string[];
  /** Whether every job runs all of its tests, so that its time is worth recording. */
  readonly isWhole: boolean;
  /** The pinned versions of Python, Java and Go; by default, the tests take the machine's. */
  readonly toolchains?: Toolchains | undefined;
}

const OPTIONS = {
  all: { type: 'boolean' },
  gate: { type: 'boolean' },
  'second-half': { type: 'boolean' },
  changed: { type: 'boolean' },
  vscode: { type: 'string' },
  scenario: { type: 'string' },
  grep: { type: 'string' },
  toolchains: { type: 'string' },
} as const;

const TOOLCHAINS_OF_SET = { all: 'newest', gate: 'newest', 'second-half': 'oldest', changed: undefined } as const;

const FOR_CHANGES: readonly SuiteName[] = ['layout', 'lint-changed', 'typecheck', 'unit', 'browser', 'runtimes'];

/** @throws UsageError for an unknown option, suite or path */
export function chooseSuites(args: readonly string[]): Choice {
  const { values, positionals } = parse(args);
  const sets = (['all', 'gate', 'second-half', 'changed'] as const).filter((flag) => values[flag]);
  const [set] = sets;
  if (sets.length > 1 || (set && positionals.length > 0))
    throw new UsageError(`--${set} chooses the tests itself, so give it no suite, file or other set of tests.`);
  const options: SuiteOptions = {
    ...values,
    changed: set === 'changed' ? changedFiles() : undefined,
    half: set === 'gate' || set === 'second-half' ? set : undefined,
  };
  const paths = positionals.filter((name) => findSuites(name).length === 0).map(resolvePath);
  const { suites, notes } = chooseForPaths(paths, options);
  const ofSet = set === 'changed' ? FOR_CHANGES : [...quickSuites, ...(set ? integrationSuites : [])];
  const names = positionals.length > 0 ? positionals.flatMap(findSuites) : ofSet;
  const toolchains = values.toolchains ?? (set && TOOLCHAINS_OF_SET[set]);
  if (toolchains !== undefined && toolchains !== 'newest' && toolchains !== 'oldest')
    throw new UsageError(`There are no toolchains "${toolchains}". Write --toolchains newest or --toolchains oldest.`);
  const installation = toolchains ? [{ name: 'toolchains', jobs: [INSTALL_PINNED[toolchains]], mayBeEmpty: true }] : [];
  return {
    suites: [...installation, ...names.map((name) => buildSuite(name, options)), ...suites],
    toolchains,
    notes,
    isWhole: paths.length === 0 && set !== 'changed' && values.grep === undefined,
  };
}

function parse(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], allowPositionals: true, options: OPTIONS });
  } catch (error) {
    const known = [...Object.keys(OPTIONS), 'failed', 'save-times'].map((name) => `--${name}`);
    throw new UsageError(`${messageOf(error).split('. ')[0]}. The options are ${known.join(', ')}.`);
  }
}

function findSuites(name: string): readonly SuiteName[] {
  return name === 'integration' ? integrationSuites : suiteNames.filter((known) => known === name);
}

/** Resolves a path as it was typed. npm runs scripts in the checkout's root, and names the shell's folder in INIT_CWD. */
function resolvePath(typed: string): string {
  const written = typed.replaceAll('\\', '/');
  const found = [process.env['INIT_CWD'] ?? root, root].map((folder) => path.resolve(folder, written)).find(existsSync);
  const relative = found && path.relative(root, found).split(path.sep).join('/');
  if (relative && !relative.startsWith('../')) return relative;
  if (!/[/.]/.test(written))
    throw new UsageError(`There is no suite "${typed}". The suites are integration, ${suiteNames.join(', ')}.`);
  const name = path.posix.basename(written);
  const namesakes = testFiles(`{src,webviews,test,scripts}/**/${name}`).slice(0, 5);
  const remedy =
    namesakes.length > 0
      ? `Did you mean ${namesakes.join(' or ')}?`
      : 'Name a test, or a source file to run the tests nearest to it.';
  throw new UsageError(`There is no file ${typed} in this checkout. ${remedy}`);
}

function chooseForPaths(paths: readonly string[], options: SuiteOptions): Omit<Choice, 'isWhole'> {
  const files = paths.flatMap(expandFolder);
  const tests = files.filter((file) => file.endsWith('.test.ts'));
  if (tests.some((file) => file.startsWith('test/host/') && !opensEditor(file)))
    throw new UsageError('Tests in test/host run inside VS Code: npm run test:host -- --grep TEXT.');
  const nearest = files.filter((file) => !tests.includes(file)).map(chooseForSource);
  const guards = nearest.flatMap(({ chosen }) => chosen);
  return { suites: nearestSuites([...new Set(tests)], guards, options), notes: nearest.map(({ note }) => note) };
}

function chooseForSource(source: string): { readonly chosen: readonly Guard[]; readonly note: string } {
  const { chosen, leftOut } = findNearestTests(source);
  if (chosen.length === 0) throw new UsageError(`No test reads ${source}. \`npm test\` runs the quick set.`);
  const lines = [...Map.groupBy(chosen, ({ name }) => path.posix.dirname(name))].map(
    ([folder, guards]) => `  ${folder}: ${guards.map(({ name }) => shorten(name)).join(', ')}`,
  );
  const rest = leftOut.length > 0 ? [`${leftOut.length} more would take too long. \`--changed\` runs them all.`] : [];
  return { chosen, note: [`The tests nearest to ${source}:`, ...lines, ...rest].join('\n') };
}

function shorten(name: string): string {
  return path.posix.basename(name).replace(/\.test\.ts|\.txt/, '');
}

/** A folder stands for the tests in it, or in the folder that mirrors it. */
function expandFolder(name: string): readonly string[] {
  if (!statSync(inProject(name)).isDirectory()) return [name];
  const mirror = `test/${name.replace(/^(?:src|test)(?:\/|$)/, '')}`;
  const tests = testFiles(path.posix.join(mirror, '**/*.test.ts'));
  if (tests.length === 0)
    throw new UsageError(`${mirror} has no tests. Name a file in ${name} to run those nearest to it.`);
  return tests;
}
