/** A simulator's main actions. One that isn't possible keeps its place, so that the others stay under the pointer. */
import { useComputed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import type { SimulationModel } from '../model/model.ts';
import { Turn } from '../player/turn.tsx';
import { buttonFor, findDueCue } from './next-action.ts';

export function RequestButtons({ model }: { readonly model: SimulationModel }) {
  const { nodes, play } = model.view.value;
  const labels = useMemo((): string[] => [], [play!.input.preset]);
  const awaited = useComputed(() => buttonFor(model, findDueCue(model))).value;
  const experiment = model.experiment.value;
  // Half a window only has room for the task's next request. The nodes' menus have them all.
  const only = model.isNarrow.value && experiment?.solution ? buttonFor(model, experiment.cue) : undefined;
  return (
    <>
      {play!.simulator!.buttons.map(({ node, command }, index) => {
        const request = nodes[node]?.requests?.find((each) => each.command.startsWith(command));
        if (request) labels[index] = `${nodes[node]!.name}: ${request.label}`;
        const label = labels[index];
        const send = (): void => void model.act({ kind: 'command', node, command: request!.command });
        return (
          label &&
          index === (only ?? index) && (
            <Turn key={index} label={label} isPrimary={index === awaited} isDisabled={!request} onClick={send} />
          )
        );
      })}
    </>
  );
}
