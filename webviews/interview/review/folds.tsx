/** The details below a review, of which one at a time is unfolded. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Card } from './card.tsx';

export interface Fold {
  readonly label: string;
  readonly content: ComponentChildren;
}

export function Folds({ folds, children }: { readonly folds: readonly Fold[]; readonly children: ComponentChildren }) {
  const [unfolded, setUnfolded] = useState<string | null>(null);
  const buttons = useRef<HTMLDivElement>(null);
  const card = useRef<HTMLElement>(null);
  const shown = folds.find(({ label }) => label === unfolded);
  useLayoutEffect(() => {
    card.current?.focus({ preventScroll: true });
    if (shown) buttons.current!.scrollIntoView({ block: 'start' });
  }, [unfolded]);
  return (
    <>
      <div class="report-folds" ref={buttons}>
        {folds.map(({ label }) => (
          <button
            key={label}
            type="button"
            aria-expanded={label === unfolded}
            onClick={() => setUnfolded(label === unfolded ? null : label)}
          >
            {label}
          </button>
        ))}
        <div class="review-again">{children}</div>
      </div>
      {shown && (
        <Card key={shown.label} title={shown.label} section={card}>
          {shown.content}
        </Card>
      )}
    </>
  );
}
