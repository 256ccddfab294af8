/** The candidate's answers beside strong ones, with the marks that they may give themselves. */
import { MARKS, type ComparedRow, type Comparison, type Mark } from '../../../src/shared/contract/comparison.ts';
import type { PanelProps } from './exercise-link.tsx';

const LABELS: Readonly<Record<Mark, string>> = {
  does: 'Mine does that',
  differs: 'Mine differs',
  missed: 'I missed it',
};

export function Comparisons({ panel, comparisons }: PanelProps & { readonly comparisons: readonly Comparison[] }) {
  if (comparisons.length === 0) return null;
  return (
    <section class="report-card comparison" aria-label="Comparison">
      <div class="comparison-head">
        <h3>Your answer</h3>
        <h3>A strong answer</h3>
      </div>
      {comparisons.map(({ title, own, look, rows }) => (
        <div key={rows[0]!.id} class="comparison-group">
          <div>
            <strong>{title}</strong>
            {own === '' ? (
              <p class="muted">You typed nothing. Compare what you said aloud.</p>
            ) : (
              <p class="comparison-own" data-look={look} ref={focusableIfScrolling}>
                {own}
              </p>
            )}
          </div>
          <Rows panel={panel} rows={rows} />
        </div>
      ))}
    </section>
  );
}

/** A long note scrolls, which has to work by keyboard too. */
function focusableIfScrolling(note: HTMLElement | null): void {
  if (note) requestAnimationFrame(() => note.scrollHeight > note.clientHeight && (note.tabIndex = 0));
}

export function Rows({ panel, rows }: PanelProps & { readonly rows: readonly ComparedRow[] }) {
  return (
    <ul class="comparison-rows">
      {rows.map(({ id, strong, mark, proposal }) => (
        <li key={id}>
          <p>{strong}</p>
          {proposal && <p class="muted small">{proposal}</p>}
          <div class="comparison-marks" role="group" aria-label={strong}>
            {MARKS.map((each) => (
              <button
                key={each}
                type="button"
                aria-pressed={each === mark}
                onClick={() => void panel.attempt('compare', { row: id, mark: each === mark ? null : each })}
              >
                {LABELS[each]}
              </button>
            ))}
          </div>
        </li>
      ))}
    </ul>
  );
}
