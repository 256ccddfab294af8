import { useSignal } from '@preact/signals';
import { Button } from '../kit/controls/button.tsx';

interface CopyProps {
  readonly panel: { attempt(method: 'copy', params: null): Promise<unknown> };
  /** What is copied. */
  readonly what?: string;
}

/** Gets the learner a review in editors that lend no language model to extensions. */
export function CopyForAssistant({
  panel,
  what = 'the questions, the rubric, your answers and our findings',
}: CopyProps) {
  const isCopied = useSignal(false);
  return (
    <>
      <Button
        appearance="secondary"
        title={`Copies ${what} as a prompt`}
        onClick={() => void panel.attempt('copy', null).then(() => (isCopied.value = true))}
      >
        Copy for an assistant
      </Button>
      <span role="status">{isCopied.value ? 'Copied. Paste it into any assistant.' : ''}</span>
    </>
  );
}
