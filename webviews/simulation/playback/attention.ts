/**
 * Detects whether the learner is choosing from a menu or pointing at a message, so that playback can wait or slow down.
 * Every frame asks, so nothing here searches the whole page.
 */
let pointed: Element | undefined;

export function notePointed({ target }: PointerEvent): void {
  pointed = target as Element;
}

export function detectAttention(): 'choosing' | 'pointing' | null {
  // The browser keeps these collections until the page's elements change.
  const popups = [...document.getElementsByClassName('menu'), ...document.getElementsByTagName('dialog')];
  if (popups.some((popup) => popup.matches('.player .menu, .pane dialog'))) return 'choosing';
  if (document.activeElement?.matches('.targets [data-for^="[data-message"]:focus')) return 'choosing';
  return pointed?.closest('[data-message]:hover') ? 'pointing' : null;
}
