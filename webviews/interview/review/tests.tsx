/** The tests of a design, each with its outcome, what happened, and its run. */
import { useState } from 'preact/hooks';
import type { Outcome, Report, ReportedTest } from '../../../src/shared/contract/report.ts';
import { capitalized } from '../../../src/shared/util/text.ts';
import { LazyPicture } from '../../questions/illustrated.tsx';
import type { PanelProps } from './exercise-link.tsx';

const SIGNS: Readonly<Record<Outcome, string>> = {
  'still breaks': '✗',
  'broke, then held': '◐',
  held: '✓',
  'not tested': '–',
};

export function Tests({ panel, tests }: PanelProps & Pick<Report, 'tests'>) {
  return (
    <ul class="report-rows">
      {tests.map((test) => (
        <Test key={test.id} panel={panel} test={test} />
      ))}
    </ul>
  );
}

function OutcomeLabel({ outcome, label }: Pick<ReportedTest, 'outcome' | 'label'>) {
  return (
    <strong class="report-outcome" data-outcome={outcome}>
      <span aria-hidden="true">{SIGNS[outcome]}</span> {label}
    </strong>
  );
}

function Test({ panel, test }: PanelProps & { readonly test: ReportedTest }) {
  const { id, title, outcome, label, flaw, paragraphs, assumptions, hasRun, practice } = test;
  const [isWatching, setWatching] = useState(false);
  const watch = isWatching ? 'Hide it' : 'Watch it';
  return (
    <li>
      <OutcomeLabel outcome={outcome} label={label} />
      <div class="report-story">
        <strong>{title}</strong>
        {paragraphs.map((paragraph, index) => (
          <p key={paragraph} class="muted">
            {index === 0 && flaw !== undefined && <strong>{capitalized(flaw)}. </strong>}
            {paragraph}
          </p>
        ))}
        {assumptions.length > 0 && (
          <details>
            <summary>What the run assumed</summary>
            <ul class="review-lines muted">
              {assumptions.map((line) => (
                <li key={line}>{line}</li>
              ))}
            </ul>
          </details>
        )}
      </div>
      <div class="report-links">
        {hasRun && (
          <button
            type="button"
            class="review-link"
            aria-label={`${watch}: ${title}`}
            aria-expanded={isWatching}
            onClick={() => setWatching(!isWatching)}
          >
            {watch}
          </button>
        )}
        {practice && (
          <button type="button" class="review-link" onClick={() => void panel.attempt('practice', practice.exercise)}>
            {practice.label}
          </button>
        )}
      </div>
      {isWatching && (
        <div class="review-details">
          <LazyPicture name={id} make={(options) => panel.request('replay', { id }, options)} />
        </div>
      )}
    </li>
  );
}
