/** The modules of the course. Only the current one shows its topics at first. */
import type { HomeState, PathStop } from '../../src/shared/contract/home.ts';
import { Link, type Act } from './link.tsx';

export function Path({ modules, act }: Pick<HomeState, 'modules'> & { readonly act: Act }) {
  return (
    <section class="path" aria-label="Your path">
      {modules.map(({ id, title, mastered, isCurrent, topics, assessment }) => (
        <details key={id} open={isCurrent}>
          <summary>
            <h2>{title}</h2>
            <span class="detail">{mastered}</span>
          </summary>
          <ol>
            {topics.map((topic) => (
              <Stop key={topic.action} stop={topic} act={act} />
            ))}
          </ol>
          {assessment && (
            <p class="path-assessment">
              <Link link={assessment} act={act} />
            </p>
          )}
        </details>
      ))}
    </section>
  );
}

function Stop({ stop, act }: { readonly stop: PathStop; readonly act: Act }) {
  const { label, detail, state, isCurrent, action } = stop;
  return (
    <li>
      <button
        type="button"
        class={`stop stop-${state}`}
        aria-current={isCurrent ? 'step' : undefined}
        onClick={() => act(action)}
      >
        <span class="stop-mark" aria-hidden="true">
          {state === 'done' ? '✓' : ''}
        </span>
        <span>
          {label}
          {detail === '' ? null : <span class="detail"> {detail}</span>}
          {state === 'done' && <span class="visually-hidden">, mastered</span>}
        </span>
      </button>
    </li>
  );
}
