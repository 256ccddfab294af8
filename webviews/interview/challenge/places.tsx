/** Where a race will run: the box of its tables, and that of each block of statements. */
import type { TrialView } from '../../../src/shared/contract/challenge-step.ts';
import type { ChallengeProps } from './props.ts';

export function Places({ trial, move }: Pick<ChallengeProps, 'move'> & { readonly trial: TrialView }) {
  const { questions, givens } = trial.setup;
  const hasHeld = trial.result?.outcome === 'held';
  if (questions.length === 0) return null;
  return (
    <section class="race-places" aria-labelledby="race-places">
      <h3 id="race-places">Where it runs</h3>
      {questions.map(({ id, text, options, unit, answer }) => {
        const isFixed = hasHeld || options.length === 1;
        const Row = isFixed ? 'span' : 'label';
        return (
          <Row key={id} class={answer ? undefined : 'race-doubt'}>
            {text}{' '}
            {isFixed ? (
              <strong>{options.find((option) => option.id === answer?.value)?.label}</strong>
            ) : (
              <select
                value={answer?.value ?? ''}
                onChange={({ currentTarget }) => move({ kind: 'answer', question: id, value: currentTarget.value })}
              >
                {!answer && <option value="">Choose…</option>}
                {options.map((option) => (
                  <option key={option.id} value={option.id}>
                    {option.label}
                  </option>
                ))}
              </select>
            )}{' '}
            {unit}
          </Row>
        );
      })}
      {!hasHeld &&
        givens.map((note) => (
          <p key={note} class="muted">
            {note}
          </p>
        ))}
    </section>
  );
}
