/** Draws a student's classes: as the whole page, or as cards above their plan. */
import type { ClassCard, StudentState } from '../../src/shared/contract/course/home.ts';
import { Button } from '../kit/controls/button.tsx';
import { Link, Links, type Act } from './link.tsx';

export function StudentHome({ classes, plans, act }: StudentState & { readonly act: Act }) {
  return (
    <main class="home">
      <header>
        <h1>{classes.length === 1 ? 'Your class' : 'Your classes'}</h1>
      </header>
      <Classes classes={classes} act={act} />
      <p class="row">
        <span class="detail">To study the built-in course, too:</span>
        {plans.map((link) => (
          <Link key={link.label} link={link} act={act} />
        ))}
      </p>
    </main>
  );
}

export function Classes({ classes, act }: { readonly classes: readonly ClassCard[]; readonly act: Act }) {
  return classes.map(({ title, detail, open, passing, next }, index) => (
    <section key={index} class="tile class" aria-labelledby={`class-${index}`}>
      <div class="tile-head">
        <div>
          <h2 id={`class-${index}`}>{title}</h2>
          <p class="detail">{detail}</p>
        </div>
        {next !== null && <Button onClick={() => act(next)}>Continue</Button>}
      </div>
      {open.length > 0 && (
        <ul class="tasks" aria-label="Open exercises">
          {open.map(({ points, ...link }) => (
            <li key={link.action}>
              <span class="task-mark" aria-hidden="true" />
              <Link link={link} act={act} />
              <span class="task-time">{points}</span>
            </li>
          ))}
        </ul>
      )}
      {passing.length > 0 && (
        <details>
          <summary>
            {passing.length === 1 ? '1 exercise has' : `${passing.length} exercises have`} passed the visible tests
          </summary>
          <Links links={passing} act={act} />
        </details>
      )}
    </section>
  ));
}
