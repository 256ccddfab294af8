/** One of the few things that decide a challenge: which box, which key, or what number. */
import { useSignal } from '@preact/signals';
import type { ChallengeQuestion } from '../../../src/shared/contract/challenge.ts';
import type { ChallengeProps } from './props.ts';

export function Question({ question, move }: Pick<ChallengeProps, 'move'> & { readonly question: ChallengeQuestion }) {
  const { id, kind, text, options, unit, advice, answer } = question;
  /** The extension's answer lags behind the keys. */
  const typed = useSignal<string | null>(null);
  const send = (value: string): void => move({ kind: 'answer', question: id, value });
  return (
    <label class="challenge-question">
      <span>
        {text} {answer && answer.source !== 'candidate' && <span class="muted small">(from your {answer.source})</span>}
      </span>
      {kind === 'number' ? (
        <span class="challenge-row">
          <input
            type="text"
            size={8}
            value={typed.value ?? answer?.value ?? ''}
            onInput={({ currentTarget }) => send((typed.value = currentTarget.value))}
          />
          {unit}
        </span>
      ) : (
        <select value={answer?.value ?? ''} onChange={({ currentTarget }) => send(currentTarget.value)}>
          {!options.some((option) => option.id === answer?.value) && (
            <option value={answer?.value ?? ''}>{answer?.value ?? 'Choose…'}</option>
          )}
          {options.map((option) => (
            <option key={option.id} value={option.id}>
              {option.label}
            </option>
          ))}
        </select>
      )}
      {advice && <span class="muted small">{advice}</span>}
    </label>
  );
}
