/** Through 0.4.0, a mock preselected an option from the candidate's estimates or data model, and didn't store it. */
import type { Choice, Option } from '../../../design/checks/challenges/challenge.ts';
import { affirms, splitIntoClauses } from '../../../design/drawing/model/mentions.ts';

/** @param estimates the candidate's estimates, by id */
export function withProposal(choice: Choice, estimates: ReadonlyMap<string, number>, dataModel: string): Choice {
  // In "partition key: user_id", the colon ends no clause.
  const clauses = splitIntoClauses(dataModel.replaceAll(':', ' '));
  const only = (fits: (option: Option) => boolean): string | undefined => {
    const fitting = choice.options.filter(fits);
    return fitting.length === 1 ? fitting[0]!.id : undefined;
  };
  const estimated = only((option) =>
    Object.entries(option.estimates ?? {}).some(([id, value]) => estimates.get(id) === value),
  );
  if (estimated) return { ...choice, proposed: { value: estimated, source: 'estimate' } };
  const modeled = only(({ words }) => affirms(clauses, words));
  return modeled ? { ...choice, proposed: { value: modeled, source: 'data model' } } : choice;
}
