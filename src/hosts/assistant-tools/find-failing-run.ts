/** Looks for a seed with which a scenario fails, and tells the shortest run that fails in the same way. */
import * as v from 'valibot';
import type { SceneFailure } from '../../engine/scene/failure.ts';
import { UserError } from '../../shared/util/user-error.ts';
import { reasonFor, withReason } from '../../engine/scene/describe.ts';
import type { Scene } from '../../engine/scene/scene.ts';
import { batchesOf, joined, sharesOf, WHOLE, type BatchResult, type Seeds } from '../../simulation/scenario/batch.ts';
import type { Trial } from '../../simulation/scenario/trial.ts';
import type { WorkerPool } from '../../simulation/workers/worker-pool.ts';
import { counted, formatCount } from '../../simulation/catalog/kit/format.ts';
import { DesignText, linkLines, read, ScenarioText, storyLine, TIME_IS_UP, withPool } from './scenarios.ts';
import { defineTool } from './tool.ts';
import { flowLines } from './designs.ts';

const MAX_SEEDS = 2_000;
const SEEDS = 300;

/** The seeds that a thread gets at a time. After each round, the search looks for a failure. */
const BATCH = 10;

export const findFailingRun = defineTool({
  name: 'dsim_find_failing_run',
  title: 'Find a Failing Run',
  runsScenarios: true,
  description: `Searches many random runs of a scenario for one that breaks a claim. It shrinks that run to the few faults that matter, tells it in a few lines, and gives a link that opens it in VS Code. Use it for questions such as "Can this lock be held twice?" or "Can a committed write get lost?".

Write what must hold as a claim, and let random faults do the rest: "faults calm" (slow links, a pause, a crash), "faults rough" (crashes, partitions, lost messages; a majority stays up) or "faults hostile" (also damaged disks and clocks that run wrong). Without a claim, the simulation's own properties count. Many simulations have a parameter "flaw" that leaves out one rule of the algorithm; set it only to show why the rule is needed.

scenario "Can the lock be held twice?"
system lease { clients 3, pieces 5 }
until 10s
faults rough from 0s until 8s
never "Only one client holds the lock.": at least 2 clients are holder

Finding nothing is evidence, and no proof. Say how many runs were tried.`,
  input: v.object({
    scenario: ScenarioText,
    design: DesignText,
    seeds: v.optional(
      v.pipe(
        v.number(),
        v.integer('It is a whole number.'),
        v.minValue(1, 'It is at least 1.'),
        v.maxValue(MAX_SEEDS, `It is at most ${formatCount(MAX_SEEDS)}.`),
        v.description(`How many seeds to try at most; ${SEEDS} by default. They replace those in the scenario.`),
      ),
    ),
  }),
  run: async ({ scenario, design, seeds = SEEDS }, means, signal) => {
    const scene = read(scenario, design);
    if (scene.sweeps.length > 0)
      throw new UserError('A search takes one system.', 'Leave out "sweep", and set the parameter.');
    return withPool(means, [scene], signal, async (pool, isTimeUp) => {
      const flow = await flowLines(scene, pool);
      const { tried, trial } = await search(pool, scene, { first: 1, last: seeds }, means.threads * BATCH);
      const position = trial?.failures.findIndex((failure) => isMeant(failure, scene)) ?? -1;
      const failure = trial?.failures[position];
      if (!trial || !failure)
        return [
          ...flow,
          `No run of "${scene.title}" fails: ${scene.claims.length > 0 ? 'its claims' : 'the properties of the simulation'} held in ${counted(tried, 'run')} with different seeds.${isTimeUp() ? ` ${TIME_IS_UP}` : ''} That isn’t a proof. More faults, more clients or a longer run may still find one.`,
        ].join('\n');
      const ref = { scene: 0, seed: trial.seed, position };
      // There may not be enough time for shrinking.
      const [found] = (await Promise.all([pool.counterexample(ref, true), pool.counterexample(ref, false)])).filter(
        (each) => each !== undefined,
      );
      return [
        ...flow,
        `"${scene.title}" fails with seed ${trial.seed}, found after ${counted(tried, 'run')}.`,
        withReason(failure.what, reasonFor(failure)),
        ...(found
          ? [
              '',
              found.shrinking === null
                ? 'There was no time to shrink this run.'
                : `The run was shrunk. ${found.shrinking}`,
              '',
              'Events before the failure:',
              ...found.story.map(storyLine),
              '',
              ...linkLines(found.stored, means),
            ]
          : [TIME_IS_UP]),
      ].join('\n');
    });
  },
});

/** A scenario with claims is about those. Violations of the simulation's other properties don't count then. */
function isMeant({ kind }: SceneFailure, { claims }: Scene): boolean {
  return claims.length === 0 || kind !== 'property';
}

interface Found {
  readonly tried: number;
  /** The failing one with the lowest seed. */
  readonly trial: Trial | undefined;
}

/** @param round seeds to run before looking at the results */
async function search(pool: WorkerPool, scene: Scene, { first, last }: Seeds, round: number): Promise<Found> {
  let tried = 0;
  for (let next = first; next <= last; next += round) {
    const results: BatchResult[] = [];
    const share = { first: next, last: Math.min(last, next + round - 1) };
    await pool.carryOut(batchesOf(sharesOf([share], WHOLE), BATCH), (result) => results.push(result));
    const [{ done, failed } = { done: 0, failed: [] }] = joined(1, results);
    tried += done;
    const trial = failed.find(({ failures }) => failures.some((failure) => isMeant(failure, scene)));
    if (trial) return { tried, trial };
    if (done === 0) break;
  }
  return { tried, trial: undefined };
}
