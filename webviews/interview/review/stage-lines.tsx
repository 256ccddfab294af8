/** The stages of the interview in one line, and the questions to ask next time. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Report, StageLine } from '../../../src/shared/contract/report.ts';

const SIGNS: Readonly<Record<StageLine['tone'], string>> = { good: '✓ ', mixed: '', failed: '✗ ', unchecked: '' };
const FIRST_QUESTIONS = 3;

export function StageLines({ stages, unasked }: Pick<Report, 'stages' | 'unasked'>) {
  return (
    <section class="report-stages" aria-label="Stages">
      <ul>
        {stages.map(({ name, tone, fact }) => (
          <li key={name}>
            <strong>{name}</strong>{' '}
            <span data-tone={tone}>
              <span aria-hidden="true">{SIGNS[tone]}</span>
              {fact}
            </span>
          </li>
        ))}
      </ul>
      {unasked.length > 0 && <Unasked unasked={unasked} />}
    </section>
  );
}

function Unasked({ unasked }: Pick<Report, 'unasked'>) {
  const [isWhole, setWhole] = useState(false);
  const line = useRef<HTMLParagraphElement>(null);
  // The button goes away, so the text takes its focus.
  useLayoutEffect(() => void (isWhole && line.current!.focus()), [isWhole]);
  const shown = isWhole ? unasked : unasked.slice(0, FIRST_QUESTIONS);
  return (
    <p ref={line} class="muted" tabIndex={-1}>
      Next time, ask: {shown.join(' ')}{' '}
      {shown.length < unasked.length && (
        <button type="button" class="review-link" onClick={() => setWhole(true)}>
          {unasked.length - shown.length} more
        </button>
      )}
    </p>
  );
}
