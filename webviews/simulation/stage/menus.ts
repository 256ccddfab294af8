/** The actions for a node or a message. */
import type { Action, MessageView, NodeView } from '../../../src/shared/contract/simulation.ts';
import type { MenuItem } from '../../kit/menu.tsx';
import type { SimulationModel } from '../model.ts';

export interface NodeAction {
  readonly label: string;
  readonly action: Action;
}

/** Crash or restart, pause or resume, depending on the node's status. */
export function statusActions({ id, status }: NodeView): readonly NodeAction[] {
  switch (status) {
    case 'up':
      return [
        { label: 'Crash', action: { kind: 'crash', node: id } },
        { label: 'Pause', action: { kind: 'pause', node: id } },
      ];
    case 'paused':
      return [
        { label: 'Resume', action: { kind: 'resume', node: id } },
        { label: 'Crash', action: { kind: 'crash', node: id } },
      ];
    case 'crashed':
      return [{ label: 'Restart', action: { kind: 'restart', node: id } }];
  }
}

export function nodeMenu(model: SimulationModel, node: NodeView): readonly MenuItem[] {
  const { nodes, elements } = model.view.value;
  // Nodes in a region share its network. If a replica were cut off alone, not even the clients next to it could reach
  // it.
  const group = elements.groups.find((candidate) => candidate.nodes.includes(node.id) && candidate.nodes.length > 1);
  const inside = group?.nodes ?? [node.id];
  const outside = nodes.filter(({ id }) => !inside.includes(id)).map(({ id }) => id);
  return [
    ...statusActions(node).map(({ label, action }) => ({
      label: `${label} ${node.name}`,
      run: () => void model.act(action),
    })),
    { label: `Other faults on ${node.name}…`, run: () => model.openFaults(node.id) },
    {
      label: `Cut ${group?.name ?? node.name} off from all`,
      run: () => void model.act({ kind: 'partition', groups: [inside, outside] }),
    },
    { label: 'Show its state', run: () => model.showState(node.id) },
  ];
}

export function messageMenu(model: SimulationModel, message: MessageView): readonly MenuItem[] {
  return [
    { label: 'Drop this message', run: () => void model.act({ kind: 'drop', message: message.id }) },
    { label: 'Deliver it now', run: () => void model.act({ kind: 'deliver', message: message.id }) },
    { label: 'Delay it…', run: () => model.openDelay(message.id) },
    { label: 'Duplicate it', run: () => void model.act({ kind: 'copy', message: message.id }) },
    { label: 'Show its content', run: () => model.showMessage(message.id) },
  ];
}
