/** Opens the lesson or the drill that a review recommends. */
import type { InterviewContract } from '../../../src/shared/contract/interview.ts';
import type { Exercise } from '../../../src/shared/contract/scorecard.ts';
import type { Panel } from '../../kit/panel.tsx';

export interface PanelProps {
  readonly panel: Panel<InterviewContract>;
}

export function ExerciseLink({ panel, exercise }: PanelProps & { readonly exercise: Exercise }) {
  return (
    <button type="button" class="review-link" onClick={() => void panel.attempt('practice', exercise)}>
      {exercise.kind === 'lesson' ? 'Open the lesson' : 'Open the drill'}
    </button>
  );
}
