/**
 * Mutation testing: changes one place of a source file at a time, and lists the changes that no test notices.
 * docs/contributing/test-strength.md explains it.
 *
 * Stryker isn't used because it switches mutants on inside the tests' process, while the grader and the scenario workers
 * run as bundles of their own.
 */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import {
  allModules,
  generateChanges,
  diffOf,
  filesIn,
  isOfPanels,
  shuffleChanges,
  type Change,
} from './mutants/changes.ts';
import { Copy } from './mutants/copy.ts';
import { findCoverageGaps } from './mutants/gaps.ts';
import { parseEquivalentChanges, readLists } from './mutants/no-difference.ts';
import { readRecording, recordingsFolder, type Recording } from './mutants/recordings.ts';
import { scoreOf } from './mutants/score.ts';
import { selectSteps } from './mutants/selection.ts';
import { Trials, type NoticedBy } from './mutants/trials.ts';
import { findDependencies } from './test/dependencies.ts';
import { nodeTests, testFiles } from './test/files.ts';

const HELP = `node scripts/mutants.ts [OPTION…] [PLACE…]

A place is a folder, a file, or a glob such as 'src/{simulation,course/coach}/what-if', and gets one score.
Without a place, every module is measured: each folder directly below a layer, and webviews.

  --each N      draws mutants from each place until N have compiled
  --seed N      draws other mutants
  --sample N    takes every Nth mutant instead
  --seconds N   the CPU time that the tests of one mutant may take, 10 by default.
                Use 20 for webviews and src/hosts/vscode
  --tests GLOB  uses only these test files, such as 'test/{hosts/cli,transcripts}/**', which shortens the recording
  --gaps        lists the code that no test executes, and tries no mutants`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    each: { type: 'string' },
    seed: { type: 'string', default: '1' },
    sample: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '10' },
    tests: { type: 'string', default: '**' },
    gaps: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});
if (values.help) {
  console.log(HELP);
  process.exit();
}

function testsFor(place: string): readonly string[] {
  if (!isOfPanels(place)) return nodeTests();
  const importing = nodeTests().filter((test) =>
    [...findDependencies(test)].some((file) => /^webviews\/.*\.ts$/.test(file)),
  );
  return [...new Set([...testFiles('test/webviews/**/*.test.ts'), ...importing])];
}

async function ensureRecordings(place: string): Promise<readonly Recording[]> {
  const tests = testsFor(place).filter((test) => copy.has(test) && path.matchesGlob(test, values.tests));
  if (tests.length === 0) throw new Error(`No test for ${place} matches --tests ${values.tests}.`);
  const files = filesIn(place);
  const known = new Map(tests.map((test) => [test, readRecording(test, files)]));
  const missing = [...known.keys()].filter((test) => !known.get(test));
  if (missing.length > 0) await copy.record(missing);
  return [...known].flatMap(([test, recording]) => recording ?? readRecording(test, files) ?? []);
}

function sampleChanges(place: string): readonly Change[] {
  const changes = filesIn(place).flatMap(generateChanges);
  if (values.each !== undefined) return shuffleChanges(changes, values.seed);
  return changes.filter((_, index) => index % Number(values.sample) === 0);
}

function listGaps(place: string, recorded: readonly Recording[]): void {
  const gaps = filesIn(place).flatMap((file) => findCoverageGaps(file, recorded));
  console.log(`\n${place}: ${gaps.length} gaps`);
  for (const { file, line, code } of gaps.sort((one, other) => other.code.length - one.code.length))
    console.log(`${file}:${line}, ${code.length} characters: ${code.replaceAll(/\s+/g, ' ').slice(0, 100)}`);
}

async function measure(place: string, recorded: readonly Recording[]): Promise<void> {
  const verdicts: NoticedBy[] = [];
  results.set(place, verdicts);
  for (const change of sampleChanges(place)) {
    if (verdicts.filter((verdict) => verdict !== 'compiler').length === Number(values.each)) break;
    if (makesNoDifference(change)) {
      leftOut.set(place, 1 + (leftOut.get(place) ?? 0));
      continue;
    }
    const steps = selectSteps(change, recorded, Number(values.seconds));
    const verdict = await trials.verdictOn(change, steps);
    verdicts.push(verdict);
    const about = `${change.file}, change ${verdicts.length}${steps.length === 0 ? ', which no test executes' : ''}`;
    if (verdict === 'nobody') console.log(`${about}\n${diffOf(change)}\n`);
  }
}

mkdirSync(recordingsFolder, { recursive: true });
const copy = new Copy();
const trials = new Trials(copy, path.join(recordingsFolder, '../journal.txt'));
const results = new Map<string, readonly NoticedBy[]>();
const leftOut = new Map<string, number>();
const makesNoDifference = parseEquivalentChanges(readLists());
// Ctrl+C also prints the scores so far.
process.once('exit', () => {
  for (const [place, verdicts] of results)
    if (verdicts.length > 0) console.log(`${place}: ${scoreOf(verdicts, leftOut.get(place) ?? 0)}`);
  copy.remove();
});
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));

const places = positionals.length > 0 ? positionals : allModules();
for (const place of places) {
  const recorded = await ensureRecordings(place);
  if (values.gaps) listGaps(place, recorded);
  else await measure(place, recorded);
}
// The compiler and the tests' process would keep this one alive.
process.exit(0);
