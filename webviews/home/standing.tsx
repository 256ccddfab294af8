/** Draws the card "Where you stand". */
import type { ComponentChildren } from 'preact';
import type { HomeState, StandingRow } from '../../src/shared/contract/home.ts';
import { Button } from '../kit/button.tsx';
import { Link, type Act } from './link.tsx';

interface StandingProps extends Pick<HomeState, 'standing'> {
  readonly act: Act;
  /** What ends the card. */
  readonly children: ComponentChildren;
}

export function Standing({ standing: { pace, gap, evidence, practice, groups }, act, children }: StandingProps) {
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
        {note.map((part, index) => (
          <Link key={index} link={part} act={act} />
        ))}
      </span>
    </li>
  );
}
