/** Home's smaller sections: the course targets, past interviews and mistakes. */
import type { HomeState } from '../../src/shared/contract/home.ts';
import { Link, Links, Met, type Act } from './link.tsx';

type Props<Key extends keyof HomeState> = Pick<HomeState, Key> & { readonly act: Act };

/** How many interviews are listed openly. Earlier interviews are folded away. */
const LATEST_INTERVIEWS = 5;

export function Targets({ targets, solved, act }: Props<'targets' | 'solved'>) {
  if (targets.length === 0) return null;
  return (
    <details class="targets">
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

export function Mistakes({ mistakes, act }: Props<'mistakes'>) {
  if (mistakes.length === 0) return null;
  return (
    <section class="tile" aria-labelledby="mistakes">
      <h2 id="mistakes">Your mistakes</h2>
      <Links links={mistakes} act={act} />
    </section>
  );
}

export function Interviews({ interviews, act }: Props<'interviews'>) {
  if (interviews.length === 0) return null;
  const earlier = interviews.slice(LATEST_INTERVIEWS);
  return (
    <section class="tile wide" aria-labelledby="interviews">
      <h2 id="interviews">Mock interviews</h2>
      <Verdicts interviews={interviews.slice(0, LATEST_INTERVIEWS)} act={act} />
      {earlier.length === 0 ? null : (
        <details>
          <summary>{earlier.length} earlier</summary>
          <Verdicts interviews={earlier} act={act} />
        </details>
      )}
    </section>
  );
}

function Verdicts({ interviews, act }: Props<'interviews'>) {
  return (
    <Links links={interviews.map(({ date, ...link }) => ({ ...link, detail: `${date} · ${link.detail}` }))} act={act} />
  );
}
