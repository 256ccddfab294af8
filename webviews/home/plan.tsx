/** Draws the plan on Home: today's tasks with the Continue button, the days ahead, and the tasks that don't fit. */
import type { HomeLink, PlanState, PlanRow } from '../../src/shared/contract/course/home.ts';
import { groupBy } from '../../src/shared/util/group-by.ts';
import { Button } from '../kit/controls/button.tsx';
import { Link, Sentence, type Act } from './link.tsx';

type Props<Key extends keyof PlanState> = Pick<PlanState, Key> & { readonly act: Act };

/** This many left-out tasks are listed openly, and the rest are collapsed. */
const MAX_LEFT_OUT_SHOWN = 8;

export function Today({ today, act }: Props<'today'>) {
  const { title, detail, rows, gap, next, more, skips } = today;
  return (
    <section class="tile today" aria-labelledby="today">
      <div class="tile-head">
        <div aria-live="polite">
          <h2 id="today">{title}</h2>
          <p class="detail">{detail}</p>
        </div>
        {next !== null && <Button onClick={() => act(next)}>Continue</Button>}
        {more !== null && (
          <Button appearance="secondary" onClick={() => act(more)}>
            Keep going
          </Button>
        )}
      </div>
      <Rows rows={rows} act={act} skips={skips} />
      {gap.length > 0 && (
        <p class="new-gap">
          <Sentence parts={gap} act={act} />
        </p>
      )}
    </section>
  );
}

export function DaysAhead({ daysAhead, act }: Props<'daysAhead'>) {
  return (
    <section class="tile" aria-labelledby="days-ahead">
      <h2 id="days-ahead">Days ahead</h2>
      {daysAhead.length === 0 && <p class="detail">Your plan ends today.</p>}
      {daysAhead.map(({ label, rows }) => (
        <div key={label} class="day">
          <h3>{label}</h3>
          <Rows rows={rows} act={act} />
        </div>
      ))}
    </section>
  );
}

export function Dropped({ dropped, act }: Props<'dropped'>) {
  if (dropped.length === 0) return null;
  return (
    <section class="tile" aria-labelledby="dropped">
      <h2 id="dropped">Dropped from this plan</h2>
      <p class="detail">These tasks no longer fit before your interview. You can still open them here.</p>
      <Rows rows={dropped} act={act} />
    </section>
  );
}

export function LeftOut({ leftOut, act }: Props<'leftOut'>) {
  if (leftOut.length === 0) return null;
  const others = leftOut.slice(MAX_LEFT_OUT_SHOWN);
  return (
    <section class="tile" aria-labelledby="left-out">
      <h2 id="left-out">Not in this plan</h2>
      <p class="detail">
        Algorithm puzzles and object-oriented design need time of their own, elsewhere. With more time here, add these
        first:
      </p>
      <Rows rows={leftOut.slice(0, MAX_LEFT_OUT_SHOWN)} act={act} />
      {others.length > 0 && (
        <details>
          <summary>{others.length} more left out</summary>
          <Rows rows={others} act={act} />
        </details>
      )}
    </section>
  );
}

interface RowsProps {
  readonly rows: readonly PlanRow[];
  readonly act: Act;
  /**
   * The Skip links, which stand beside the next task. Only today's list passes them, and only that list shows check
   * marks.
   */
  readonly skips?: readonly HomeLink[];
}

function Rows({ rows, ...props }: RowsProps) {
  return (
    <dl class="subjects">
      {[...groupBy(rows, ({ subject }) => subject)].map(([subject, own]) => {
        const reason = own.find((row) => row.reason !== '')?.reason;
        return (
          <div key={subject}>
            <dt>
              {subject}
              {reason && <p class="detail">{reason}</p>}
            </dt>
            <dd>
              <Tasks rows={own} {...props} />
            </dd>
          </div>
        );
      })}
    </dl>
  );
}

function Tasks({ rows, act, skips }: RowsProps) {
  return (
    <ol class="tasks">
      {rows.map(({ label, minutes, state, action }, index) => (
        <li key={index} class={`task-${state}`} aria-current={state === 'next' ? 'step' : undefined}>
          {skips && (
            <span class="task-mark" role="img" aria-label={state === 'done' ? 'Done:' : 'To do:'}>
              {state === 'done' ? '✓' : ''}
            </span>
          )}
          <Link link={{ label, detail: '', action }} act={act} />
          {state === 'next' &&
            skips?.map((skip) => (
              <button key={skip.label} type="button" class="quiet" onClick={() => act(skip.action)}>
                {skip.label}
              </button>
            ))}
          {minutes > 0 && state !== 'done' && <span class="task-time">{minutes} min</span>}
        </li>
      ))}
    </ol>
  );
}
