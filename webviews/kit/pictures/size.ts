import { useLayoutEffect, useState } from 'preact/hooks';
import type { Size } from './geometry.ts';

/** The size of an element in pixels, kept up to date. @param initial stands for it until it has been measured */
export function useSize(
  element: { readonly current: HTMLElement | null },
  initial: Size = { width: 640, height: 460 },
): Size {
  const [size, setSize] = useState(initial);
  useLayoutEffect(() => {
    const target = element.current;
    if (target === null) return undefined;
    const observer = new ResizeObserver(([entry]) => {
      if (entry) setSize({ width: entry.contentRect.width, height: entry.contentRect.height });
    });
    observer.observe(target);
    return () => observer.disconnect();
  }, [element]);
  return size;
}

/**
 * Calls `measure` when the inputs or the element's size have changed. It runs between the browser's own layout and its
 * paint, when reading a size forces no layout.
 */
export function useAfterLayout(
  element: { readonly current: HTMLElement | null },
  measure: (element: HTMLElement) => void,
  inputs: readonly unknown[],
): void {
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => measure(element.current!));
    observer.observe(element.current!);
    return () => observer.disconnect();
  }, inputs);
}
