/** Stands in for the feedback on estimates that were said, until a language model has found them. */
import type { InterviewContract, InterviewState } from '../../../src/shared/contract/interview.ts';
import { Button } from '../../kit/button.tsx';
import type { Panel } from '../../kit/panel.tsx';

type UnreadProps = NonNullable<InterviewState['unread']> & { readonly panel: Panel<InterviewContract> };

export function Unread({ panel, isReading, problem }: UnreadProps) {
  return (
    <p class="conversation-state">
      <span role="status">
        {isReading ? 'The interviewer is reading your numbers…' : (problem ?? "Your numbers haven't been read yet.")}
      </span>
      {!isReading && <Button onClick={() => void panel.attempt('askAgain', {})}>Read them</Button>}
    </p>
  );
}
