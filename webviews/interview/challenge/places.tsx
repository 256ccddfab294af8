/** Where a race will run: the box of its tables, and that of each block of statements. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { TrialView } from '../../../src/shared/contract/challenge-step.ts';
import type { ChallengeQuestion } from '../../../src/shared/contract/challenge.ts';
import type { ChallengeProps } from './props.ts';

/** It reads as a sentence until the candidate wants to change it, so that the statements keep their room. */
export function Places({ trial, move }: Pick<ChallengeProps, 'move'> & { readonly trial: TrialView }) {
  const { questions, givens } = trial.setup;
  const isChanging = useSignal(false);
  // The counterexample needs the room.
  useEffect(() => void (isChanging.value = false), [trial.runs]);
  const canChange = trial.result?.outcome !== 'held' && questions.some(({ options }) => options.length > 1);
  if (questions.length === 0) return null;
  // The boxes of the blocks follow from that of the tables.
  const open = questions.find(({ answer, options }) => !answer && options.length > 1);
  const isEditable = canChange && (isChanging.value || open !== undefined);
  const choose: ChallengeProps['move'] = (made) => {
    isChanging.value = true;
    move(made);
  };
  return (
    <section class={open ? 'race-places race-doubt' : 'race-places'} aria-labelledby="race-places">
      <h3 id="race-places">Where it runs</h3>
      {(open ? [open] : questions).map((question) =>
        isEditable && question.options.length > 1 ? (
          <Choice key={question.id} question={question} move={choose} />
        ) : (
          <span key={question.id}>
            {question.text} <strong>{question.options.find(({ id }) => id === question.answer?.value)?.label}</strong>{' '}
            {question.unit}
          </span>
        ),
      )}
      {canChange && !open && (
        <button type="button" class="link" onClick={() => (isChanging.value = !isChanging.value)}>
          {isChanging.value ? 'Done' : 'Change boxes'}
        </button>
      )}
      {!open && trial.runs === 0 && givens.length > 0 && <p class="muted">{givens.join(' ')}</p>}
    </section>
  );
}

function Choice({ question, move }: Pick<ChallengeProps, 'move'> & { readonly question: ChallengeQuestion }) {
  const { id, text, options, unit, answer } = question;
  return (
    <label>
      {text}{' '}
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
      </select>{' '}
      {unit}
    </label>
  );
}
