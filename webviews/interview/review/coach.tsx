/** The interviewer's feedback, which opens the review of a conversation. */
import type { ConversationState } from '../../../src/shared/contract/interview/talk.ts';
import { counted } from '../../../src/shared/util/numbers.ts';
import { listed } from '../../../src/shared/util/text.ts';
import { Button } from '../../kit/controls/button.tsx';
import { Markdown } from '../../kit/text/markdown.tsx';
import { chosenModel } from '../../questions/model-choice.tsx';
import type { PanelProps } from './exercise-link.tsx';

export function Coach({ panel, conversation }: PanelProps & { readonly conversation: ConversationState }) {
  const { feedback, partial, awaited, isBusy, problem, usage, models } = conversation;
  if (!feedback && awaited === null) return null;
  const model = models.find(({ id }) => id === conversation.model) ?? chosenModel(models);
  return (
    <section class="report-card coach" aria-label="Feedback" aria-busy={isBusy}>
      <h2>Your interviewer's feedback</h2>
      <p class="muted small">This is a language model's opinion. It can be wrong, and changes no result of a run.</p>
      <Markdown text={feedback?.text ?? partial} />
      {feedback ? (
        <p class="muted small">
          {feedback.practice.length > 0 && `Your next practice begins with ${listed(feedback.practice)}. `}
          {usage.requests > 0
            ? `The interview took ${counted(usage.requests, 'request')}, with ${Math.ceil(usage.tokens / 1000)}k input tokens.`
            : "The whole feedback is in your assistant's chat."}
        </p>
      ) : (
        <p class="conversation-state">
          <span role="status">{isBusy ? 'The interviewer is writing…' : (problem ?? 'There is no feedback yet.')}</span>
          {isBusy ? (
            <Button appearance="secondary" onClick={() => void panel.attempt('stop', null)}>
              Stop
            </Button>
          ) : (
            model && <Button onClick={() => void panel.attempt('askAgain', { model: model.id })}>Ask for it</Button>
          )}
        </p>
      )}
    </section>
  );
}
