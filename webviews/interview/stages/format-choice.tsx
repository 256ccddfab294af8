/** Before a design round: how to practice, and for how long. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import * as v from 'valibot';
import type { InterviewContract } from '../../../src/shared/contract/interview/interview.ts';
import { LENGTHS } from '../../../src/shared/contract/interview/stages.ts';
import { Button } from '../../kit/controls/button.tsx';
import type { Panel } from '../../kit/panel/panel.tsx';
import { useUnconfirmed } from '../../kit/panel/unconfirmed.ts';
import { Invitation, OwnAssistant } from '../talk/invitation.tsx';

const MODES = [
  ['mock', 'Mock', 'As in the room: the review comes at the end.'],
  ['guided', 'Guided', 'You get feedback as you go.'],
] as const;

export function FormatChoice({ panel }: { readonly panel: Panel<InterviewContract> }) {
  const mode = useUnconfirmed('format/mode', v.picklist(MODES.map(([id]) => id)), 'mock');
  const minutes = useUnconfirmed('format/minutes', v.picklist(LENGTHS), 45);
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => void (document.hasFocus() && form.current!.querySelector('input')!.focus()), []);
  const { interviewers } = panel.state.value;
  const start = () => panel.attempt('begin', { mode: mode.value, minutes: minutes.value });
  const begin = (event: Event): void => {
    event.preventDefault();
    void start();
  };
  return (
    <form
      class="format-choice"
      ref={form}
      onSubmit={begin}
      onKeyDown={(event) => event.key === 'Enter' && event.target instanceof HTMLInputElement && begin(event)}
    >
      <fieldset class="options">
        <legend>How do you want to practice?</legend>
        {MODES.map(([id, name, meaning]) => (
          <div key={id} class="option">
            <label class="option-label">
              <input
                type="radio"
                name="mode"
                checked={mode.value === id}
                onChange={() => (mode.value = id)}
                data-first-focus={id === 'mock' || undefined}
              />
              <span>
                <strong>{name}.</strong> {meaning}
              </span>
            </label>
          </div>
        ))}
      </fieldset>
      <div class="model-choice">
        <label>
          Length{' '}
          <select
            value={minutes.value}
            onChange={({ currentTarget }) => (minutes.value = LENGTHS[currentTarget.selectedIndex]!)}
          >
            {LENGTHS.map((length) => (
              <option key={length} value={length}>
                {length} minutes
              </option>
            ))}
          </select>
        </label>
        {!interviewers && <Button type="submit">Start</Button>}
      </div>
      <Invitation
        panel={panel}
        onTalk={async (interviewer) => (await start()) && panel.attempt('converse', interviewer)}
      />
      <OwnAssistant panel={panel} />
      {interviewers && (
        <div class="model-choice">
          <Button type="submit" appearance="secondary">
            Start in writing
          </Button>
        </div>
      )}
    </form>
  );
}
