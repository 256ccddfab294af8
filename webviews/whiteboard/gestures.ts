/** Lets people cancel a drag, which React Flow would only end when the button is released. */
import type { Model } from './model.ts';

/** Calls `cancel` if Escape is pressed or the window loses the focus before the button is released. Call it on a press. */
export function watchGesture(cancel: () => void): void {
  const watching = new AbortController();
  const { signal } = watching;
  const abandon = (): void => {
    watching.abort();
    cancel();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    // Escape would also clear the selection, or leave the maximized board.
    event.stopPropagation();
    abandon();
  };
  addEventListener('keydown', onKeyDown, { capture: true, signal });
  addEventListener('blur', abandon, { signal });
  // A native context menu swallows the release.
  for (const type of ['pointerup', 'pointercancel', 'contextmenu'])
    addEventListener(type, () => watching.abort(), { capture: true, signal });
}

/** Watches a press on the canvas, which may move or resize figures, draw an arrow, select or pan. */
export function watchCanvasGesture({ scene, selection, select }: Model, { target, pointerId }: PointerEvent): void {
  const selected = [...selection.value];
  watchGesture(() => {
    // React Flow has no API for this, so it gets a release outside the window, where an arrow is dropped.
    const release = { bubbles: true, view: window, clientX: -1, clientY: -1 };
    target!.dispatchEvent(new PointerEvent('pointerup', { ...release, pointerId }));
    document.body.dispatchEvent(new MouseEvent('mouseup', release));
    // The release has only queued a drop, which will find that nothing has moved.
    scene.moved.value = new Map();
    select(selected);
  });
}
