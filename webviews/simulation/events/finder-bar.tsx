/** Chooses which events to step through: their kind and their node. */
import { Button } from '../../kit/controls/button.tsx';
import { StepBackIcon, StepForwardIcon } from '../../kit/controls/icons.tsx';
import type { SimulationModel } from '../model/model.ts';

export function FinderBar({ model }: { readonly model: SimulationModel }) {
  const { finder } = model;
  const { eventChoices } = model.view.value;
  const choices = eventChoices.map((choice, index) => ({ ...choice, index }));
  return (
    <div class="finder" role="group" aria-label="Step to an event of a kind">
      <span class="small muted">Step to</span>
      <Button
        appearance="icon"
        aria-label="Previous matching event"
        title="Previous matching event (Shift+E)"
        onClick={() => void finder.find('back')}
      >
        <StepBackIcon />
      </Button>
      <select
        aria-label="Kind of event"
        title={eventChoices[finder.choice.value]?.meaning}
        value={String(finder.choice.value)}
        onChange={(event) => (finder.choice.value = Number(event.currentTarget.value))}
      >
        <optgroup label="Kinds">{choices.filter(({ note }) => note === null).map(choiceOption)}</optgroup>
        <optgroup label="What nodes do">{choices.filter(({ note }) => note !== null).map(choiceOption)}</optgroup>
      </select>
      <select
        aria-label="Node of the event"
        value={String(finder.node.value ?? '')}
        onChange={({ currentTarget: { value } }) => (finder.node.value = value === '' ? null : Number(value))}
      >
        <option value="">at any node</option>
        {model.members.value.map(({ id, name }) => (
          <option key={id} value={String(id)}>
            at {name}
          </option>
        ))}
      </select>
      <Button
        appearance="icon"
        aria-label="Next matching event"
        title="Next matching event (E)"
        onClick={() => void finder.find('on')}
      >
        <StepForwardIcon />
      </Button>
    </div>
  );
}

function choiceOption({
  index,
  label,
  meaning,
}: {
  readonly index: number;
  readonly label: string;
  readonly meaning: string;
}) {
  return (
    <option key={index} value={String(index)} title={meaning}>
      {label}
    </option>
  );
}
