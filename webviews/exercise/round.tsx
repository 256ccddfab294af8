/** What a coding round adds to an exercise's page: the pace, and the review. */
import type { RoundPace, RoundReviewView } from '../../src/shared/contract/course/exercise.ts';
import { lapOf } from '../../src/shared/util/lap.ts';
import { clockOf } from '../kit/text/clock.ts';
import { useNow } from '../interview/time-left.tsx';
import { Actions, type PageProps } from './actions.tsx';
import { AnsweredQuestion } from './debrief.tsx';
import { FailedTest } from './failure.tsx';

const SIGNS = { solved: '✓ ', unsolved: '✗ ', current: '', later: '' };

export function PaceBar({ panel, parts, since, actions }: PageProps & RoundPace) {
  const lap = lapOf(since, Math.max(since ?? 0, useNow(1000)));
  const slots = parts.map((part) => (part.state === 'current' ? { ...part, spent: part.spent + lap } : part));
  const total = (of: 'spent' | 'planned'): string => clockOf(slots.reduce((sum, slot) => sum + slot[of], 0));
  return (
    <div class="round-pace">
      <ol aria-label="Parts">
        {slots.map(({ title, spent, planned, state }, index) => (
          <li
            key={index}
            title={title}
            class={`round-${state}${spent > planned ? ' round-late' : ''}`}
            aria-current={state === 'current' ? 'step' : undefined}
          >
            <progress aria-hidden="true" max={planned} value={spent} />
            {SIGNS[state]}
            {title}
            <small>{state === 'later' ? clockOf(planned) : `${clockOf(spent)} of ${clockOf(planned)}`}</small>
          </li>
        ))}
      </ol>
      <p role="timer">
        <strong>{total('spent')}</strong> <small>{since === null ? 'paused' : `of ${total('planned')}`}</small>
      </p>
      <Actions panel={panel} actions={actions} />
    </div>
  );
}

export function RoundReview({ panel, parts, obstacle }: PageProps & RoundReviewView) {
  return (
    <>
      <section class="round-review">
        <h2>Your time</h2>
        <table>
          <thead>
            <tr>
              <th>Part</th>
              <th>Time</th>
              <th>Pace</th>
              <th>Tests passed</th>
            </tr>
          </thead>
          <tbody>
            {parts.map(({ title, spent, planned, result }, index) => (
              <tr key={index}>
                <th scope="row">{title}</th>
                <td>{clockOf(spent)}</td>
                <td>{clockOf(planned)}</td>
                <td>{result}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {obstacle && (
        <section>
          <h2>The failure that cost the most time</h2>
          <p>
            <strong>{obstacle.title}.</strong> {obstacle.cost}
          </p>
          <FailedTest panel={panel} failure={obstacle.failure} />
        </section>
      )}
    </>
  );
}

export function FollowUps({ followUps }: Pick<RoundReviewView, 'followUps'>) {
  if (followUps.length === 0) return null;
  return (
    <section>
      <h2>Follow-up questions</h2>
      <p>Answer each aloud, about your own code. Then compare.</p>
      {followUps.map((followUp) => (
        <AnsweredQuestion key={followUp.question} {...followUp} />
      ))}
    </section>
  );
}
