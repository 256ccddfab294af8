/** The hints that the learner asks for, one at a time. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from '../kit/controls/button.tsx';
import { WithCode } from '../kit/text/with-code.tsx';
import type { PageProps } from './actions.tsx';

export function HintButton({ panel }: PageProps) {
  const { hints, hintsLeft, failure } = panel.state.value;
  if (hints.length + hintsLeft === 0) return null;
  return (
    <Button appearance="secondary" aria-disabled={hintsLeft === 0} onClick={() => void panel.attempt('showHint', null)}>
      {hintsLeft === 0 ? 'No More Hints' : hints.length === 0 && !failure?.hint ? 'Hint' : 'Another Hint'}
    </Button>
  );
}

/** @param firstNumber is 2 if the failure has come with a hint */
export function Hints({ hints, firstNumber }: { readonly hints: readonly string[]; readonly firstNumber: number }) {
  const list = useRef<HTMLDivElement>(null);
  const seen = useRef(new Set(hints));
  // A new hint may be below the fold. One that comes back after a run must not scroll the failure away.
  useLayoutEffect(() => {
    const index = hints.findIndex((hint) => !seen.current.has(hint));
    list.current?.children[index]?.scrollIntoView({ block: 'nearest' });
    for (const hint of hints) seen.current.add(hint);
  }, [hints]);
  return (
    <div ref={list} class="exercise-hints" aria-live="polite">
      {hints.map((hint, index) => (
        <p key={hint}>
          <strong>Hint {firstNumber + index}:</strong> <WithCode text={hint} />
        </p>
      ))}
    </div>
  );
}
