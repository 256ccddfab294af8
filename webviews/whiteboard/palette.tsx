/** The usual components. A click adds one, connected from the selected box, and dragging puts it anywhere. */
import { useSignal } from '@preact/signals';
import { StickyNote } from 'lucide-preact';
import { useRef } from 'preact/hooks';
import { FRAME_ICONS } from './art.tsx';
import { add, freePoint, sourceIn } from './commands.ts';
import { kindTitle } from '../drawing/names.ts';
import { containsPoint, type Point } from '../kit/pictures/geometry.ts';
import { watchGesture } from './gestures.ts';
import { appearanceOf, type Look } from './looks.ts';
import type { Model } from './model.ts';
import type { Addition } from './suggestions.ts';

const USUAL = 'users cdn balancer gateway service worker cache database key-value-store object-store queue log'.split(
  ' ',
);

type Entry = Pick<Look, 'icon' | 'family'> & { readonly addition: Addition };

export function Palette({ model }: { readonly model: Model }) {
  const entries: readonly Entry[] = [
    ...USUAL.map((kind): Entry => ({
      ...appearanceOf(kind),
      addition: { type: 'box', kind, label: kindTitle(model.drawing.value, kind) },
    })),
    { icon: FRAME_ICONS.zone, family: 'none', addition: { type: 'frame', role: 'zone', label: 'Zone' } },
    { icon: FRAME_ICONS.region, family: 'none', addition: { type: 'frame', role: 'region', label: 'Region' } },
    { icon: StickyNote, family: 'none', addition: { type: 'note', label: 'Note' } },
  ];
  return (
    <div class="board-palette">
      {entries.map((entry) => (
        <Tool key={entry.addition.label} model={model} {...entry} />
      ))}
    </div>
  );
}

function Tool({ model, icon: Icon, family, addition }: Entry & { readonly model: Model }) {
  const { view } = model;
  /** The position in the window of the item that is being dragged. */
  const ghost = useSignal<Point | null>(null);
  const wasDragged = useRef(false);
  const place = (at?: Point): void => {
    if (addition.type === 'note') model.typing.value = { noteAt: at ?? noteSpot(model) };
    else {
      add(model, addition, at && { at, from: sourceIn(model) });
      view.focus();
    }
  };
  return (
    <button
      type="button"
      class="board-tool"
      aria-label={`Add: ${addition.label}`}
      data-tip={addition.label}
      onPointerDown={({ currentTarget, pointerId }) => {
        wasDragged.current = false;
        currentTarget.setPointerCapture(pointerId);
        watchGesture(() => {
          currentTarget.releasePointerCapture(pointerId);
          // The browser reports the lost capture only with the pointer's next event.
          ghost.value = null;
        });
      }}
      onPointerMove={({ currentTarget, pointerId, clientX: x, clientY: y }) => {
        if (!currentTarget.hasPointerCapture(pointerId)) return;
        wasDragged.current ||= !containsPoint(currentTarget.getBoundingClientRect(), { x, y });
        if (wasDragged.current) ghost.value = { x, y };
      }}
      onPointerUp={(event) =>
        wasDragged.current && containsPoint(view.visible(), view.pointAt(event)) && place(view.pointAt(event))
      }
      onLostPointerCapture={() => (ghost.value = null)}
      onClick={({ detail }) => (detail === 0 || !wasDragged.current) && place()}
    >
      <Icon size={17} class={`tinted art-${family}`} />
      {ghost.value && (
        <span class="board-ghost" style={{ left: ghost.value.x, top: ghost.value.y }}>
          <Icon size={18} class={`tinted art-${family}`} />
          {addition.label}
        </span>
      )}
    </button>
  );
}

/** Finds a spot for a new note: below the drawing if that is in sight, and otherwise in the corner. */
function noteSpot(model: Model): Point {
  const [below, visible] = [freePoint(model, 0), model.view.visible()];
  return containsPoint(visible, { ...below, y: below.y + 40 }) ? below : { x: visible.x + 16, y: visible.y + 16 };
}
