/** What several pages have. */
import type { QuestionView } from '../../src/shared/contract/experience.ts';
import { WITH_DIALOG } from '../experience/feedback.tsx';
import { Button } from '../kit/button.tsx';
import type { StoriesPanel } from './panel.ts';

export function Transcript({ said }: Pick<QuestionView, 'said'>) {
  return (
    <dl class="transcript">
      {said.map(({ question, answer }) => (
        <div key={question}>
          <dt>{question}</dt>
          <dd class="said">{answer || '(no answer)'}</dd>
        </div>
      ))}
    </dl>
  );
}

/**
 * The buttons that go back to the story bank, and that delete a story or round.
 * @param what is deleted
 */
export function Exits({ panel, what }: { readonly panel: StoriesPanel; readonly what: 'story' | 'round' }) {
  return (
    <>
      <Button appearance="secondary" onClick={() => void panel.attempt('showBank', null)}>
        Back to the story bank
      </Button>
      <Button appearance="secondary" onClick={() => void panel.attempt('remove', null, WITH_DIALOG)}>
        Delete this {what}…
      </Button>
    </>
  );
}

interface TickProps {
  readonly label: string;
  readonly isOn: boolean;
  readonly onToggle: (isOn: boolean) => unknown;
}

export function Tick({ label, isOn, onToggle }: TickProps) {
  return (
    <label class="tick">
      <input type="checkbox" checked={isOn} onChange={({ currentTarget }) => onToggle(currentTarget.checked)} />
      {label}
    </label>
  );
}
