/** Chooses the page. Each new one begins at its top, with the focus on its heading or on the one field to fill in. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { StoriesState } from '../../src/shared/contract/interview/experience.ts';
import { Privacy } from '../experience/feedback.tsx';
import { NextButton } from '../kit/controls/next-button.tsx';
import { Bank } from './bank.tsx';
import type { StoriesPanel } from './panel.ts';
import { Review } from './review.tsx';
import { Handover, Question } from './round.tsx';
import { Story } from './story.tsx';

export function Stories({ panel }: { readonly panel: StoriesPanel }) {
  const state = panel.state.value;
  const key = `${state.page} ${state.page === 'story' ? state.at : state.page === 'question' ? state.step : ''}`;
  const main = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    scrollTo(0, 0);
    const first = main.current?.querySelector<HTMLElement>('.follow-up textarea') ?? main.current?.querySelector('h1');
    if (document.hasFocus()) first?.focus();
  }, [key]);
  return (
    <main key={key} ref={main}>
      <Page panel={panel} state={state} />
      {'next' in state && state.page !== 'bank' && (
        <p class="actions">
          <NextButton next={state.next} panel={panel} />
        </p>
      )}
      <Privacy />
    </main>
  );
}

function Page({ panel, state }: { readonly panel: StoriesPanel; readonly state: StoriesState }) {
  switch (state.page) {
    case 'bank':
      return <Bank panel={panel} view={state} />;
    case 'story':
      return <Story panel={panel} view={state} />;
    case 'question':
      return <Question panel={panel} view={state} />;
    case 'handover':
      return <Handover panel={panel} title={state.title} minutes={state.minutes} />;
    case 'review':
      return <Review panel={panel} view={state} />;
  }
}
