import type { HomeContract, HomeState } from '../../src/shared/contract/home.ts';
import { LONGEST_RUN_MS } from '../kit/bridge.ts';
import type { Panel } from '../kit/panel.tsx';
import type { Act } from './link.tsx';
import { NextStep, Summary } from './next-step.tsx';
import { Path } from './path.tsx';
import { Interviews, Shortcuts, Solved, Targets, Today, Weakest } from './sections.tsx';

export function Home({ panel }: { readonly panel: Panel<HomeContract> }) {
  const state = panel.state.value;
  const { welcome, summary, interviewDate } = state;
  // An action may wait for the learner to answer a question.
  const act: Act = (action) => {
    if (action !== null) void panel.attempt('act', { action }, { timeout: LONGEST_RUN_MS });
  };
  if (welcome) return <Welcome {...welcome} shortcuts={state.shortcuts} act={act} />;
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

type WelcomeProps = NonNullable<HomeState['welcome']> & Pick<HomeState, 'shortcuts'> & { readonly act: Act };

function Welcome({ learn, prepare, shortcuts, act }: WelcomeProps) {
  return (
    <main class="welcome">
      <h1>What brings you here?</h1>
      <button type="button" class="choice" onClick={() => act(learn)}>
        <strong>Learn from the start</strong>
        <span class="detail">One topic at a time: learn, play, build, check</span>
      </button>
      <button type="button" class="choice" onClick={() => act(prepare)}>
        <strong>Prepare for an interview</strong>
        <span class="detail">A daily plan up to your interview date</span>
      </button>
      <p class="detail">Or jump right in:</p>
      <Shortcuts shortcuts={shortcuts} act={act} />
    </main>
  );
}
