/** Roving tabindex: Tab reaches a single element of a group, and arrow keys, Home and End move between them. */

/** Makes `active`, or else the first of `items`, the only element that Tab reaches. */
export function setTabStop(items: readonly Element[], active: Element | null): void {
  const stop = active !== null && items.includes(active) ? active : items[0];
  for (const item of items) {
    const index = item === stop ? '0' : '-1';
    if (item.getAttribute('tabindex') !== index) item.setAttribute('tabindex', index);
  }
}

export type Orientation = 'horizontal' | 'vertical' | 'both';

/** Moves the focus from `active` according to the key. Returns true if the key is one that moves the focus. */
export function focusByKey(
  event: KeyboardEvent,
  items: readonly (HTMLElement | SVGElement)[],
  active: Element | null,
  orientation: Orientation,
): boolean {
  if (event.altKey || event.ctrlKey || event.metaKey) return false;
  const index = items.findIndex((item) => item === active);
  const target = destination(event.key, index, items.length, orientation);
  if (target === null) return false;
  items[target]?.focus();
  event.preventDefault();
  event.stopPropagation();
  return true;
}

function destination(key: string, index: number, length: number, orientation: Orientation): number | null {
  if (length === 0) return null;
  if (key === 'Home') return 0;
  if (key === 'End') return length - 1;
  const forward =
    (orientation !== 'vertical' && key === 'ArrowRight') || (orientation !== 'horizontal' && key === 'ArrowDown');
  const backward =
    (orientation !== 'vertical' && key === 'ArrowLeft') || (orientation !== 'horizontal' && key === 'ArrowUp');
  if (forward) return (index + 1) % length;
  if (backward) return (index - 1 + length) % length;
  return null;
}
