/** Draws the card "Where you stand". */
import { useState } from 'preact/hooks';
import type { PlanState, StandingRow } from '../../src/shared/contract/course/home.ts';
import { Link, Sentence, type Act } from './link.tsx';

interface StandingProps extends NonNullable<PlanState['standing']> {
  readonly hasDropped: boolean;
  readonly onShowPlan: () => void;
  readonly act: Act;
}

export function Standing({ pace, rows, folded, hasDropped, onShowPlan, act }: StandingProps) {
  const [isUnfolded, setUnfolded] = useState(false);
  return (
    <section class="tile standing" aria-labelledby="standing">
      <header>
        <h2 id="standing">Where you stand</h2>
        <p class="detail">
          {pace}
          {hasDropped && ' · '}
          {hasDropped && (
            <button type="button" class="link" onClick={onShowPlan}>
              See what no longer fits
            </button>
          )}
        </p>
        {folded.rows.length > 0 && (
          <button type="button" class="quiet" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
            <span aria-hidden="true">{isUnfolded ? '▾' : '▸'} </span>
            {folded.title}
          </button>
        )}
      </header>
      <Tallies rows={rows} act={act} />
      {isUnfolded && <Tallies rows={folded.rows} act={act} />}
    </section>
  );
}

function Tallies({ rows, act }: { readonly rows: readonly StandingRow[]; readonly act: Act }) {
  return (
    <ul>
      {rows.map(({ title, done, of, count, isUngraded, note }) => (
        <li key={title.label}>
          <strong>
            <Link link={title} act={act} />
          </strong>
          <span class={isUngraded ? 'standing-bar standing-ungraded' : 'standing-bar'} aria-hidden="true">
            <span style={{ width: `${(100 * done) / Math.max(1, of)}%` }} />
          </span>
          <span>{count}</span>
          <span class="detail">
            <Sentence parts={note} act={act} />
          </span>
        </li>
      ))}
    </ul>
  );
}
