/**
 * Runs something after the browser has laid out the page for its next frame. Scrolling earlier would force a second
 * layout.
 */

/**
 * Runs some work once an element has been laid out.
 * @returns cancels it, if it hasn't run yet
 */
export function whenLaidOut(element: HTMLElement, work: (element: HTMLElement) => void): () => void {
  // A new observer always reports the element's size.
  const observer = new ResizeObserver(() => {
    observer.disconnect();
    work(element);
  });
  observer.observe(element);
  return () => observer.disconnect();
}
