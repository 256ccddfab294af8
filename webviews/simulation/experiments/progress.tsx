/** A bar for each of a simulator's experiments, in all of its presets, and the menu that chooses one. */
import { MenuButton } from '../../kit/controls/menu-button.tsx';
import type { SimulationModel } from '../model/model.ts';
import { selectExperiment } from './selection.ts';

export function ExperimentProgress({ model }: { readonly model: SimulationModel }) {
  const current = model.experiment.value;
  if (!current) return null;
  const { experiments } = model.view.value.play!.simulator!;
  const items = experiments.map((each, index) => ({
    label: `${index + 1}. ${each.title}${each.isDone ? ' ✓' : ''}`,
    run: () => each !== current && selectExperiment(model, each),
  }));
  return (
    <MenuButton label="Experiments" class="chip experiment-progress" items={items}>
      <span>
        {experiments.map(({ id, isDone }) => (
          <i key={id} data-done={isDone || undefined} data-current={id === current.id || undefined} />
        ))}
      </span>
      <small>Experiment</small> {experiments.indexOf(current) + 1} of {experiments.length}
    </MenuButton>
  );
}
