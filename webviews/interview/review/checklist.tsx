/** What no code has read: the points that the candidate ticks, and the questions that they talked through. */
import { useState } from 'preact/hooks';
import type { ReportedTalk } from '../../../src/shared/contract/report.ts';
import { Html } from '../../kit/html.tsx';
import type { Draft } from '../../questions/drafts.ts';
import type { Moves } from '../../questions/moves.ts';
import { ReviewedPoints } from '../../questions/reviewed.tsx';
import { AnswerReview, DiveReview } from './dives.tsx';
import type { PanelProps } from './exercise-link.tsx';

interface ChecklistProps extends PanelProps {
  readonly draft: Draft;
  readonly moves: Moves;
}

export function Checklist({ panel, draft, moves }: ChecklistProps) {
  const { questions, current, interview, feedback, review } = panel.state.value;
  const rubric = feedback?.rubric ?? [];
  const marks = rubric.map((_, index) => draft.marks.value[index] ?? interview.marks?.[index] ?? false);
  const toggle = (index: number): void => {
    draft.marks.value = marks.with(index, !marks[index]);
    void moves.judge(draft, draft.marks.value);
  };
  return (
    <>
      {current > 0 && <Html class="prose" html={questions[current]!.prompt} />}
      <p class="muted">
        {review?.points.length
          ? 'The language model has ticked the points that it found. You can correct them.'
          : 'Tick the points that you made.'}
      </p>
      <div class="report-checklist">
        {rubric.map((point, index) => (
          <label key={point}>
            <input type="checkbox" checked={marks[index]} onChange={() => toggle(index)} />
            {point}
          </label>
        ))}
      </div>
      {review && review.points.length > 0 && <ReviewedPoints rubric={rubric} points={review.points} />}
    </>
  );
}

export function Talks({ panel, talks }: PanelProps & { readonly talks: readonly ReportedTalk[] }) {
  return (
    <ul class="report-rows">
      {talks.map((talk) => (
        <Talk key={talk.id} panel={panel} talk={talk} />
      ))}
    </ul>
  );
}

function Talk({ panel, talk }: PanelProps & { readonly talk: ReportedTalk }) {
  const { title, marks, weakChoices = [], dive, answer } = talk;
  const [isOpen, setOpen] = useState(false);
  const outcome = panel.state.value.dives?.find((each) => each.dive === dive);
  const link = isOpen ? 'Hide the answers' : 'Show the answers';
  return (
    <li>
      <div class="report-story">
        <strong>{title}</strong>
        {weakChoices.map((text) => (
          <p key={text}>{text}</p>
        ))}
        <p class="muted">{marks}</p>
      </div>
      <div class="report-links">
        <button
          type="button"
          class="review-link"
          aria-label={`${link}: ${title}`}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {link}
        </button>
      </div>
      {isOpen && (
        <div class="review-details">
          {answer && <AnswerReview answer={answer} />}
          {outcome && <DiveReview panel={panel} dive={outcome} />}
        </div>
      )}
    </li>
  );
}
