/** A scene's sliders and switches. Each change runs the scene again. */
import { useLayoutEffect, useState } from 'preact/hooks';
import type { ControlView } from '../../../src/shared/contract/playground.ts';
import type { MenuItem } from '../../kit/menu.tsx';
import type { PlayModel } from './model.ts';

export function Controls({ play }: { readonly play: PlayModel }) {
  const state = play.state.value;
  const isComparison = state?.frame.panes.length === 2;
  const advice = isComparison
    ? 'Both runs face the same requests and faults.'
    : 'Change a setting, and the scene runs again.';
  return (
    <div class="figure-narration">
      <p class="figure-text" role="status">
        {play.failure.value ?? advice}
      </p>
      <div class="figure-settings">
        {state?.controls.map((control, position) => {
          const Control = control.style === 'slider' ? Slider : Switch;
          return <Control key={position} {...control} onChoose={(option) => void play.setControl(position, option)} />;
        })}
      </div>
    </div>
  );
}

/** The options that a click on a node offers. */
export function optionsAt(play: PlayModel, node: number): readonly MenuItem[] {
  return (play.state.value?.controls ?? []).flatMap(({ title, options, chosen }, control) =>
    options.flatMap(({ label, nodes }, option) =>
      option !== chosen && nodes.includes(node)
        ? { label: `${title}: ${label}`, run: () => void play.setControl(control, option) }
        : [],
    ),
  );
}

type ControlProps = ControlView & { readonly onChoose: (option: number) => void };

function Slider({ title, options, chosen, onChoose }: ControlProps) {
  // The thumb follows the pointer without waiting for the run.
  const [position, setPosition] = useState(chosen);
  useLayoutEffect(() => setPosition(chosen), [chosen]);
  const { label } = options[position]!;
  return (
    <div class="figure-setting">
      <strong>{title}</strong>
      <input
        type="range"
        aria-label={title}
        aria-valuetext={label}
        max={options.length - 1}
        value={position}
        onInput={({ currentTarget: { valueAsNumber } }) => {
          setPosition(valueAsNumber);
          onChoose(valueAsNumber);
        }}
      />
      <span class="figure-value">{label}</span>
    </div>
  );
}

function Switch({ title, options, chosen, onChoose }: ControlProps) {
  return (
    <div class="figure-setting" role="group" aria-label={title}>
      <strong>{title}</strong>
      {options.map(({ label }, option) => (
        <button
          key={option}
          type="button"
          class="figure-choice"
          aria-pressed={option === chosen}
          onClick={() => onChoose(option)}
        >
          {label}
        </button>
      ))}
    </div>
  );
}
