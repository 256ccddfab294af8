/** Offers to have a language model read the written answers. */
import type { ReaderState } from '../../src/shared/contract/course/questions.ts';
import { Button } from '../kit/controls/button.tsx';
import type { AnsweringPanel } from './answering.ts';
import { CopyForAssistant } from './copy-for-assistant.tsx';
import { ModelChoice } from './model-choice.tsx';

interface ReadingProps {
  readonly panel: AnsweringPanel;
  /** The state of the model's review, or undefined if the learner wants no language model. */
  readonly reader: ReaderState | undefined;
  /** Whether the answers belong to a design interview, which leads to a decision. */
  readonly isInterview: boolean;
  readonly isReviewed: boolean;
}

export function Reading({ panel, reader, isInterview, isReviewed }: ReadingProps) {
  // A spoken answer leaves nothing to copy.
  if (!reader && panel.state.value.answer?.kind === 'spoken') return null;
  if (!reader?.models.length)
    return (
      <div class="model-choice">
        <span class="muted">Judge your answer yourself, or get a second opinion:</span>
        <CopyForAssistant panel={panel} />
      </div>
    );
  const { models, isReading, problem } = reader;
  return (
    <section class="reading" aria-label="Review by a language model">
      {problem === null ? null : <p role="alert">{problem} You can try again, or judge your answer yourself.</p>}
      {isReading ? (
        <p role="status">
          Your answer is being read…{' '}
          <Button appearance="secondary" onClick={() => void panel.attempt('stop', null)}>
            Stop
          </Button>
        </p>
      ) : (
        <ModelChoice
          panel={panel}
          models={models}
          hasLevel={isInterview}
          appearance={isReviewed ? 'secondary' : 'primary'}
          action={(name) => (isReviewed ? `Ask ${name} again` : `Ask ${name} for a review`)}
          onChoose={(model, level) => void panel.attempt('read', { model, level })}
        >
          <CopyForAssistant panel={panel} />
        </ModelChoice>
      )}
    </section>
  );
}
