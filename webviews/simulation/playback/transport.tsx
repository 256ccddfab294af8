/** Controls for moving through the run: back, play and step, the timeline, the speed, and undo. */
import { useComputed } from '@preact/signals';
import { Button } from '../../kit/controls/button.tsx';
import { PauseIcon, PlayIcon, StepBackIcon, StepForwardIcon, UndoIcon } from '../../kit/controls/icons.tsx';
import { Toolbar } from '../../kit/controls/toolbar.tsx';
import { findAwaitedPlayback } from '../experiments/next-action.ts';
import type { SimulationModel } from '../model/model.ts';
import { formatSpeed, SPEEDS } from '../time.ts';
import { StartOver } from './start-over.tsx';
import { Timeline } from './timeline.tsx';

export function Transport({ model }: { readonly model: SimulationModel }) {
  const view = model.view.value;
  // What Undo would take back. It is null for a puzzle's move, which is listed next to the picture.
  const undoes = useComputed(() =>
    view.play?.puzzle && view.play.input.choices.length > 0 ? null : view.undoes,
  ).value;
  return (
    <div class="transport">
      <Steps model={model} />
      <Timeline model={model} />
      <Toolbar label="The run">
        <Button
          appearance="icon"
          aria-label="Undo"
          title={undoes ? `Undo “${undoes}” (U)` : 'Undo (U)'}
          aria-disabled={undoes === undefined}
          onClick={() => undoes !== undefined && model.choices.undo()}
        >
          <UndoIcon />
        </Button>
        <StartOver model={model} />
      </Toolbar>
      {!model.isFigure && <Speed model={model} />}
      <TextSwitch model={model} />
    </div>
  );
}

export function TextSwitch({ model }: { readonly model: SimulationModel }) {
  const { asText } = model.look;
  return (
    <button
      type="button"
      class="chip text-switch"
      aria-pressed={asText.value}
      onClick={() => (asText.value = !asText.value)}
    >
      As text
    </button>
  );
}

/** A story and a puzzle have a Back or a Step of their own, so beside those these are only icons. */
function Steps({ model }: { readonly model: SimulationModel }) {
  const view = model.view.value;
  const playing = model.playback.playing.value;
  // The cursor moves with every step, and the buttons rarely change.
  const atStart = useComputed(() => view.cursor.step === 0 && view.cursor.time === 0).value;
  const atEnd = useComputed(() => view.nextTime === null).value;
  const hasWords = view.scene === null;
  const appearance = hasWords ? 'secondary' : 'icon';
  const awaited = useComputed(() => !model.playback.playing.value && findAwaitedPlayback(model)).value;
  const appearanceOf = (button: 'play' | 'step') => (hasWords && !atEnd && awaited === button ? 'primary' : appearance);
  return (
    <Toolbar label="Playback">
      <Button
        appearance={appearance}
        aria-label="Step back"
        title="Step back (Left arrow)"
        aria-disabled={atStart}
        onClick={() => model.stepBack()}
      >
        {hasWords ? 'Back' : <StepBackIcon />}
      </Button>
      <Button
        appearance={appearanceOf('play')}
        class="play"
        aria-label={playing ? 'Pause' : 'Play'}
        title={playing ? 'Pause (Space)' : 'Play (Space)'}
        aria-disabled={atEnd}
        onClick={() => model.togglePlaying()}
      >
        {hasWords ? playing ? 'Pause' : 'Play' : playing ? <PauseIcon /> : <PlayIcon />}
      </Button>
      <Button
        appearance={appearanceOf('step')}
        aria-label="Step forward"
        title="Step forward (Right arrow)"
        aria-disabled={atEnd}
        onClick={() => model.stepForward()}
      >
        {hasWords ? 'Step' : <StepForwardIcon />}
      </Button>
    </Toolbar>
  );
}

function Speed({ model: { playback, view } }: { readonly model: SimulationModel }) {
  return (
    <select
      class="quiet"
      aria-label="Speed"
      title={formatSpeed(playback.speed.value, view.value.pace)}
      value={String(playback.speed.value)}
      onChange={(event) => (playback.speed.value = Number(event.currentTarget.value))}
    >
      {SPEEDS.map((speed) => (
        <option key={speed} value={String(speed)}>
          {speed}×
        </option>
      ))}
    </select>
  );
}
