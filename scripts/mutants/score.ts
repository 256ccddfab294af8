/** The mutation score: the share of valid mutants that the tests kill. A mutant that doesn't compile isn't valid. */
import type { NoticedBy } from './trials.ts';

/** @param equivalent how many mutants were skipped because they are listed as making no difference */
export function scoreOf(verdicts: readonly NoticedBy[], equivalent: number): string {
  const count = (wanted: NoticedBy): number => verdicts.filter((verdict) => verdict === wanted).length;
  const killed = count('tests');
  const valid = killed + count('nobody');
  const score =
    valid === 0 ? 'no score' : `${Math.floor((100 * killed) / valid)}% (${killed} of ${valid} mutants killed)`;
  return `${score}. Not counted: ${count('compiler')} that don't compile, ${equivalent} equivalent.`;
}
