/** The review of a design interview: the worst fact, the stages, a model's opinion, the comparison, and the details. */
import type { Report } from '../../../src/shared/contract/report.ts';
import { nextLabel } from '../../../src/shared/contract/next-step.ts';
import { Button } from '../../kit/button.tsx';
import { Html } from '../../kit/html.tsx';
import { CopyForAssistant } from '../../questions/copy-for-assistant.tsx';
import type { Moves } from '../../questions/moves.ts';
import { Navigation } from '../../questions/navigation.tsx';
import { Comparisons, Rows } from './comparison.tsx';
import { Drawing } from './drawing.tsx';
import { Estimates } from './estimates.tsx';
import type { PanelProps } from './exercise-link.tsx';
import { Folds, type Fold } from './folds.tsx';
import { Opinion } from './opinion.tsx';
import { StageLines } from './stage-lines.tsx';
import { StrongAnswer } from './strong-answer.tsx';
import { Talks } from './talks.tsx';
import { Tests } from './tests.tsx';

interface ReportProps extends PanelProps {
  readonly report: Report;
  readonly moves: Moves;
}

export function ReportView(props: ReportProps) {
  const { panel, report, moves } = props;
  const { title, duration, summary, details, stages, omissions, opinion, comparisons } = report;
  const { whyNotCounted } = panel.state.value;
  return (
    <section class="report" ref={moves.results} tabIndex={-1} aria-label="Review" data-first-focus>
      <header>
        <div>
          <p class="muted">{duration ? `${title} · ${duration}` : title}</p>
          <h2>{summary}</h2>
          {details !== '' && <p class="muted">{details}</p>}
          {whyNotCounted && <p class="muted">{whyNotCounted}</p>}
        </div>
        <Actions panel={panel} report={report} />
      </header>
      <StageLines stages={stages} omissions={omissions} />
      <Opinion panel={panel} opinion={opinion} />
      <Comparisons panel={panel} comparisons={comparisons} />
      <Folds folds={listFolds(props)}>
        <CopyForAssistant panel={panel} />
      </Folds>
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

function listFolds({ panel, report, moves }: ReportProps): Fold[] {
  const { questions, current } = panel.state.value;
  const { tests, drawings, estimates, miscalculations, talks, otherPoints } = report;
  // Each change to the scenario has its own points and strong answer.
  const changes = questions.length > 1 && (
    <Navigation questions={questions} current={current} onShow={(index) => void moves.show(index)} />
  );
  const hasNumbers = estimates.length + miscalculations.length > 0;
  return [
    tests.length > 0 && { label: 'What we tested', content: <Tests panel={panel} tests={tests} /> },
    (drawings.includes('own') || hasNumbers || talks.length > 0) && {
      label: 'Your drawing and answers',
      content: (
        <>
          {drawings.includes('own') && <Drawing panel={panel} which="own" />}
          {hasNumbers && [<h4 key="heading">Your estimates</h4>, <Estimates key="list" {...report} />]}
          {talks.length > 0 && [
            <h4 key="heading">Your deep dives</h4>,
            <Talks key="list" panel={panel} talks={talks} />,
          ]}
        </>
      ),
    },
    (otherPoints.length > 0 || questions.length > 1) && {
      label: 'Other points',
      content: (
        <>
          {changes}
          {current > 0 && <Html class="prose" html={questions[current]!.prompt} />}
          <Rows panel={panel} rows={otherPoints} />
        </>
      ),
    },
    {
      label: 'The whole solution',
      content: [changes, <StrongAnswer key="answer" panel={panel} report={report} />],
    },
  ].filter((fold) => fold !== false);
}
