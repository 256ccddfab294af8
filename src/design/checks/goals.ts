/** Runs a drawing at its own load, against its own goals. */
import { designIn } from '../drawing/reading/read-design.ts';
import { buildOverview } from '../report/overview.ts';
import type { CheckContext, CheckOutput, GoalsCheck } from './check.ts';
import { findOmittedMechanisms } from './unchecked.ts';

/** @throws UserError that says why the drawing can't run */
export function checkGoals(_check: GoalsCheck, { text }: CheckContext): CheckOutput<'goals'> {
  const measured = buildOverview(designIn(text));
  const notChecked = findOmittedMechanisms(text);
  const overview = { ...measured, notes: [...measured.notes, ...notChecked.map((each) => `Not checked: ${each}`)] };
  const outcome = overview.meetsGoals ? 'held' : 'broke';
  return { outcome, basis: 'assumed', fact: overview.summary, notChecked, overview };
}
