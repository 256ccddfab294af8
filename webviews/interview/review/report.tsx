/** The review of a design interview: what mattered most, the stages, a model's opinion, the tests, and the details. */
import type { Report } from '../../../src/shared/contract/report.ts';
import { nextLabel } from '../../../src/shared/contract/next-step.ts';
import { Button } from '../../kit/button.tsx';
import type { Drafts } from '../../questions/drafts.ts';
import type { Moves } from '../../questions/moves.ts';
import { Navigation } from '../../questions/navigation.tsx';
import { Card } from './card.tsx';
import { Checklist, Talks } from './checklist.tsx';
import { Drawing } from './drawing.tsx';
import { Estimates } from './estimates.tsx';
import type { PanelProps } from './exercise-link.tsx';
import { Folds, type Fold } from './folds.tsx';
import { Opinion } from './opinion.tsx';
import { StageLines } from './stage-lines.tsx';
import { StrongAnswer } from './strong-answer.tsx';
import { Tests } from './tests.tsx';

interface ReportProps extends PanelProps {
  readonly report: Report;
  readonly drafts: Drafts;
  readonly moves: Moves;
}

export function ReportView(props: ReportProps) {
  const { panel, report, moves } = props;
  const { title, duration, summary, stages, omissions, opinion, tests, untested } = report;
  const { whyNotCounted } = panel.state.value;
  return (
    <section class="report" ref={moves.results} tabIndex={-1} aria-label="Review" data-first-focus>
      <header>
        <div>
          <p class="muted">{duration ? `${title} · ${duration}` : title}</p>
          <h2>{summary}</h2>
          {whyNotCounted && <p class="muted">{whyNotCounted}</p>}
        </div>
        <Actions panel={panel} report={report} />
      </header>
      <StageLines stages={stages} omissions={omissions} />
      <Opinion panel={panel} opinion={opinion} />
      <Card title="What we tested">
        <Tests panel={panel} tests={tests} untested={untested} />
      </Card>
      <Folds folds={listFolds(props)} />
    </section>
  );
}

/** The blue button leads to the practice for the most important gap, or else on through the plan. */
function Actions({ panel, report: { practice } }: Pick<ReportProps, 'panel' | 'report'>) {
  const { next } = panel.state.value;
  return (
    <div class="review-again">
      <Button appearance="secondary" onClick={() => void panel.attempt('again', null)}>
        Try again
      </Button>
      {next && (
        <Button appearance={practice ? 'secondary' : 'primary'} onClick={() => void panel.attempt('continue', null)}>
          {nextLabel(next)}
        </Button>
      )}
      {!next && !practice && (
        <Button appearance="secondary" onClick={() => void panel.attempt('chooseAnother', null)}>
          Another interview
        </Button>
      )}
      {practice && <Button onClick={() => void panel.attempt('practice', practice.exercise)}>{practice.label}</Button>}
    </div>
  );
}

function listFolds({ panel, report, drafts, moves }: ReportProps): Fold[] {
  const { questions, current } = panel.state.value;
  const { drawings, estimates, miscalculations, talks } = report;
  // Each change to the scenario has its own checklist and strong answer.
  const changes = questions.length > 1 && (
    <Navigation questions={questions} current={current} onShow={(index) => void moves.show(index)} />
  );
  return [
    drawings.includes('own') && { label: 'Your drawing', content: <Drawing panel={panel} which="own" /> },
    estimates.length + miscalculations.length > 0 && { label: 'Your estimates', content: <Estimates {...report} /> },
    talks.length > 0 && { label: 'Your deep dives', content: <Talks panel={panel} talks={talks} /> },
    {
      label: 'What an interviewer listens for',
      content: [changes, <Checklist key="list" panel={panel} draft={drafts.of(questions[current]!)} moves={moves} />],
    },
    {
      label: 'Compare with a strong answer',
      content: [changes, <StrongAnswer key="answer" panel={panel} report={report} />],
    },
  ].filter((fold) => fold !== false);
}
