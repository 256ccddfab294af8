/** The drawing on React Flow, which pans, zooms, selects, drags and connects. */
import { untracked, useComputed, useSignal, useSignalEffect } from '@preact/signals';
import {
  Background,
  ConnectionLineType,
  ConnectionMode,
  ReactFlow,
  ViewportPortal,
  type EdgeChange,
  type NodeChange,
  type ReactFlowProps,
} from '@xyflow/react';
import { useEffect, useId, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { ArrowLabel } from './art.tsx';
import { onClipboard } from './clipboard.ts';
import { connect, drag, drop } from './commands.ts';
import { Dots } from './dots.tsx';
import { edgeTypes, createElements, nodeTypes, type ArrowEdge, type FigureNode } from './elements.tsx';
import type { Point } from '../kit/pictures/geometry.ts';
import { watchCanvasGesture } from './gestures.ts';
import { InlineEditor } from './inline-editor.tsx';
import { findKeyAction } from './keys.ts';
import { openContextMenu } from './menus.ts';
import type { Model } from './model.ts';
import { ZOOM } from './view.ts';

const MULTIPLE = ['Shift', 'Control', 'Meta'];
const MIDDLE_BUTTON = [1];
/** A box that is dragged this close to the center line of another snaps to it. */
const SNAP = 6;
/** Traffic moves along the arrows for this long after it has changed, or a playback has moved on. */
const FLOWING_MS = 4_000;

interface CanvasProps {
  readonly model: Model;
  readonly beginTyping: (letter: string) => void;
}

export function Canvas({ model, beginTyping }: CanvasProps) {
  const { scene, view, current } = model;
  const { highlight, playing, onPick, flows, actionsFor, label = 'Whiteboard' } = model.props.value;
  const prefix = useId();
  const element = useRef<HTMLDivElement>(null);
  const pointer = useRef<PointerEvent | null>(null);
  const elements = useMemo(() => createElements(model, prefix), []);

  const flow = useMemo(() => <Flow model={model} elements={elements} element={element} />, []);

  const isFlowing = useSignal(false);
  useEffect(() => {
    isFlowing.value = true;
    const timer = setTimeout(() => (isFlowing.value = false), FLOWING_MS);
    return () => clearTimeout(timer);
  }, [playing ? flows : flows?.map(({ rate }) => rate).join()]);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      const { width, height } = entry!.contentRect;
      if (width === 0 || height === 0) return;
      scene.room.value = { width, height };
      view.follow(true);
    });
    observer.observe(element.current!);
    return () => observer.disconnect();
  }, []);
  useEffect(() => scene.bounds.subscribe(() => view.follow(false)), []);
  useSignalEffect(() => void (view.attached.value && view.prefer(untracked(() => model.props.value.playing) ?? [])));
  // Outside a text field, the browser sends these to the body.
  useEffect(() => {
    const listener = (event: ClipboardEvent): void => {
      if (document.activeElement === element.current)
        onClipboard(model, event, pointer.current ? view.pointAt(pointer.current) : undefined);
    };
    const types = ['copy', 'cut', 'paste'] as const;
    for (const type of types) document.addEventListener(type, listener);
    return () => types.forEach((type) => document.removeEventListener(type, listener));
  }, []);

  return (
    <div
      ref={element}
      class={`board-canvas${highlight?.hops?.length ? ' has-path' : ''}${onPick || (actionsFor && !model.canEdit.value) ? ' can-pick' : ''}${isFlowing.value ? ' flowing' : ''}${playing ? ' playing' : ''}`}
      style={playing && { '--zoom': String(view.zoom.value) }}
      role="application"
      aria-label={label}
      aria-describedby={`${prefix}-help`}
      aria-activedescendant={current.value === undefined ? undefined : elements.domId(current.value)}
      tabIndex={0}
      // Hides the editor's own menu.
      data-vscode-context='{"preventDefaultContextMenuItems": true}'
      onPointerDownCapture={(event) => {
        if (event.target instanceof HTMLTextAreaElement) return;
        event.currentTarget.focus({ preventScroll: true });
        watchCanvasGesture(model, event);
      }}
      onPointerMove={(event) => (pointer.current = event)}
      onPointerLeave={() => (pointer.current = null)}
      onDblClick={(event) => {
        const isOnPane = (event.target as Element).classList.contains('react-flow__pane');
        if (isOnPane && model.canEdit.value) model.prompt.value = { at: view.pointAt(event) };
      }}
      onKeyDown={(event) => {
        const action = event.target === element.current ? findKeyAction(model, event, beginTyping) : undefined;
        if (!action) return;
        event.preventDefault();
        event.stopPropagation();
        action();
      }}
    >
      {flow}
      <p id={`${prefix}-help`} hidden>
        {model.canEdit.value && !onPick
          ? 'Arrow keys select a box. Type a name and press Enter to add one. A question mark lists all keys.'
          : `Arrow keys go from box to box.${onPick ? ' Enter picks one.' : actionsFor ? ' Enter opens its menu.' : ''}`}
      </p>
    </div>
  );
}

interface FlowProps {
  readonly model: Model;
  readonly elements: ReturnType<typeof createElements>;
  readonly element: { readonly current: HTMLElement | null };
}

function Flow({ model, elements, element }: FlowProps) {
  const handlers = useMemo(() => createHandlers(model, element), []);
  const canEdit = useComputed(() => model.canEdit.value && !model.props.value.onPick).value;
  // Until somebody works on the canvas, the wheel scrolls the page around it.
  const isActive = useSignal(false);
  useEffect(() => {
    const notice = (): void => void (isActive.value = document.activeElement === element.current);
    for (const type of ['focus', 'blur']) element.current!.addEventListener(type, notice);
  }, []);
  const takesWheel = (isActive.value && canEdit) || model.isMaximized.value;
  return (
    <ReactFlow<FigureNode, ArrowEdge>
      {...handlers}
      className={canEdit ? 'editable' : ''}
      nodes={elements.nodes.value}
      edges={elements.edges.value}
      nodeTypes={nodeTypes}
      edgeTypes={edgeTypes}
      minZoom={ZOOM.least}
      maxZoom={ZOOM.most}
      zIndexMode="manual"
      connectionMode={ConnectionMode.Loose}
      connectionLineType={ConnectionLineType.Straight}
      connectOnClick={false}
      nodesDraggable={canEdit}
      nodesConnectable={canEdit}
      elementsSelectable={canEdit}
      selectionOnDrag={canEdit}
      panOnDrag={canEdit ? MIDDLE_BUTTON : true}
      panOnScroll={takesWheel}
      preventScrolling={takesWheel}
      zoomOnScroll={false}
      zoomOnDoubleClick={false}
      nodeDragThreshold={3}
      multiSelectionKeyCode={MULTIPLE}
      // The keyboard is ours, and React Flow would listen on the whole page.
      panActivationKeyCode={takesWheel ? 'Space' : null}
      selectionKeyCode={null}
      deleteKeyCode={null}
      nodesFocusable={false}
      edgesFocusable={false}
      disableKeyboardA11y
    >
      {canEdit && <Background gap={20} />}
      <ViewportPortal>
        <Dots model={model} />
        <Labels model={model} />
        <InlineEditor model={model} />
      </ViewportPortal>
    </ReactFlow>
  );
}

/** Draws the arrows' labels above all lines, so that none strikes through a label. */
function Labels({ model }: { readonly model: Model }) {
  const { scene, selection } = model;
  return (
    <svg class="art board-labels" aria-hidden="true">
      {scene.connectors.value
        .filter(({ text }) => text !== '')
        .map((connector) => (
          <g
            key={connector.id}
            class={selection.value.has(connector.id) ? 'selected' : undefined}
            onClick={(event) => {
              event.stopPropagation();
              if (model.canEdit.value) model.select([connector.id]);
            }}
            onDblClick={() => model.canEdit.value && (model.typing.value = { id: connector.id })}
          >
            <ArrowLabel connector={connector} route={scene.routes.value.get(connector.id)!} />
          </g>
        ))}
    </svg>
  );
}

function createHandlers(model: Model, element: FlowProps['element']): ReactFlowProps<FigureNode, ArrowEdge> {
  const { scene, view, selection } = model;
  const reselect = (changes: Iterable<NodeChange<FigureNode> | EdgeChange<ArrowEdge>>): void => {
    const ids = new Set(selection.value);
    const selections = [...changes].filter((change) => change.type === 'select');
    for (const { id, selected } of selections) ids[selected ? 'add' : 'delete'](id);
    if (selections.length > 0) model.select([...ids]);
  };
  const rename = (_: unknown, { id }: { readonly id: string }): void => {
    if (model.canEdit.value && !model.props.value.onPick) model.typing.value = { id };
  };
  const showMenu = (event: MouseEvent, target?: { readonly id: string }): void => {
    if (!model.canEdit.value && !model.props.value.actionsFor) return;
    event.preventDefault();
    if (!target || !selection.value.has(target.id)) model.select(target ? [target.id] : []);
    openContextMenu(model, view.pointAt(event));
  };
  let isDragging = false;
  return {
    onInit(flow) {
      view.attached.value = { flow, element: element.current! };
      // Tab leads from the canvas straight to the settings, past the link to React Flow.
      element.current!.querySelector('a')?.setAttribute('tabindex', '-1');
    },
    onMove(event, { zoom }) {
      view.zoom.value = zoom;
      if (event) view.release();
    },
    onNodesChange(changes) {
      reselect(changes);
      const moves = [...changes].flatMap((change) =>
        change.type === 'position' && change.position && isDragging ? [[change.id, change.position] as const] : [],
      );
      if (moves.length > 0) drag(model, new Map(moves.length === 1 ? [snapToNeighbors(model, ...moves[0]!)] : moves));
    },
    onEdgesChange: reselect,
    onNodeDragStart: () => (isDragging = true),
    onNodeDragStop() {
      isDragging = false;
      drop(model);
    },
    onNodeClick(event: MouseEvent, { id }) {
      const { onPick } = model.props.value;
      if (!onPick && !model.canEdit.value) showMenu(event, { id });
      if (!onPick || scene.figure(id)?.type !== 'box') return;
      model.select([id]);
      onPick(id);
    },
    onNodeDoubleClick: rename,
    onEdgeDoubleClick: rename,
    onNodeContextMenu: showMenu,
    onEdgeContextMenu: showMenu,
    onPaneContextMenu: showMenu,
    // An arrow may end anywhere on a box, not only on a handle. In the open, it asks for a new box, and outside
    // the canvas it is dropped.
    onConnectEnd(event, { fromNode }) {
      const end = 'changedTouches' in event ? event.changedTouches[0]! : event;
      if (!element.current!.contains(document.elementFromPoint(end.clientX, end.clientY))) return;
      const at = view.pointAt(end);
      const [from, to] = [fromNode?.id, scene.boxAt(at)];
      if (from === undefined || from === to) return;
      if (to === undefined) model.prompt.value = { at, from };
      else connect(model, from, to);
    },
  };
}

/** Aligns a dragged box with the center of one that is nearly in line, which makes the arrow between them straight. */
function snapToNeighbors({ scene }: Model, id: string, corner: Point): readonly [string, Point] {
  const { width, height } = scene.rects.value.get(id)!;
  const others = scene.figures.value.flatMap((figure) =>
    figure.type === 'box' && figure.id !== id ? scene.settled.value.get(figure.id)! : [],
  );
  const nearest = (value: number, lines: readonly number[]): number =>
    lines.find((line) => Math.abs(line - value) <= SNAP) ?? Math.round(value);
  if (scene.figure(id)?.type !== 'box') return [id, corner];
  const x = nearest(
    corner.x,
    others.map((other) => other.x + (other.width - width) / 2),
  );
  const y = nearest(
    corner.y,
    others.map((other) => other.y + (other.height - height) / 2),
  );
  return [id, { x, y }];
}
