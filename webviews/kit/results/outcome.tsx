/** Says whether an answer was right. Words, sign, shape and border differ, so color isn't needed to tell. */
import type { ComponentChildren } from 'preact';

interface OutcomeProps {
  readonly isRight: boolean;
  /** What the answer lacks, if it's partly right. */
  readonly missing?: string | undefined;
  /** A text that follows the verdict on its line. */
  readonly detail?: string;
  readonly children?: ComponentChildren;
}

const LOOKS = {
  right: { sign: '✓', verdict: 'Correct' },
  partial: { sign: '◐', verdict: 'Partly correct: ' },
  wrong: { sign: '✗', verdict: 'Not correct' },
} as const;

export function Outcome({ isRight, missing, detail = '', children }: OutcomeProps) {
  const look = isRight ? 'right' : missing ? 'partial' : 'wrong';
  return (
    <div class={`outcome outcome-${look}`}>
      <p class="outcome-verdict">
        <span class="outcome-sign" aria-hidden="true">
          {LOOKS[look].sign}
        </span>{' '}
        {LOOKS[look].verdict}
        {missing ?? detail}
      </p>
      {children}
    </div>
  );
}
