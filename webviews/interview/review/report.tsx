/** The review of a design interview: its takeaways, a model's opinion, the stages, the comparison, and the details. */
import type { Report } from '../../../src/shared/contract/interview/report.ts';
import { nextLabel } from '../../../src/shared/contract/course/next-step.ts';
import { Button } from '../../kit/controls/button.tsx';
import { Html } from '../../kit/text/html.tsx';
import { CopyForAssistant } from '../../questions/copy-for-assistant.tsx';
import type { Moves } from '../../questions/moves.ts';
import { Navigation } from '../../questions/navigation.tsx';
import { Card } from './card.tsx';
import { Coach } from './coach.tsx';
import { Comparisons, Rows } from './comparison.tsx';
import { Drawing } from './drawing.tsx';
import { Estimates } from './estimates.tsx';
import type { PanelProps } from './exercise-link.tsx';
import { Folds, type Fold } from './folds.tsx';
import { Opinion } from './opinion.tsx';
import { StageLines } from './stage-lines.tsx';
import { StrongAnswer } from './strong-answer.tsx';
import { Coverage, Takeaways } from './takeaways.tsx';
import { Talks } from './talks.tsx';
import { Tests } from './tests.tsx';

interface ReportProps extends PanelProps {
  readonly report: Report;
  readonly moves: Moves;
}

export function ReportView(props: ReportProps) {
  const { panel, report, moves } = props;
  const { title, duration, takeaways, coverage, drawings, rating } = report;
  const { whyNotCounted, conversation } = panel.state.value;
  return (
    <section class="report" ref={moves.results} tabIndex={-1} aria-label="Review" data-first-focus>
      <header>
        <p class="muted">{duration ? `${title} · ${duration}` : title}</p>
        <Actions panel={panel} />
      </header>
      {conversation && <Coach panel={panel} conversation={conversation} />}
      <div class="report-lead">
        <div>
          <Takeaways panel={panel} takeaways={takeaways} />
          {coverage && <Coverage panel={panel} {...coverage} isHeadline={takeaways.length === 0} />}
        </div>
        {drawings.includes('own') && <Drawing panel={panel} which="own" />}
      </div>
      <Unlisted panel={panel} hasDrawing={drawings.includes('own')} />
      {conversation ? (
        report.tests.length > 0 && (
          <Card title="Your runs">
            <Tests panel={panel} tests={report.tests} />
          </Card>
        )
      ) : (
        <>
          <Opinion panel={panel} rating={rating} />
          <StageLines {...report} />
        </>
      )}
      {whyNotCounted && <p class="muted">{whyNotCounted}</p>}
      <Comparisons panel={panel} report={report} />
      <Folds folds={listFolds(props)}>
        <CopyForAssistant panel={panel} />
      </Folds>
    </section>
  );
}

/** What takes the place of our tests and our solution after a question of the candidate's own. */
function Unlisted({ panel, hasDrawing }: PanelProps & { readonly hasDrawing: boolean }) {
  const { unlisted } = panel.state.value;
  if (!unlisted) return null;
  return (
    <div class="takeaway-actions">
      {hasDrawing && (
        <Button appearance="secondary" onClick={() => void panel.attempt('runOnWhiteboard', null)}>
          Run it on the whiteboard
        </Button>
      )}
      <Button appearance="secondary" onClick={() => void panel.attempt('readNearest', null)}>
        {unlisted.nearest === null ? 'Browse the solutions' : `Read the nearest solution: ${unlisted.nearest}`}
      </Button>
    </div>
  );
}

/** The page's blue button belongs to its first takeaway. */
function Actions({ panel }: PanelProps) {
  const { next } = panel.state.value;
  return (
    <div class="review-again">
      <Button appearance="secondary" onClick={() => void panel.attempt('again', null)}>
        Try again
      </Button>
      <Button appearance="secondary" onClick={() => void panel.attempt(next ? 'continue' : 'chooseAnother', null)}>
        {next ? nextLabel(next, 'Next in your plan') : 'Another interview'}
      </Button>
    </div>
  );
}

function listFolds({ panel, report, moves }: ReportProps): Fold[] {
  const { questions, current, conversation } = panel.state.value;
  // A conversation's runs aren't folded away.
  const tests = conversation ? [] : report.tests;
  const { takeaways, otherTakeaways, estimates, miscalculations, talks, otherPoints } = report;
  // Each change to the scenario has its own points and strong answer.
  const changes = questions.length > 1 && (
    <Navigation questions={questions} current={current} onShow={(index) => void moves.show(index)} />
  );
  const hasNumbers = estimates.length + miscalculations.length > 0;
  return [
    (otherTakeaways.length + tests.length + talks.length > 0 || hasNumbers) && {
      label: 'Every test and answer',
      content: (
        <>
          <Takeaways panel={panel} takeaways={otherTakeaways} start={takeaways.length + 1} />
          {tests.length > 0 && [<h4 key="heading">Your tests</h4>, <Tests key="list" panel={panel} tests={tests} />]}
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
          <Rows panel={panel} rows={otherPoints} isDecidedByMarks={report.isDecidedByMarks} />
        </>
      ),
    },
    {
      label: 'The whole solution',
      content: [changes, <StrongAnswer key="answer" panel={panel} />],
    },
  ].filter((fold) => fold !== false);
}
