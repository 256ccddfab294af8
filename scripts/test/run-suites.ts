/** Runs the jobs of several suites in one pool, and prints their results. */
import { availableParallelism } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { watchIdleCores } from '#course/grader/time-limit.ts';
import { counted } from '#shared/util/numbers.ts';
import { isGreen, orFailed, sum, type Counts } from '#harness/counts.ts';
import { groupChanges, summarizeChanges } from './differences.ts';
import { compareWithFiles, fingerprintSources, SavedTexts } from './saved-texts.ts';
import { schedule, type Scheduled } from './schedule.ts';
import { LONG_JOB_SECONDS, savedTimes } from './times.ts';

/** A test file, a window with its tests, or a tool. Several suites may list the same job, which then runs once. */
export interface Job extends Scheduled {
  /** The name of a job that checks all that this one does, and replaces it in a run that has both. */
  readonly partOf?: string;
  /** Whether the job belongs to the second half of CI, and not to the gate. */
  readonly isInSecondHalf?: boolean;
  /** Runs the job. Resolves to undefined if it ended before it could count its tests. */
  readonly run: () => Promise<Counts | undefined>;
}

export interface Suite {
  readonly name: string;
  readonly jobs: readonly Job[];
  /** By default, a suite that ran nothing has failed. */
  readonly mayBeEmpty?: boolean;
}

/** The counts and the time of a job, or their sums over the jobs of a suite. */
export interface JobResult extends Counts {
  readonly name: string;
  readonly seconds: number;
  /** Whether some of a suite's jobs didn't run, because the first phase failed. */
  readonly isCutShort?: boolean;
}

export interface Results {
  readonly suites: readonly JobResult[];
  readonly total: Counts;
}

/** Runs the jobs in two phases, and saves changed texts. Prints a line for each suite, and finally `N passed, N failed`. */
export async function runSuites(chosen: readonly Suite[], onResult?: (result: JobResult) => void): Promise<Results> {
  const started = performance.now();
  const suites = withoutRepeats(chosen);
  const jobs = [...new Set(suites.flatMap((suite) => suite.jobs))];
  const times = savedTimes();
  const ended = new Map<Job, JobResult>();
  // Texts that are accepted at once needn't be saved.
  const sources = process.env['DSM_ACCEPT_TRANSCRIPTS'] === undefined ? fingerprintSources() : undefined;
  const secondsOf = ({ name }: Job): number => times[name] ?? 0;
  await schedule(jobs, { lanes: availableParallelism(), secondsOf, isCoreIdle }, async (job) => {
    const outcome = await runJob(job);
    ended.set(job, outcome);
    onResult?.(outcome);
    if (sources && outcome.changed?.length) new SavedTexts().add(sources, outcome.changed);
    if (!isGreen(outcome) || outcome.seconds >= LONG_JOB_SECONDS)
      console.log(`${lineOf(outcome)} (${ended.size} of ${jobs.length})`);
    return outcome.failed === 0;
  });
  const outcomes = suites.map((suite) => outcomeOf(suite, ended));
  const total = sum(outcomes);
  printSummary(outcomes);
  printChanges(total);
  if (sources && total.changed?.length)
    console.log(
      '\nRead all with `npm run transcripts -- --show`. If they are right: `npm run transcripts -- --accept`.',
    );
  if (ended.size < jobs.length)
    console.log(
      `\nA static check or a unit test failed, so ${jobs.length - ended.size} of ${jobs.length} jobs didn't run.`,
    );
  console.log(
    `\nDone in ${secondsSince(started).toFixed(0)} s.\n${total.passed} passed, ${total.failed} failed${remarksOn(total)}`,
  );
  return { suites: outcomes, total };
}

async function isCoreIdle(): Promise<boolean> {
  const countIdleCores = watchIdleCores();
  await setTimeout(2_000, undefined, { ref: false });
  return countIdleCores() >= 0.5;
}

export function withoutRepeats(suites: readonly Suite[]): readonly Suite[] {
  const names = new Set(suites.flatMap(({ jobs }) => jobs.map(({ name }) => name)));
  const isNeeded = ({ partOf }: Job): boolean => partOf === undefined || !names.has(partOf);
  return suites.map((suite) => ({ ...suite, jobs: suite.jobs.filter(isNeeded) }));
}

async function runJob({ name, run }: Job): Promise<JobResult> {
  const started = performance.now();
  const counts = await run().catch((error: unknown) => console.error(error instanceof Error ? error.message : error));
  const crash = { passed: 0, failed: 1, failures: [`${name} ended without a result. Its error is further up.`] };
  const flaky = counts?.flaky?.map((failure) => `${name}: ${failure}`) ?? [];
  return { ...(counts ?? crash), flaky, name, seconds: secondsSince(started) };
}

function outcomeOf({ name, jobs, mayBeEmpty }: Suite, ended: ReadonlyMap<Job, JobResult>): JobResult {
  const own = jobs.flatMap((job) => ended.get(job) ?? []);
  const isCutShort = own.length < jobs.length;
  const seconds = own.reduce((total, job) => total + job.seconds, 0);
  return { ...(mayBeEmpty || isCutShort ? sum(own) : orFailed(sum(own))), name, seconds, isCutShort };
}

/** Prints the summary, which repeats the failures, because the output before it is long. */
function printSummary(suites: readonly JobResult[]): void {
  console.log(`\n${suites.map(lineOf).join('\n')}`);
  for (const { name, flaky = [], failures = [] } of suites) {
    for (const failure of flaky)
      console.log(`\n⚠ passed on only one of two tries, ${failure.replaceAll('\n', '\n    ')}`);
    for (const failure of failures) console.log(`\n✖ ${name}: ${failure.replaceAll('\n', '\n    ')}`);
  }
}

function printChanges({ changed = [] }: Counts): void {
  if (changed.length === 0) return;
  const changes = groupChanges(compareWithFiles(changed));
  console.log(`\n${counted(changes.length, 'change')} to expected texts:\n\n${summarizeChanges(changes)}`);
}

function remarksOn({ changed = [], flaky = [], skipped = 0 }: Counts): string {
  const texts = new Set(changed.map(({ file }) => file)).size;
  return [
    texts > 0 ? `, ${counted(texts, 'text')} changed` : '',
    flaky.length > 0 ? `, ${flaky.length} flaky` : '',
    skipped > 0 ? `, ${skipped} skipped` : '',
  ].join('');
}

function lineOf(result: JobResult): string {
  const { name, passed, failed, seconds, isCutShort } = result;
  const sign = failed > 0 ? '✖' : !isGreen(result) ? '≠' : isCutShort ? '-' : '✔';
  const column = (value: number): string => value.toFixed(0).padStart(5);
  return `${sign} ${column(passed)} passed ${column(failed)} failed ${column(seconds)} s  ${name}${remarksOn(result)}${isCutShort ? ', unfinished' : ''}`;
}

function secondsSince(started: number): number {
  return Math.round((performance.now() - started) / 100) / 10;
}
