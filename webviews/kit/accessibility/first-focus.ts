/** Gives a new panel's focus a place, so keyboards and screen readers have somewhere to start. */

/**
 * Focuses the first element with `data-first-focus`, or else the title. A panel that opens in the background waits
 * until the learner comes to it, because it would take the focus from the editor.
 */
export function focusOnArrival(): void {
  if (document.hasFocus()) focusFirst();
  else window.addEventListener('focus', focusFirst, { once: true });
}

/** Starts over at that place if the element that had the focus is gone. */
export function recoverFocus(): void {
  if (document.hasFocus()) focusFirst();
}

function focusFirst(): void {
  const first = document.querySelector<HTMLElement>('[data-first-focus]') ?? document.querySelector('h1');
  if (first === null || document.activeElement !== document.body) return;
  if (!first.hasAttribute('tabindex')) first.tabIndex = -1;
  first.focus({ preventScroll: true, focusVisible: false });
}
