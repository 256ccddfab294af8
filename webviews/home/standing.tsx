/** Draws the card "Where you stand". */
import type { ComponentChildren } from 'preact';
import type { HomeLink, HomeState, StandingRow } from '../../src/shared/contract/home.ts';
import { Button } from '../kit/button.tsx';
import { Link, type Act } from './link.tsx';

interface StandingProps extends Pick<HomeState, 'standing'> {
  readonly act: Act;
  /** What ends the card. */
  readonly children: ComponentChildren;
}

export function Standing({ standing, act, children }: StandingProps) {
  const { pace, dropped, gap, evidence, practice, groups } = standing;
  return (
    <section class="tile standing" aria-labelledby="standing">
      <div class="tile-head">
        <div>
          <h2 id="standing">Where you stand</h2>
          <p>
            {pace} {gap !== '' && <strong>{gap}</strong>} {evidence}
          </p>
        </div>
        {practice && (
          <Button appearance="secondary" onClick={() => act(practice.action)}>
            {practice.label}
          </Button>
        )}
      </div>
      {dropped.length > 0 && (
        <p>
          <Sentence parts={dropped} act={act} />
        </p>
      )}
      {groups.map(({ title, rows }) => (
        <>
          <h3>{title}</h3>
          <ul>
            {rows.map((row) => (
              <Row key={row.title.label} row={row} act={act} />
            ))}
          </ul>
        </>
      ))}
      {children}
    </section>
  );
}

function Row({ row: { title, done, of, count, note }, act }: { readonly row: StandingRow; readonly act: Act }) {
  return (
    <li>
      <span class="standing-title">
        <Link link={title} act={act} />
      </span>
      <span class="standing-bar" aria-hidden="true">
        <span style={{ width: `${(100 * done) / Math.max(1, of)}%` }} />
      </span>
      <span class="standing-count detail">{count}</span>
      <span class="standing-note detail">
        <Sentence parts={note} act={act} />
      </span>
    </li>
  );
}

function Sentence({ parts, act }: { readonly parts: readonly HomeLink[]; readonly act: Act }) {
  return parts.map((part, index) => <Link key={index} link={part} act={act} />);
}
