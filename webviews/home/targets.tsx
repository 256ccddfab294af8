/** The course targets, with what the learner has built and solved. */
import type { PlanState } from '../../src/shared/contract/course/home.ts';
import { Link, Links, Met, type Act } from './link.tsx';

export function Targets({ targets, solved, act }: Pick<PlanState, 'targets' | 'solved'> & { readonly act: Act }) {
  if (targets.length === 0) return null;
  return (
    <details class="tile">
      <summary>
        Course targets: {targets.filter(({ isMet }) => isMet).length} of {targets.length} met
      </summary>
      <ul class="lines">
        {targets.map((target) => (
          <li key={target.label}>
            {target.isMet && <Met />}
            <Link link={target} act={act} />
          </li>
        ))}
      </ul>
      {solved.length > 0 && (
        <>
          <h3>Built and solved</h3>
          <Links links={solved} act={act} />
        </>
      )}
    </details>
  );
}
