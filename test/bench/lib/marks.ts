/** The moments that a panel's page records while it opens. */
import type { Frame, Page } from 'playwright-core';

/** Looking for a page takes time from the thread that loads it, so a benchmark leaves it alone for this long. */
export const UNDISTURBED_MS = 500;

/**
 * When the webview's page begins, its script runs, it gets a state, and the first frame with that state is drawn, in
 * milliseconds on the system's clock.
 */
export type Marks = Readonly<Record<'page' | 'script' | 'state' | 'drawn', number>>;

/** Waits until the page is drawn. */
export async function marksOf(frame: Frame): Promise<Marks> {
  for (;;) {
    const marks = await frame.evaluate(() => {
      const at = (name: string): number =>
        performance.timeOrigin + (performance.getEntriesByName(name)[0]?.startTime ?? NaN);
      return { page: performance.timeOrigin, script: at('script'), state: at('state'), drawn: at('drawn') };
    });
    if (!Number.isNaN(marks.drawn)) return marks;
  }
}

/** When a text appears, on the system's clock. */
export async function appearance(where: Page | Frame, text: RegExp): Promise<number> {
  const time = await where.waitForFunction((pattern) => pattern.test(document.body.innerText) && Date.now(), text, {
    polling: 50,
  });
  return time.jsonValue();
}
