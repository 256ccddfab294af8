/** The learner as the scheduler: pick what happens next, until an invariant breaks. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { FlowPlay } from '../../src/shared/contract/flow-report.ts';
import { Sequence } from './sequence.tsx';

interface SchedulerProps {
  readonly play: FlowPlay;
  readonly schedule: readonly number[];
  readonly onChange: (schedule: readonly number[]) => void;
  readonly onGiveUp: () => void;
}

export function Scheduler({ play, schedule, onChange, onGiveUp }: SchedulerProps) {
  const { story, stored, moves, goBackTo } = play;
  const section = useRef<HTMLElement>(null);
  // The button that had the focus may be gone after its move.
  useLayoutEffect(() => {
    if (schedule.length > 0 && document.activeElement === document.body)
      section.current!.querySelector('button')?.focus();
  }, [play]);
  return (
    <section ref={section} class="flow-result flow-scheduler" aria-label="Scheduler">
      <div class="flow-verdict" role="status">
        <strong>
          {moves.length === 0
            ? 'This order does no harm. Try another one.'
            : goBackTo === undefined
              ? 'You are the scheduler. Pick what happens next, and break the flow.'
              : 'No order from here breaks the flow.'}
        </strong>{' '}
        {goBackTo !== undefined && (
          <button type="button" class="link" onClick={() => onChange(schedule.slice(0, goBackTo))}>
            Go back to before move {goBackTo + 1}
          </button>
        )}
        <p class="muted">{stored.join(' ')}</p>
      </div>
      <div class="flow-moves" role="group" aria-label="Moves">
        {moves.map(({ who, label, isFault }, position) => (
          <button
            key={position}
            type="button"
            class="flow-chip"
            data-fault={isFault || undefined}
            onClick={() => onChange([...schedule, position])}
          >
            <span>
              {isFault && '↯ '}
              <b>{who}:</b> {label}
            </span>
          </button>
        ))}
      </div>
      <div class="flow-player">
        <button type="button" class="flow-chip" onClick={() => onChange(schedule.slice(0, -1))}>
          Undo
        </button>
        <button type="button" class="flow-chip" onClick={() => onChange([])}>
          Start over
        </button>
        <button type="button" class="link" onClick={onGiveUp}>
          Show the bad order
        </button>
      </div>
      {story.rows.length > 0 && <Sequence story={story} at={story.rows.length - 1} label="Your run" />}
    </section>
  );
}
