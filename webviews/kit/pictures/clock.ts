/** Animations that follow the virtual clock. They set attributes directly, so no component renders for a frame. */
import { effect, type ReadonlySignal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';

/** Calls `draw` now and whenever the clock moves, with the latest inputs. */
export function useClock(
  clock: ReadonlySignal<number>,
  draw: (time: number) => void,
  inputs: readonly unknown[],
): void {
  useLayoutEffect(() => effect(() => draw(clock.value)), [clock, ...inputs]);
}

/** How much of its path a message has covered at a moment, from 0 to 1. */
export function progress(
  { sentAt, arrivesAt }: { readonly sentAt: number; readonly arrivesAt: number },
  time: number,
): number {
  if (arrivesAt <= sentAt) return 1;
  return Math.min(1, Math.max(0, (time - sentAt) / (arrivesAt - sentAt)));
}

/** Changes an element's text in place. A new text node would make the browser match the page's selectors again. */
export function writeText(element: Element | null, text: string): void {
  const node = element?.firstChild;
  if (!node) element?.append(text);
  else if (node.nodeValue !== text) node.nodeValue = text;
}
