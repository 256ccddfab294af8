/** A dialog to go to a given time. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button } from '../../kit/controls/button.tsx';
import { Dialog } from '../../kit/controls/dialog.tsx';
import type { SimulationModel } from '../model/model.ts';
import { NumberField } from '../faults/number-field.tsx';

const SECOND = 1_000_000;

export function GoToTime({ model }: { readonly model: SimulationModel }) {
  return model.dialogs.choosingTime.value ? (
    <TimeDialog model={model} onClose={() => (model.dialogs.choosingTime.value = false)} />
  ) : null;
}

function TimeDialog({ model, onClose }: { readonly model: SimulationModel; readonly onClose: () => void }) {
  const { cursor, horizon } = model.view.value;
  const [seconds, setSeconds] = useState(cursor.time / SECOND);
  const time = Math.round(seconds * SECOND);
  const isPossible = time >= 0 && time <= horizon;
  const form = useRef<HTMLFormElement>(null);
  // Runs after the dialog has moved the focus to its heading.
  useLayoutEffect(() => {
    const field = form.current?.querySelector('input');
    field?.focus();
    field?.select();
  }, []);
  return (
    <Dialog title="Go to time" onClose={onClose}>
      <form
        ref={form}
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          if (!isPossible) return;
          onClose();
          model.goTo({ time });
        }}
      >
        <NumberField
          label="Time"
          unit="s"
          value={seconds}
          minimum={0}
          maximum={horizon / SECOND}
          onChange={setSeconds}
        />
        <p role="status" class={isPossible ? 'visually-hidden' : 'complaint'}>
          {isPossible ? '' : `Enter a time from 0 to ${horizon / SECOND} s.`}
        </p>
        <div class="dialog-actions">
          <Button appearance="secondary" onClick={onClose}>
            Cancel
          </Button>
          <Button type="submit" aria-disabled={!isPossible}>
            Go
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
