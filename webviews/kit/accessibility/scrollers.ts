/** Content wider than the page scrolls on its own. Keyboard users can only scroll it if it can receive focus. */

/** Keeps each element reachable by Tab while it has something to scroll. Returns a function that stops this. */
export function followScrolling(elements: Iterable<HTMLElement>): () => void {
  const observer = new ResizeObserver((entries) => {
    for (const { target } of entries) {
      if (target.scrollWidth > target.clientWidth) target.setAttribute('tabindex', '0');
      else target.removeAttribute('tabindex');
    }
  });
  for (const element of elements) observer.observe(element);
  return () => observer.disconnect();
}
