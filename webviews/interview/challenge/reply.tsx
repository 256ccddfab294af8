/** How the candidate answers the interviewer's current question. */
import { useSignal, type Signal } from '@preact/signals';
import type { ChallengeView } from '../../../src/shared/contract/challenge-step.ts';
import type { DiveMove, DiveStep } from '../../../src/shared/contract/dives.ts';
import { Button } from '../../kit/button.tsx';

interface ReplyProps {
  readonly view: ChallengeView;
  readonly step: DiveStep;
  readonly text: Signal<string>;
  readonly move: (move: DiveMove) => void;
}

export function Reply({ view: { isReading, problem }, step, text, move }: ReplyProps) {
  const showsAll = useSignal(false);
  const { kind, options, unit, canHint, reading } = step;
  const isNarrowed = !showsAll.value && (isReading === true || reading !== undefined);
  const offered = isNarrowed ? options.filter(({ id }) => id === reading?.option) : options;
  const isTyped = kind === 'open' || kind === 'number';
  const isEmpty = text.value.trim() === '';
  const isAloud = kind === 'open' && isEmpty;
  const submit = isTyped ? 'Answer' : 'Hand it in';
  const send = (event: Event): void => {
    event.preventDefault();
    if (isAloud) return move({ kind: 'aloud' });
    if (isTyped && isEmpty) return;
    move(isTyped ? { kind: kind === 'open' ? 'say' : 'number', text: text.value } : { kind: 'check' });
  };
  const field = {
    value: text.value,
    onKeyDown: (event: KeyboardEvent) => event.key === 'Enter' && (event.ctrlKey || event.metaKey) && send(event),
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => (text.value = currentTarget.value),
  };
  return (
    <form class="dive-reply" onSubmit={send}>
      {isTyped && (
        <label class="written">
          <span class="written-label">{unit ? `Your answer (${unit})` : 'Your answer'}</span>
          {kind === 'open' ? (
            <textarea rows={4} placeholder="Say it aloud, or type it" {...field} />
          ) : (
            <input type="text" {...field} />
          )}
        </label>
      )}
      <p role="status">
        {isNarrowed
          ? reading
            ? `You said “${reading.quote}” Do you mean this?`
            : 'The interviewer is reading…'
          : problem}
      </p>
      {offered.map((option) => (
        <button key={option.id} type="button" class="option" onClick={() => move({ kind: 'pick', id: option.id })}>
          {option.text}
        </button>
      ))}
      <div class="dive-actions">
        {options.length === 0 && (
          <Button type="submit" title={isTyped ? 'Ctrl+Enter' : undefined} disabled={kind === 'number' && isEmpty}>
            {isAloud ? 'I said it aloud' : submit}
          </Button>
        )}
        {isNarrowed && (
          <Button appearance="secondary" onClick={() => (showsAll.value = true)}>
            {reading ? 'No, something else' : 'Show the options'}
          </Button>
        )}
        {canHint && (
          <Button appearance="secondary" onClick={() => move({ kind: 'hint' })}>
            Hint
          </Button>
        )}
        <Button appearance="secondary" onClick={() => move({ kind: 'pass' })}>
          I don't know
        </Button>
      </div>
    </form>
  );
}
