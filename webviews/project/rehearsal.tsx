/** The deep dive aloud: one question at a time, with the candidate's notes hidden until they have answered. */
import { useState } from 'preact/hooks';
import { Button } from '../kit/controls/button.tsx';
import type { StepProps } from './step-props.ts';

export function Rehearsal({ panel, state: { story, questions, probed, next } }: StepProps) {
  const fields = [story, ...questions, ...(probed?.spots ?? [])].map(({ field }) => field);
  const [{ index, isRevealed }, setTurn] = useState({ index: 0, isRevealed: false });
  const field = fields[index];
  const goOn = (): void => {
    if (isRevealed && index === fields.length - 1) void panel.attempt('rehearsed', null);
    setTurn(isRevealed ? { index: index + 1, isRevealed: false } : { index, isRevealed: true });
  };
  return (
    <>
      <div aria-live="polite">
        {field ? (
          <>
            <p class="muted">
              Question {index + 1} of {fields.length}. Answer aloud, in up to two minutes, without your notes.
            </p>
            <h2>{field.label}</h2>
            {isRevealed && <p class="notes">{field.text.trim() || 'You have no notes on this yet.'}</p>}
          </>
        ) : (
          <p>You've answered all {fields.length} questions aloud. Add to your notes whatever you said better.</p>
        )}
      </div>
      <p class="actions">
        {/* The same button serves every state, so that it keeps the focus. */}
        <Button
          appearance={field && next === undefined ? 'primary' : 'secondary'}
          onClick={field ? goOn : () => setTurn({ index: 0, isRevealed: false })}
        >
          {!field
            ? 'Rehearse again'
            : !isRevealed
              ? 'Compare with my notes'
              : index < fields.length - 1
                ? 'Next question'
                : 'Finish'}
        </Button>
      </p>
    </>
  );
}
