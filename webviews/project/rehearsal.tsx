/** The deep dive aloud: one question at a time, with the candidate's notes hidden until they have answered. */
import { useState } from 'preact/hooks';
import { Button } from '../kit/button.tsx';
import type { StepProps } from './step-props.ts';

export function Rehearsal({ panel, state: { story, questions, probed, next } }: StepProps) {
  const fields = [story, ...questions, ...(probed?.spots ?? [])].map(({ field }) => field);
  const [{ place, isRevealed }, setTurn] = useState({ place: 0, isRevealed: false });
  const field = fields[place];
  const goOn = (): void => {
    if (isRevealed && place === fields.length - 1) void panel.attempt('rehearsed', null);
    setTurn(isRevealed ? { place: place + 1, isRevealed: false } : { place, isRevealed: true });
  };
  return (
    <>
      <div aria-live="polite">
        {field ? (
          <>
            <p class="muted">
              Question {place + 1} of {fields.length}. Answer aloud, in up to two minutes, without your notes.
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
          onClick={field ? goOn : () => setTurn({ place: 0, isRevealed: false })}
        >
          {!field
            ? 'Rehearse again'
            : !isRevealed
              ? 'Compare with my notes'
              : place < fields.length - 1
                ? 'Next question'
                : 'Finish'}
        </Button>
      </p>
    </>
  );
}
