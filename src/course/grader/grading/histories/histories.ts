/** `t.histories` plays random histories of overlapping calls, and shrinks the first one that fails. */
import type { Random } from '../../../../engine/sim/random.ts';
import type { HistoriesOptions } from '../api.ts';
import type { Plan } from '../steps/plan.ts';
import { failWithSmallest, type Attempts, type Body } from '../steps/steps.ts';
import { Player } from './player.ts';
import { Script } from './script.ts';
import { Swarm } from './swarm.ts';

const STEPS = 20;
/** The most steps in all attempts at shrinking. Each of them may include many waits. */
const SHRINKING = 4_000;

/**
 * Runs one random history, and shrinks it if it fails.
 * @throws the failure of the smallest history
 */
export function runHistory(random: Random, { steps = STEPS, run }: HistoriesOptions, attempts: Attempts): void {
  const swarm = new Swarm(random);
  const runOf =
    (script: Script): Body =>
    (t) =>
      run(t, new Player(t, script));
  const first = new Script(swarm, steps);
  const failure = attempts.quietly(runOf(first));
  if (failure)
    failWithSmallest(first.plan, failure, (plan: Plan) => runOf(new Script(swarm, plan)), attempts, SHRINKING);
}
