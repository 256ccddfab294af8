/** The keyboard on the canvas. */
import { duplicate } from './clipboard.ts';
import { drag, drop, removeSelection, resize, travel } from './commands.ts';
import { ALT, isChord, MODIFIER, shortcutKey } from '../kit/accessibility/modifier.ts';
import { centerOf, findCheapest, type Point } from '../kit/pictures/geometry.ts';
import { openContextMenu } from './menus.ts';
import type { Model } from './model.ts';
import { ZOOM } from './view.ts';

export const SHORTCUTS: readonly (readonly [keys: string, effect: string])[] = [
  ['A name, then Enter', 'Add a box, connected from the selected one'],
  ['api > kafka > worker', 'Connect boxes, and add those that are missing'],
  ['Arrow keys', `Select the next box. With ${MODIFIER}, add it to the selection`],
  ['Shift+arrow keys', `Move the selection. With ${ALT}, resize a frame`],
  ['Page Down, Page Up', 'Select the arrows of a box in turn'],
  ['Enter or double-click', 'Rename a box, or label an arrow'],
  ['Tab', 'Go to the settings of the selection'],
  ['Delete', 'Delete the selection'],
  ['Escape', 'Cancel a drag, or clear the selection'],
  [`${MODIFIER}+A, C, X, V, D`, 'Select all, copy, cut, paste, duplicate'],
  [`${MODIFIER}+Z, ${MODIFIER}+Shift+Z`, 'Undo, redo'],
  ['+, −, 0', 'Zoom in, zoom out, fit'],
  ['Space+drag, or the wheel', `Pan. With ${MODIFIER}, the wheel zooms`],
  ['Shift+F10 or right-click', 'Open the context menu'],
];

const STEP = 16;
const DIRECTIONS: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
};

/**
 * What a key does on the canvas. Undefined leaves it to the browser and the editor.
 * @param beginTyping takes the first letter of a name
 */
export function findKeyAction(model: Model, event: KeyboardEvent, beginTyping: (letter: string) => void) {
  const { key, shiftKey, altKey } = event;
  const isCommand = (event.ctrlKey || event.metaKey) && !altKey;
  const { view, scene, current, selection } = model;
  const { onPick, actionsFor } = model.props.value;
  // Someone who picks a path doesn't mean Backspace to delete a box.
  const canEdit = model.canEdit.value && !onPick;
  const direction = DIRECTIONS[key];
  if (direction && shiftKey) return canEdit ? () => (altKey ? stretch : nudge)(model, direction) : undefined;
  if (direction) return altKey ? undefined : () => selectToward(model, direction, isCommand);
  if (isCommand) return canEdit ? commandOf(model, shortcutKey(event).toLowerCase(), shiftKey) : undefined;
  if (key === '+' || key === '=') return () => view.zoomBy(ZOOM.step);
  if (key === '-') return () => view.zoomBy(1 / ZOOM.step);
  if (key === '0') return view.fit;
  if (key === 'Escape' && selection.value.size > 0) return () => model.select([]);
  const id = current.value;
  if (onPick && (key === 'Enter' || key === ' ') && scene.figure(id)?.type === 'box') return () => onPick(id!);
  const opensMenu = key === 'ContextMenu' || (key === 'F10' && shiftKey) || (key === 'Enter' && !canEdit);
  if (opensMenu && (canEdit || (actionsFor && id !== undefined))) return () => openContextMenu(model);
  if (!canEdit) return undefined;
  if (key === 'Delete' || key === 'Backspace') return () => removeSelection(model);
  if (key === 'PageDown' || key === 'PageUp') return () => selectArrow(model, key === 'PageDown' ? 1 : -1);
  if (key === 'Enter' || key === 'F2')
    return id === undefined ? () => beginTyping('') : () => (model.typing.value = { id });
  if (key === '?') return () => (model.showsHelp.value = !model.showsHelp.value);
  return /^\S$/u.test(key) && !isChord(event) ? () => beginTyping(key) : undefined;
}

export function commandOf(model: Model, key: string, shiftKey: boolean): (() => void) | undefined {
  if (key === 'z') return () => travel(model, shiftKey ? 1 : -1);
  if (shiftKey) return undefined;
  if (key === 'y') return () => travel(model, 1);
  if (key === 'd') return () => duplicate(model);
  return key === 'a' ? () => model.select(model.scene.figures.value.map(({ id }) => id)) : undefined;
}

/**
 * The nearest figure in a direction. A frame counts as being at its title. Without a selection, it is the box where
 * the lit path or the load begins.
 */
function selectToward(model: Model, direction: Point, keepsOthers: boolean): void {
  const { scene, current, selection } = model;
  const pointOf = (id: string): Point => {
    const rect = scene.rects.value.get(id);
    if (!rect) return centerOf(scene.routes.value.get(id)!.label);
    return scene.figure(id)!.type === 'frame' ? { x: rect.x + 40, y: rect.y } : centerOf(rect);
  };
  const from = current.value === undefined ? undefined : pointOf(current.value);
  const first =
    model.props.value.highlight?.boxes[0] ?? model.drawing.value.boxes.find(({ kind }) => kind === 'users')?.id;
  const candidates = scene.figures.value.filter(({ type }) => model.canEdit.value || type === 'box');
  const next = findCheapest(candidates, ({ id }) => {
    if (!from) return id === first ? 0 : 1;
    const [dx, dy] = [pointOf(id).x - from.x, pointOf(id).y - from.y];
    const [ahead, aside] = [dx * direction.x + dy * direction.y, Math.abs(dx * direction.y + dy * direction.x)];
    // What is hardly ahead, but far aside, comes last.
    return ahead > 0 ? ahead + 2 * aside + (aside > 3 * ahead ? 1e4 : 0) : Infinity;
  });
  if (!next) return;
  model.select([...(keepsOthers ? [...selection.value].filter((id) => id !== next.id) : []), next.id]);
  model.view.show(next.id);
}

/** Goes from a box through the arrows that leave it, and back to the box. */
function selectArrow({ scene, current, select }: Model, step: 1 | -1): void {
  const connectors = scene.connectors.value;
  const box = connectors.find(({ id }) => id === current.value)?.from ?? current.value;
  if (box === undefined) return;
  const round = [box, ...connectors.filter(({ from }) => from === box).map(({ id }) => id)];
  select([round.at((round.indexOf(current.value!) + step) % round.length)!]);
}

function nudge(model: Model, { x, y }: Point): void {
  const rects = [...model.scene.rects.value].filter(([id]) => model.selection.value.has(id));
  drag(model, new Map(rects.map(([id, rect]) => [id, { x: rect.x + STEP * x, y: rect.y + STEP * y }])));
  drop(model);
}

function stretch(model: Model, { x, y }: Point): void {
  const frame = model.scene.figure(model.current.value);
  if (frame?.type !== 'frame') return;
  const rect = model.scene.rects.value.get(frame.id)!;
  const [width, height] = [
    Math.max(frame.width, rect.width + STEP * x),
    Math.max(frame.height, rect.height + STEP * y),
  ];
  resize(model, frame.id, { ...rect, width, height });
  drop(model);
}
