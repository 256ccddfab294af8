/**
 * Seconds from Run Tests after an edit to the result of the learner's current step, with the grader set up as in the
 * editor. The floor is the previous release with its own tests, and the two take turns. `--only` takes the ids of
 * exercises, languages and situations, as in `--only python,saga-orchestrator,last`. `DSM_REPETITIONS=3` gives
 * medians, in three times the time.
 *
 * A second line gives the step's longest job, which is what eight cores wait for after the build. For that, the grader
 * plans for eight cores, and its jobs take turns. `--only wait` and `--only job` measure one of the two lines.
 */
import type { LeaveOut } from '#scripts/bench.ts';
import { root } from '#scripts/lib/project.ts';
import { timeLongestJob } from './lib/jobs.ts';
import { checkOut, PREVIOUS } from './lib/release.ts';
import { costRow, median, type Row } from './lib/rows.ts';
import {
  chooseIds,
  EXERCISES,
  findProblemWith,
  importFrom,
  LANGUAGES,
  openVersion,
  prepare,
  SITUATIONS,
  waitForStep,
  type Trial,
  type Version,
} from './lib/steps.ts';

const REPETITIONS = Number(process.env['DSM_REPETITIONS'] ?? 1);
const LAPTOP_CORES = 8;

interface Measurement {
  readonly title: string;
  /** The cores for which the grader plans; by default, this machine's. */
  readonly cores?: number;
  /** @returns the seconds */
  take(version: Version, trial: Trial, checkout: string): Promise<number>;
}

const MEASUREMENTS: Record<string, Measurement> = {
  wait: { title: '', take: ({ grader }, trial) => waitForStep(grader, trial) },
  job: {
    title: ', its longest job',
    cores: LAPTOP_CORES,
    async take({ grader }, trial, checkout) {
      const { LabChild } = await importFrom(checkout, 'src/course/grader/child-process.ts');
      const { request, stepIds } = trial;
      // The time that a job waits for its turn mustn't count against its limit.
      const limits = { ...request.limits, seconds: request.limits.seconds * LAPTOP_CORES };
      return timeLongestJob(LabChild, stepIds, () =>
        waitForStep(grader, { ...trial, request: { ...request, limits } }),
      );
    },
  },
};

export default async function* bench(leaveOut: LeaveOut, only?: readonly string[]): AsyncIterable<Row> {
  const choose = (all: object): string[] => chooseIds(all, only);
  for (const languageId of choose(LANGUAGES)) {
    const title = LANGUAGES[languageId];
    const problem = await findProblemWith(languageId);
    if (problem !== undefined) {
      leaveOut(`the wait in ${title}`, problem);
      continue;
    }
    const checkouts = [await checkOut(PREVIOUS.commit), root];
    for (const measurement of choose(MEASUREMENTS).map((id) => MEASUREMENTS[id])) {
      const versions = await Array.fromAsync(checkouts, (each) => openVersion(each, languageId, measurement.cores));
      try {
        for (const exercise of choose(EXERCISES))
          for (const situation of choose(SITUATIONS).map((id) => SITUATIONS[id])) {
            const times: (number | undefined)[][] = [[], []];
            for (let repetition = 0; repetition < REPETITIONS; repetition++)
              for (const [index, version] of versions.entries()) {
                const trial = await prepare(version, exercise, languageId, situation);
                times[index].push(trial && (await measurement.take(version, trial, checkouts[index])));
              }
            if (times.flat().includes(undefined)) continue;
            const [theirs, ours] = times as number[][];
            const name = `${exercise} in ${title}: ${situation.title}${measurement.title}, against ${PREVIOUS.version}`;
            yield costRow(name, ours, median(theirs), 's');
          }
      } finally {
        for (const { grader } of versions) grader.dispose();
      }
    }
  }
}
