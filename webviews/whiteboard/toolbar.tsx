/** The bar above the canvas, and the zoom buttons on it. */
import {
  Code,
  Download,
  Keyboard,
  Maximize2,
  Minimize2,
  Minus,
  Plus,
  Redo2,
  Scan,
  Undo2,
  WandSparkles,
  type LucideIcon,
} from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { focusByKey, setTabStop } from '../kit/accessibility/roving.ts';
import { tidyUp, travel } from './commands.ts';
import { renderPng, renderSvg } from './export.tsx';
import { openMenuBelow } from './menus.ts';
import type { Model } from './model.ts';
import { Palette } from './palette.tsx';
import { ZOOM } from './view.ts';

export function Tools({ model }: { readonly model: Model }) {
  const { history, isMaximized, showsHelp } = model;
  const { showText, savePicture, isCompact } = model.props.value;
  const exports = [
    { label: 'Export as SVG…', run: () => savePicture?.('svg', renderSvg(model)) },
    { label: 'Export as PNG…', run: () => savePicture?.('png', renderPng(model)) },
  ];
  return (
    <Toolbar label="Drawing tools" class="board-tools">
      {(!isCompact || isMaximized.value) && <Palette model={model} />}
      <div class="board-actions">
        <Tool icon={Undo2} label="Undo" isOff={!history.canUndo.value} run={() => travel(model, -1)} />
        <Tool icon={Redo2} label="Redo" isOff={!history.canRedo.value} run={() => travel(model, 1)} />
        <Tool icon={WandSparkles} label="Tidy up" run={() => tidyUp(model)} />
        {showText && <Tool icon={Code} label="Mermaid text" run={() => ((isMaximized.value = false), showText())} />}
        {savePicture && (
          <Tool icon={Download} label="Export" run={(button) => openMenuBelow(model, button, 'Export', exports)} />
        )}
        <Tool icon={Keyboard} label="Keyboard shortcuts" run={() => (showsHelp.value = !showsHelp.value)} />
        <Maximize model={model} />
      </div>
    </Toolbar>
  );
}

/** The canvas has keys for these, so Tab passes them by. */
export function Zoom({ model }: { readonly model: Model }) {
  const { view } = model;
  return (
    <div class="board-zoom">
      <Tool icon={Minus} label="Zoom out" run={() => view.zoomBy(1 / ZOOM.step)} />
      <Tool icon={Plus} label="Zoom in" run={() => view.zoomBy(ZOOM.step)} />
      <Tool icon={Scan} label="Fit" run={view.fit} />
      {!model.canEdit.value && <Maximize model={model} />}
    </div>
  );
}

function Maximize({ model: { isMaximized } }: { readonly model: Model }) {
  const [icon, label] = isMaximized.value ? [Minimize2, 'Restore'] : [Maximize2, 'Maximize'];
  return <Tool icon={icon} label={label} run={() => (isMaximized.value = !isMaximized.value)} />;
}

/** A toolbar is one tab stop, and the arrow keys move between its buttons. */
function Toolbar(props: { readonly label: string; readonly class: string; readonly children: ComponentChildren }) {
  const bar = useRef<HTMLDivElement>(null);
  const buttons = (): HTMLElement[] => [...bar.current!.querySelectorAll<HTMLElement>('button')];
  // The tab stop may have gone with the palette.
  useLayoutEffect(() => {
    if (buttons().filter(({ tabIndex }) => tabIndex === 0).length !== 1) setTabStop(buttons(), null);
  });
  return (
    <div
      ref={bar}
      class={props.class}
      role="toolbar"
      aria-label={props.label}
      onKeyDown={(event) => focusByKey(event, buttons(), document.activeElement, 'horizontal')}
    >
      {props.children}
    </div>
  );
}

interface ToolProps {
  readonly icon: LucideIcon;
  readonly label: string;
  readonly isOff?: boolean;
  readonly run: (button: HTMLElement) => unknown;
}

function Tool({ icon: Icon, label, isOff = false, run }: ToolProps) {
  return (
    <button
      type="button"
      class="board-tool"
      tabIndex={-1}
      aria-label={label}
      aria-disabled={isOff}
      data-tip={label}
      onClick={({ currentTarget }) => isOff || run(currentTarget)}
    >
      <Icon size={16} />
    </button>
  );
}
