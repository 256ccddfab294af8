/** A language model's review of the answers: a summary, and the points one by one. */
import type { Reviewed, ReviewedPoint } from '../../src/shared/contract/questions.ts';
import { Markdown } from '../kit/markdown.tsx';

export function Summary({ review: { summary, practice } }: { readonly review: Reviewed }) {
  return (
    <>
      {summary === '' ? null : (
        <>
          <h3>What the language model says</h3>
          <Markdown class="reviewed-summary" text={summary} />
        </>
      )}
      {practice.length === 0 ? null : <p>Your next practice begins with {practice.join(', ')}.</p>}
    </>
  );
}

const verdicts = {
  met: { sign: '✓', name: 'Met' },
  partly: { sign: '◐', name: 'Partly met' },
  missed: { sign: '✗', name: 'Missed' },
  unjudged: { sign: '?', name: 'Not judged' },
} as const;

interface PointsProps {
  readonly rubric: readonly string[];
  readonly points: readonly ReviewedPoint[];
}

export function ReviewedPoints({ rubric, points }: PointsProps) {
  return (
    <>
      <h3>What a good answer contains, and what the language model found in yours</h3>
      <ul class="reviewed">
        {points.map(({ verdict, quote, note }, place) => (
          <li key={place} class={`reviewed-${verdict ?? 'unjudged'}`}>
            <span class="reviewed-sign" aria-hidden="true">
              {verdicts[verdict ?? 'unjudged'].sign}
            </span>
            <div>
              <span class="visually-hidden">{verdicts[verdict ?? 'unjudged'].name}: </span>
              {rubric[place]}
              {quote === '' ? null : <blockquote>{quote}</blockquote>}
              {note === '' ? null : <Markdown class="muted" text={note} />}
            </div>
          </li>
        ))}
      </ul>
    </>
  );
}
