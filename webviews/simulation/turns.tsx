/** The buttons that lead through a scene. At either end they stay on the page and keep the focus. */
import type { Ref } from 'preact';
import type { SimulationModel } from './model.ts';

interface TurnProps {
  readonly model: SimulationModel;
  /** Whether there is anything in that direction. */
  readonly leads: boolean;
}

export function Back({ model, leads }: TurnProps) {
  return (
    <button
      type="button"
      class="turn"
      title="Back (P)"
      aria-keyshortcuts="P"
      aria-disabled={!leads && !model.player.traveling.value}
      onClick={() => model.turn(-1)}
    >
      Back
    </button>
  );
}

interface NextProps extends TurnProps {
  /** Whether nothing else is left to do first. */
  readonly isPrimary: boolean;
  readonly button?: Ref<HTMLButtonElement>;
}

export function Next({ model, leads, isPrimary, button = null }: NextProps) {
  const label = model.player.traveling.value ? 'Skip' : 'Next';
  return (
    <button
      ref={button}
      type="button"
      class={leads && isPrimary ? 'turn turn-next turn-primary' : 'turn turn-next'}
      title={`${label} (N)`}
      aria-keyshortcuts="N"
      aria-disabled={!leads}
      onClick={() => model.turn(1)}
    >
      {label}
    </button>
  );
}
