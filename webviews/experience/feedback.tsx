/** Feedback from a language model. The button that sends is below the text that is sent, and nowhere else. */
import { useSignal } from '@preact/signals';
import type { FeedbackView } from '../../src/shared/contract/interview/experience.ts';
import { Button } from '../kit/controls/button.tsx';
import { Dialog } from '../kit/controls/dialog.tsx';
import { Markdown } from '../kit/text/markdown.tsx';
import type { AnswerPanel } from './answer.tsx';

/** The options for requests that wait for the user to answer a dialog of VS Code. */
export const WITH_DIALOG = { timeout: 3_600_000 };

export function ModelFeedback({ panel, feedback }: { readonly panel: AnswerPanel; readonly feedback: FeedbackView }) {
  const seen = useSignal<string | null>(null);
  if (!feedback || (feedback.models.length === 0 && feedback.text === '')) return null;
  const { models, isReading, problem, text } = feedback;
  const prompt = seen.value;
  const close = (): void => void (seen.value = null);
  const preview = async (): Promise<void> => void (seen.value = await panel.attempt('preview', null));
  return (
    <section>
      <h2>Feedback from a language model</h2>
      <div role="status">
        {isReading ? <p class="muted">The model is reading…</p> : text && <Markdown class="card" text={text} />}
        {problem && <p class="banner banner-error">{problem}</p>}
      </div>
      {models.length > 0 && (
        <p class="actions">
          <Button appearance="secondary" onClick={() => void (isReading ? panel.attempt('stop', null) : preview())}>
            {isReading ? 'Stop' : 'See what would be sent…'}
          </Button>
        </p>
      )}
      {prompt !== null && (
        <SendDialog
          prompt={prompt}
          models={models}
          onClose={close}
          onSend={(model) => void panel.attempt('review', { model, seen: prompt })}
        >
          All of it goes to the provider of the model.
        </SendDialog>
      )}
    </section>
  );
}

interface SendDialogProps extends Pick<NonNullable<FeedbackView>, 'models'> {
  readonly prompt: string;
  readonly onSend: (model: string) => void;
  readonly onClose: () => void;
  /** Says what is sent. */
  readonly children: string;
}

export function SendDialog({ prompt, models, onSend, onClose, children }: SendDialogProps) {
  const chosen = useSignal('');
  const model = models.find(({ id }) => id === chosen.value) ?? models[0];
  if (!model) return null;
  return (
    <Dialog title="Send this text?" onClose={onClose}>
      <p>{children} Leave out anything that is confidential.</p>
      <pre class="said card">{prompt}</pre>
      <div class="dialog-actions">
        {models.length > 1 && (
          <select
            aria-label="Model"
            value={model.id}
            onChange={({ currentTarget }) => (chosen.value = currentTarget.value)}
          >
            {models.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        )}
        <Button appearance="secondary" onClick={onClose}>
          Cancel
        </Button>
        <Button
          onClick={() => {
            onClose();
            onSend(model.id);
          }}
        >
          Send to {model.name}
        </Button>
      </div>
    </Dialog>
  );
}

export function Privacy() {
  return (
    <p class="privacy small muted">
      What you write here is saved as you type, on this machine. Settings Sync leaves it out, and no language model gets
      it until you have seen the text and sent it.
    </p>
  );
}
