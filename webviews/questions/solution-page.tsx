/** A design's worked solution as a page to read. Its first screen has the question, the drawing and the decisions. */
import './solution-page.css';
import { ChevronLeft, ChevronRight, Mic } from 'lucide-preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Feedback, QuestionsContract, QuestionView } from '#shared/contract/course/questions.ts';
import { capitalized } from '#shared/util/text.ts';
import { AskButton } from '../kit/controls/ask.tsx';
import { Button } from '../kit/controls/button.tsx';
import { NextButton } from '../kit/controls/next-button.tsx';
import { Tabs, type Tab } from '../kit/controls/tabs.tsx';
import { Page, PageHeader } from '../kit/page/page.tsx';
import { afterRender } from '../kit/panel/after-render.ts';
import type { Panel } from '../kit/panel/panel.tsx';
import { Html } from '../kit/text/html.tsx';
import { answeringPart, type AnsweringPanel } from './answering.ts';
import type { Drafts } from './drafts.ts';
import { Illustrated } from './illustrated.tsx';
import { SolutionSummary } from './solution-summary.tsx';
import { Levels, Mistakes, Sources, WholeDesign } from './solution.tsx';
import { FollowUps } from './spoken/follow-ups.tsx';
import { PointList } from './spoken/points.tsx';
import { useWantedFollowUp } from './wanted-follow-up.ts';

/** Below this height the drawing would be illegible, so the page scrolls instead. */
const MIN_DRAWING_HEIGHT = 240;
const MAX_DRAWING_HEIGHT = 560;
const BOTTOM_MARGIN = 12;

interface SolutionPageProps {
  readonly panel: Panel<QuestionsContract>;
  readonly question: QuestionView;
  readonly feedback: Feedback;
  /** What outlasts the page. */
  readonly look: Pick<Drafts, 'tab' | 'pastSearch'>;
  readonly onShow: (question: number) => void;
  readonly onRetry: () => void;
}

export function SolutionPage({ panel, question, feedback, look, onShow, onRetry }: SolutionPageProps) {
  const { tab, pastSearch } = look;
  const { questions, current, next, goTo } = panel.state.value;
  const tabs = listTabs(answeringPart(panel), feedback);
  const at = Math.max(
    0,
    tabs.findIndex(({ id }) => id === tab.value),
  );
  const following = tabs[at + 1];
  const wanted = goTo?.askedAt === pastSearch.value ? undefined : goTo;
  useLayoutEffect(() => void (wanted && (tab.value = 'follow-ups')), [wanted?.askedAt]);
  useWantedFollowUp(tab.value === 'follow-ups' ? wanted : undefined);
  const top = useDrawingRoom(question.id, at);
  const select = (id: string): void => {
    pastSearch.value = goTo?.askedAt;
    tab.value = id;
  };
  const readOn = (id: string): void => {
    select(id);
    afterRender(() => {
      scrollTo(0, 0);
      document.querySelector<HTMLElement>('[role=tab][aria-selected=true]')?.focus();
    });
  };
  const place = questions.length > 1 && `${current + 1} of ${questions.length}`;
  return (
    <Page class="solution-page">
      <PageHeader
        eyebrow={['Worked solution', capitalized(question.difficulty), place].filter(Boolean).join(' · ')}
        title={question.title ?? question.topic}
        actions={
          <>
            {place && (
              <>
                <Button
                  appearance="quiet"
                  icon={ChevronLeft}
                  aria-label="Previous solution"
                  title="Previous solution"
                  disabled={current === 0}
                  onClick={() => onShow(current - 1)}
                />
                <Button
                  appearance="quiet"
                  icon={ChevronRight}
                  aria-label="Next solution"
                  title="Next solution"
                  disabled={current === questions.length - 1}
                  onClick={() => onShow(current + 1)}
                />
              </>
            )}
            <AskButton />
            <Button appearance="secondary" icon={Mic} onClick={() => void panel.attempt('mock', null)}>
              Take it as a mock
            </Button>
          </>
        }
      />
      <Html class="prose solution-question" html={question.prompt} />
      <div ref={top}>
        <Tabs key={question.id} label="Parts of the solution" tabs={tabs} selected={tabs[at]!.id} onSelect={select} />
      </div>
      <nav class="page-footer" aria-label="Where to go next">
        {following && <Button onClick={() => readOn(following.id)}>Read on: {following.label}</Button>}
        <NextButton next={next} panel={panel} isDue={!following} />
        <Button appearance="quiet" onClick={onRetry}>
          Answer it yourself
        </Button>
        <Button appearance="quiet" onClick={() => void panel.attempt('openList', null)}>
          All questions
        </Button>
      </nav>
    </Page>
  );
}

function listTabs(panel: AnsweringPanel, feedback: Feedback): Tab[] {
  const { decisions, solution, mistakes, followUps, rubric, levels } = feedback;
  const tabs: (Tab | false | undefined)[] = [
    decisions && {
      id: 'summary',
      label: 'Summary',
      content: () => <SolutionSummary panel={panel} decisions={decisions} isFolded />,
    },
    {
      id: 'walkthrough',
      label: 'Walkthrough',
      content: () => (
        <div class="stack reading-size">
          <Illustrated panel={panel} html={solution} />
          <WholeDesign panel={panel} design={feedback.design} />
          <Sources {...feedback} />
        </div>
      ),
    },
    mistakes.length > 0 && {
      id: 'mistakes',
      label: 'Common mistakes',
      content: () => <Mistakes mistakes={mistakes} panel={panel} />,
    },
    followUps.length > 0 && {
      id: 'follow-ups',
      label: 'Follow-ups',
      content: () => <FollowUps followUps={followUps} />,
    },
    rubric.length > 0 && {
      id: 'rubric',
      label: 'Rubric',
      content: () => (
        <div class="stack">
          <PointList rubric={rubric} />
          <Levels levels={levels} />
        </div>
      ),
    },
  ];
  return tabs.filter((each) => !!each);
}

/** Gives the summary's drawing the height that the question and the folded decisions leave of the first screen. */
function useDrawingRoom(question: string, tab: number) {
  const holder = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const fit = (): void => {
      const summary = holder.current!.querySelector<HTMLElement>('.solution-summary:not(:has([aria-expanded=true]))');
      if (!summary) return;
      const spare = innerHeight - BOTTOM_MARGIN - (summary.getBoundingClientRect().bottom + scrollY);
      const height = summary.firstElementChild!.getBoundingClientRect().height + spare;
      const fitting = Math.min(MAX_DRAWING_HEIGHT, Math.max(MIN_DRAWING_HEIGHT, Math.floor(height)));
      summary.style.setProperty('--drawing-height', `${fitting}px`);
    };
    fit();
    addEventListener('resize', fit);
    return () => removeEventListener('resize', fit);
  }, [question, tab]);
  return holder;
}
