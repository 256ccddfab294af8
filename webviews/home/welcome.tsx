/** The first visit: two ways to begin, and a puzzle to play at once. */
import type { HomeContract, WelcomeState } from '../../src/shared/contract/course/home.ts';
import { Figure } from '../figure/frame.tsx';
import type { Panel } from '../kit/panel/panel.tsx';
import { Link, type Act } from './link.tsx';

interface WelcomeProps extends WelcomeState {
  readonly request: Panel<HomeContract>['request'];
  readonly act: Act;
}

export function Welcome({ welcome: { learn, prepare, level }, shortcuts, request, act }: WelcomeProps) {
  return (
    <main class="welcome">
      <h1>What brings you here?</h1>
      <div class="ways">
        <button type="button" class="way" onClick={() => act(learn)}>
          <strong>Learn from the start</strong>
          <span class="detail">A daily plan through the course: learn, break, build</span>
        </button>
        <button type="button" class="way" onClick={() => act(prepare)}>
          <strong>Prepare for an interview</strong>
          <span class="detail">A daily plan up to your interview date</span>
        </button>
      </div>
      {level && (
        <Figure target={level.target} title={level.title} request={request} isWelcome onOpen={() => act(level.open)} />
      )}
      <p class="row shortcuts">
        <span class="detail">Or try:</span>
        {shortcuts.map((link) => (
          <Link key={link.label} link={{ ...link, detail: '' }} act={act} />
        ))}
      </p>
    </main>
  );
}
