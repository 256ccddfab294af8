/** What a click on the picture offers: on a node, on a message, and on the gap between two servers. */
import type { MoveView } from '../../../src/shared/contract/playground.ts';
import type { Action, MessageView, NodeView, TwinView } from '../../../src/shared/contract/simulation.ts';
import type { MenuItem } from '../../kit/menu.tsx';
import { describeFields } from './descriptions.ts';
import type { SimulationModel } from '../model/model.ts';
import { cutAt, isCutAt, isolate } from './partitions.ts';
import type { ActionItem, Faults, Target, TargetMenu } from '../views/targets.ts';

/** A delay of this many seconds on the screen lets other things happen first. */
const DELAY_SECONDS = 4;
/** More would bury the other actions. */
const MAX_TIMERS = 2;

/** The run that was clicked: the player's own, or the other side of a comparison. */
export interface Scope {
  readonly run: Pick<TwinView, 'nodes' | 'messages' | 'elements' | 'cuts'>;
  readonly isTwin: boolean;
}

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

/** Undefined if a click there offers nothing. */
export function menuOf(model: SimulationModel, target: Target, scope: Scope): TargetMenu | undefined {
  const { nodes, messages } = scope.run;
  const menu = (label: string, items: readonly MenuItem[]) => (items.length > 0 ? { label, items } : undefined);
  if (target.kind === 'node') {
    const node = nodes[target.id];
    return node && menu(node.name, nodeMenu(model, node, scope));
  }
  if (target.kind === 'message') {
    const message = messages.find(({ id }) => id === target.id);
    if (!message) return undefined;
    const label = describeMessage(message, (id) => nodes[id]!.name);
    const items = messageMenu(model, message, scope);
    // A menu with a puzzle's only move would ask twice.
    if (items.length === 1) return { label: `${items[0]!.label}: ${label}`, items, actsAtOnce: true };
    return items.length > 0 ? { label, description: describeFields(message.fields), items } : undefined;
  }
  if (target.kind === 'zone' || !offersFaults(model)) return undefined;
  const [left, right] = [nodes[target.left]?.name, nodes[target.right]?.name];
  const isCut = isCutAt(target, scope.run);
  const action = isCut ? ({ kind: 'heal' } as const) : cutAt(target, scope.run);
  return {
    label: isCut ? `Heal the network between ${left} and ${right}` : `Cut between ${left} and ${right}`,
    items: [itemsOf(model, scope)({ label: '', action })],
    actsAtOnce: true,
    isOn: isCut,
  };
}

export function faultsIn(model: SimulationModel, { run, isTwin }: Scope): Faults | undefined {
  if (!offersFaults(model)) return undefined;
  return { network: run, act: (actions) => void model.act([...actions], isTwin) };
}

export function nodeMenu(model: SimulationModel, node: NodeView, scope = ownScope(model)): readonly MenuItem[] {
  const { play } = model.view.value;
  if (model.isStill) return [];
  if (play?.puzzle) return movesOf(model, ({ label, nodes }) => nodes.includes(node.id) && label);
  const actions = [...commandsOf(node), ...(offersFaults(model) ? faultsOf(model, node, scope) : [])];
  return [...actions.map(itemsOf(model, scope)), ...(scope.isTwin || model.isFigure ? [] : toolsFor(model, node))];
}

function messageMenu(
  model: SimulationModel,
  { id, from, to, arrivesAt }: MessageView,
  scope = ownScope(model),
): readonly MenuItem[] {
  if (model.view.value.play?.puzzle) return movesOf(model, ({ message }) => message?.id === id && message.label);
  if (!offersFaults(model)) return [];
  const item = itemsOf(model, scope);
  const hasTools = model.look.tools.value && !scope.isTwin;
  // A paused or busy node has the message already, and takes it later.
  const isWaiting = arrivesAt < model.clock.peek();
  const isKeptOut =
    scope.run.nodes[to]?.status === 'paused' || scope.run.cuts.some((cut) => cut.from === from && cut.to === to);
  const by = DELAY_SECONDS * model.view.value.pace;
  return [
    item({ label: 'Drop this message', action: { kind: 'drop', message: id } }),
    ...(isWaiting || isKeptOut ? [] : [item({ label: 'Deliver it now', action: { kind: 'deliver', message: id } })]),
    ...(isWaiting
      ? []
      : [
          hasTools
            ? { label: 'Delay it…', run: () => model.dialogs.openDelay(id) }
            : item({ label: 'Delay it', action: { kind: 'delay', message: id, by } }),
        ]),
    item({ label: 'Duplicate it', action: { kind: 'copy', message: id } }),
    ...(hasTools ? [{ label: 'Show its content', run: () => model.showMessage(id) }] : []),
  ];
}

export function describeMessage(message: MessageView, nameOf: (id: number) => string): string {
  return `${message.label}, ${nameOf(message.from)} to ${nameOf(message.to)}`;
}

/** @param labelOf false for a move that doesn't belong in this menu */
function movesOf(model: SimulationModel, labelOf: (move: MoveView) => string | false): readonly MenuItem[] {
  const { moves, explanation } = model.view.value.play!.puzzle!;
  return moves.flatMap((move, position) => {
    const label = explanation === null && move.isOffered && labelOf(move);
    return label === false ? [] : { label, run: () => model.choices.move(position) };
  });
}

function ownScope(model: SimulationModel): Scope {
  return { run: model.view.value, isTwin: false };
}

function itemsOf(model: SimulationModel, { isTwin }: Scope): (each: NodeAction) => ActionItem {
  return ({ label, action }) => ({ label, action, run: () => void model.act(action, isTwin) });
}

function offersFaults({ view, look, isStill }: SimulationModel): boolean {
  return !isStill && !view.value.play?.puzzle && (look.tools.value || !view.value.isFaultless);
}

/** Requests, and each dial's steps on either side of the present one. */
function commandsOf({ id, requests = [], dials = [] }: NodeView): readonly NodeAction[] {
  const turns = dials.flatMap(({ title, steps, chosen }) =>
    [steps[chosen + 1], steps[chosen - 1]].flatMap((step) =>
      step ? { ...step, label: `${title}: ${step.label}` } : [],
    ),
  );
  return [...requests, ...turns].map(({ label, command }) => ({
    label,
    action: { kind: 'command', node: id, command },
  }));
}

function faultsOf(model: SimulationModel, node: NodeView, { run }: Scope): readonly NodeAction[] {
  const kind = model.showsMain.value ? model.view.value.main?.kind : undefined;
  const status = statusActions(node).map(({ label, action }) => ({ label: `${label} ${node.name}`, action }));
  // These views show what clients get, but not what becomes of a client.
  if (node.kind === 'client' && node.status === 'up' && (kind === 'cluster' || kind === 'traffic')) return [];
  if (kind === 'traffic') return status.filter(({ action }) => action.kind !== 'pause');
  const isPlain = kind !== undefined && !model.look.tools.value;
  if (
    isPlain &&
    node.kind === 'client' &&
    node.status === 'up' &&
    (kind === 'log' || kind === 'ring' || kind === 'windows' || kind === 'network')
  )
    return [];
  const timeouts = (node.status === 'up' && kind !== 'architecture' ? node.timers : [])
    .filter(({ offer }) => offer !== undefined || !isPlain)
    .slice(0, isPlain ? 1 : MAX_TIMERS)
    .map(({ name, label = name, offer = `Time out now (${label} timer)` }) => ({
      label: offer,
      action: { kind: 'fire', node: node.id, timer: name } as const,
    }));
  const { name, action } = isolate(node, run);
  const heal = run.cuts.length > 0 ? [{ label: 'Heal the network', action: { kind: 'heal' } as const }] : [];
  return [...status, ...timeouts, { label: `Cut ${name} off from all`, action }, ...heal];
}

function toolsFor(model: SimulationModel, { id, name, kind, role, status }: NodeView): readonly MenuItem[] {
  if (model.look.tools.value)
    return [
      { label: `Other faults on ${name}…`, run: () => model.dialogs.openFaults(id) },
      { label: 'Show its state', run: () => model.showState(id) },
    ];
  // The other main views don't show roles.
  if (model.showsMain.value && !['cluster', 'network'].includes(model.view.value.main!.kind)) return [];
  const hasRole = model.view.value.nodes.some((other) => other.kind === kind && other.role !== role);
  if (kind === 'client' || status !== 'up' || !hasRole || model.view.value.isFaultless) return [];
  const explain = (): void => {
    model.showState(id);
    model.investigations.askWhy(id, 'role');
  };
  return [{ label: `Why “${role}”?`, run: explain }];
}
