import type { HomeContract } from '../../src/shared/contract/home.ts';
import { LONGEST_RUN_MS } from '../kit/bridge.ts';
import type { Panel } from '../kit/panel.tsx';
import type { Act } from './link.tsx';
import { NextStep, Summary } from './next-step.tsx';
import { Path } from './path.tsx';
import { Interviews, Shortcuts, Solved, Targets, Today, Weakest } from './sections.tsx';
import { Welcome } from './welcome.tsx';

export function Home({ panel }: { readonly panel: Panel<HomeContract> }) {
  const state = panel.state.value;
  const { welcome, summary, interviewDate } = state;
  // An action may wait for the learner to answer a question.
  const act: Act = (action) => {
    if (action !== null) void panel.attempt('act', { action }, { timeout: LONGEST_RUN_MS });
  };
  if (welcome) return <Welcome {...welcome} shortcuts={state.shortcuts} request={panel.request} act={act} />;
  return (
    <main class="home">
      <header>
        <h1>Home</h1>
        <button type="button" class="interview-date" onClick={() => act(interviewDate.action)}>
          {interviewDate.label}
          {interviewDate.detail === '' ? null : <span class="detail"> · {interviewDate.detail}</span>}
        </button>
      </header>
      <Shortcuts {...state} act={act} />
      <div class="home-main">
        <NextStep next={state.next} act={act} />
        {summary && <Summary {...summary} act={act} />}
        <Path modules={state.modules} act={act} />
      </div>
      <div class="home-side">
        <Today {...state} act={act} />
        <Weakest {...state} act={act} />
        <Solved {...state} act={act} />
        <Targets title="Course targets" targets={state.targets} act={act} />
        <Targets title="Interview readiness" targets={state.readiness} act={act} />
        <Interviews {...state} act={act} />
      </div>
    </main>
  );
}
