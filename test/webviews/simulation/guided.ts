/** Looks at a moment of a scene at each width. */
import assert from 'node:assert/strict';
import { expectNothingOverlaps } from '../overlaps.ts';
import { settle } from './misfits.ts';
import type { Panel } from './panel.ts';

/** The panel's widths beside a lesson, in half a window, and alone. */
export const WIDTHS = [430, 640, 1000];
const HEIGHT = 700;

/**
 * Asserts that everything that the current text mentions can be brought into view, and no text is hidden or cut off.
 */
export async function expectToBeShown(panel: Panel, when: string): Promise<void> {
  const { page } = panel;
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: HEIGHT });
    await page.evaluate(settle);
    await expectNothingOverlaps(page, `${when}, at ${width} pixels`);
    const hidden = await page.evaluate(() => {
      return [...document.querySelectorAll<HTMLElement>('.mention')].flatMap((mention) => {
        const before = new Set(document.getAnimations());
        mention.click();
        const shown = document.getAnimations().find((animation) => !before.has(animation))?.effect;
        const place = shown instanceof KeyframeEffect ? shown.target?.getBoundingClientRect() : undefined;
        const isSeen = place !== undefined && place.width > 0 && place.bottom > 0 && place.top < innerHeight;
        return isSeen ? [] : [mention.textContent];
      });
    });
    assert.deepEqual(hidden, [], `${when}, at ${width} pixels`);
    await page.evaluate('scrollTo(0, 0)');
  }
}
