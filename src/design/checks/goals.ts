/** Runs a drawing at its own load, against its own goals. */
import { designIn } from '../drawing/reading/read-design.ts';
import { overviewOf } from '../report/overview.ts';
import type { Context, Found, GoalsCheck } from './check.ts';

/** @throws UserError that says why the drawing can't run */
export function checkGoals(_check: GoalsCheck, { text }: Context): Found<'goals'> {
  const overview = overviewOf(designIn(text));
  return { outcome: overview.meetsGoals ? 'held' : 'broke', basis: 'assumed', fact: overview.summary, overview };
}
