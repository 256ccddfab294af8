/** The screen that ends a topic. */
import '../kit/theme.css';
import '../kit/text/prose.css';
import '../path/path.css';
import './summary.css';
import { signal } from '@preact/signals';
import { nextLabel } from '../../src/shared/contract/course/next-step.ts';
import { summaryContract, type SummaryContract } from '../../src/shared/contract/course/summary.ts';
import { ModulePath } from '../path/path.tsx';
import { MainPicture, ViewText } from '../simulation/views/main-picture.tsx';
import { LONGEST_RUN_MS } from '../kit/panel/bridge.ts';
import { Button } from '../kit/controls/button.tsx';
import { Html } from '../kit/text/html.tsx';
import { mountPanel, type Panel } from '../kit/panel/panel.tsx';

function Summary({ panel }: { readonly panel: Panel<SummaryContract> }) {
  const { title, isMastered, standing, path, broken, html, objectives, lists, next } = panel.state.value;
  // An action may wait for the learner to answer a question.
  const act = (action: string | null): void => {
    if (action !== null) void panel.attempt('act', { action }, { timeout: LONGEST_RUN_MS });
  };
  return (
    <main class="summary">
      <header>
        <h1>
          {isMastered && (
            <span class="summary-check" aria-hidden="true">
              ✓{' '}
            </span>
          )}
          {isMastered ? 'Mastered' : 'Completed'}: {title}
        </h1>
        <p class="muted">{standing}</p>
        <Button onClick={() => act(next.action)}>{nextLabel(next.label)}</Button>
      </header>
      <div class="summary-path">
        <ModulePath row={path} act={act} />
      </div>
      {broken && (
        <section class="summary-broken">
          <h2>What you broke: {broken.title}</h2>
          <MainPicture view={broken.picture.view} time={signal(broken.picture.time)} />
          <details>
            <summary>As text</summary>
            <ViewText view={broken.picture.view} />
          </details>
        </section>
      )}
      <section class="summary-text">
        <h2>{isMastered ? 'What you can now explain' : 'What to take with you'}</h2>
        {html === '' ? (
          <ul>
            {objectives.map((objective) => (
              <li key={objective}>{objective}</li>
            ))}
          </ul>
        ) : (
          <Html class="prose" html={html} />
        )}
      </section>
      {lists.map((list) => (
        <section key={list.title} class="summary-list">
          <h2>{list.title}</h2>
          <ul>
            {list.links.map(({ label, detail, action }, index) => (
              <li key={index}>
                <button type="button" onClick={() => act(action)}>
                  {label}
                </button>{' '}
                <span class="small muted">{detail}</span>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </main>
  );
}

mountPanel(summaryContract, (panel) => <Summary panel={panel} />);
