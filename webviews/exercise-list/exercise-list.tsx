/** Lists all exercises by module, below the one to go on with. */
import { useState } from 'preact/hooks';
import type { ExerciseListContract, ExerciseRow } from '../../src/shared/contract/course/exercise-list.ts';
import { Button } from '../kit/controls/button.tsx';
import { createLookSignals } from '../kit/panel/memory.ts';
import type { Panel } from '../kit/panel/panel.tsx';
import { StepBars } from '../kit/results/step-bars.tsx';
import { Filter, Filters, matches } from './filters.tsx';

const RESULTS: Partial<Record<ExerciseRow['standing'], string>> = {
  solved: '✓ Solved',
  'solved-earlier': 'Solved earlier',
  passing: '✓ Tests pass',
  'passed-earlier': 'Passed earlier',
  failing: '✗ Tests fail',
};

export function ExerciseList({ panel }: { readonly panel: Panel<ExerciseListContract> }) {
  const { languages, next, levels, groups } = panel.state.value;
  const [filter] = useState(() => createLookSignals(Filter, panel));
  const shown = groups
    .map(({ title, rows }) => ({ title, rows: rows.filter((row) => matches(row, title, filter)) }))
    .filter(({ rows }) => rows.length > 0);
  const open = (id: string): void => void panel.attempt('open', { id });
  const solved = groups
    .flatMap(({ rows }) => rows)
    .filter(({ standing }) => standing === 'solved' || standing === 'solved-earlier').length;
  return (
    <main class="exercise-list">
      <header>
        <h1>Coding Exercises</h1>
        {solved > 0 && <span class="muted">{solved} solved</span>}
        {languages && (
          <select
            aria-label="Language for new exercises"
            value={languages.chosen ?? ''}
            onChange={({ currentTarget }) => void panel.attempt('chooseLanguage', { id: currentTarget.value })}
          >
            {languages.chosen === null && (
              <option value="" disabled>
                Language
              </option>
            )}
            {languages.all.map(({ id, title }) => (
              <option key={id} value={id}>
                {title}
              </option>
            ))}
          </select>
        )}
      </header>
      {next && (
        <section class="exercise-list-next">
          <div>
            <h2>{next.title}</h2>
            <p>{next.detail}</p>
          </div>
          <Button onClick={() => open(next.id)}>{next.isBegun ? 'Continue' : 'Start'}</Button>
        </section>
      )}
      {groups.length === 0 ? <p>No loaded pack has exercises.</p> : <Filters levels={levels} filter={filter} />}
      <p role="status">{groups.length > 0 && shown.length === 0 && 'No exercise matches the filter.'}</p>
      {shown.map(({ title, rows }, index) => (
        <section key={index}>
          <h2>{title}</h2>
          <ul>
            {rows.map((row) => (
              <Row key={row.id} row={row} open={open} />
            ))}
          </ul>
        </section>
      ))}
    </main>
  );
}

function Row({ row, open }: { readonly row: ExerciseRow; readonly open: (id: string) => void }) {
  const { id, title, summary, level, minutes, caveat, standing, steps } = row;
  return (
    <li>
      <div>
        <button type="button" onClick={() => open(id)}>
          {title}
        </button>
        <p>{summary}</p>
      </div>
      <div>
        <p>{`${level} · ${minutes} min`}</p>
        {caveat && <p class="small">{caveat}</p>}
      </div>
      <span class="exercise-list-standing" data-standing={standing}>
        {RESULTS[standing] ?? <StepBars {...steps} isBegun={standing === 'begun'} />}
      </span>
    </li>
  );
}
