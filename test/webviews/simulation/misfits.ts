/** Finds what doesn't fit in a paused picture: clipped parts, covered labels and nodes, and arrows through nodes. */
import type { Page } from 'playwright-core';
import { findOverlaps } from '../overlaps.ts';

export async function listMisfits(page: Page): Promise<string[]> {
  await page.evaluate(settle);
  return [...(await page.evaluate(findOverlaps)), ...(await page.evaluate(findMisfits))];
}

/**
 * Waits until the views' script has loaded, and then until the layout stops changing. A new size reaches the nodes
 * through several observers, a frame for each.
 */
export async function settle(): Promise<void> {
  while (document.querySelector('head > script[src]:not([data-loaded])')) await new Promise(requestAnimationFrame);
  const layout = () =>
    [...document.querySelectorAll('.player, .picture [style]')].map((each) => each.getAttribute('style')).join();
  for (let frames = 0, before; frames < 10 && before !== layout(); frames++) {
    before = layout();
    for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
  }
}

/** It runs in the page. */
function findMisfits(): string[] {
  /** Boxes have padding and rounded corners, so their edges may overlap by this many pixels. */
  const SLACK = 4;
  const LABELS = '.arrow-label, .message-capsule, .step-number, .network-label, .network-majority, b.network-quorum';
  const problems = new Set<string>();
  const nameOf = (element: Element): string => `“${element.textContent.trim().slice(0, 30)}”`;
  const list = <Found extends Element>(selector: string): Found[] =>
    [...document.querySelectorAll<Found>(`.picture :is(${selector})`)].filter((each) =>
      each.checkVisibility({ opacityProperty: true, visibilityProperty: true }),
    );
  /** How far a point lies inside an element. It is negative outside. */
  const depthIn = (element: Element): ((point: DOMPointInit) => number) => {
    const { left, top, right, bottom, width } = element.getBoundingClientRect();
    return element.matches('.network-disc, [data-shape=disc]')
      ? ({ x = 0, y = 0 }) => width / 2 - Math.hypot(x - (left + right) / 2, y - (top + bottom) / 2)
      : ({ x = 0, y = 0 }) => Math.min(x - left, right - x, y - top, bottom - y);
  };
  const covers = (label: Element, other: Element): boolean => {
    const [one, two] = [label.getBoundingClientRect(), other.getBoundingClientRect()];
    const nearest = {
      x: Math.max(one.left, Math.min(one.right, two.left + two.width / 2)),
      y: Math.max(one.top, Math.min(one.bottom, two.top + two.height / 2)),
    };
    return depthIn(other)(nearest) > SLACK;
  };

  for (const area of list('.picture-area')) {
    const drawing = area.querySelector(':scope > .pictures');
    const hidden = (drawing?.getBoundingClientRect().bottom ?? 0) - area.parentElement!.getBoundingClientRect().bottom;
    if (hidden > SLACK) problems.add(`The picture’s last ${Math.round(hidden)} pixels are clipped`);
  }

  // A card's text is no wider than the card, so the search for overlaps sees neither of these.
  for (const card of list('.architecture-view [data-card]')) {
    const { top, bottom } = card.getBoundingClientRect();
    const group = card.parentElement!.closest('[data-card]:not([data-shape=label])');
    const frame = group?.getBoundingClientRect();
    if (frame && Math.max(frame.top - top, bottom - frame.bottom) > SLACK)
      problems.add(`${nameOf(card)} hangs out of ${nameOf(group!)}`);
    // What scrolls inside the picture has no visible scroll bar, and looks cut off.
    for (let around = card.parentElement!; !around.matches('.picture-area'); around = around.parentElement!)
      if (getComputedStyle(around).overflowY !== 'visible' && bottom - around.getBoundingClientRect().bottom > SLACK)
        problems.add(`${nameOf(card)} is clipped`);
  }

  // A frame or a group is the ground on which other nodes stand.
  const nodes = list('.node-box:not([data-frame], [data-shape=label], :has(.node-box))').filter((each) =>
    each.textContent.trim(),
  );
  const labels = list(LABELS);
  for (const [index, label] of labels.entries())
    for (const other of [...labels.slice(index + 1), ...nodes]) {
      // The number of a step without messages is a badge on its node.
      const isOwn = other.contains(label) || (label.matches('.step-number[data-badge]') && nodes.includes(other));
      if (!isOwn && covers(label, other)) problems.add(`${nameOf(label)} covers ${nameOf(other)}`);
    }

  const depths = nodes.map(depthIn);
  for (const path of list<SVGPathElement>('.arrow-line')) {
    const [length, matrix] = [path.getTotalLength(), path.getScreenCTM()!];
    const steps = Math.ceil(length / 10) || 1;
    const points = Array.from({ length: steps + 1 }, (_, step) =>
      path.getPointAtLength((length * step) / steps).matrixTransform(matrix),
    );
    for (const [index, depth] of depths.entries()) {
      const isOwn = depth(points[0]!) > -SLACK || depth(points.at(-1)!) > -SLACK;
      if (!isOwn && points.some((point) => depth(point) > SLACK))
        problems.add(`An arrow runs through ${nameOf(nodes[index]!)}`);
    }
  }
  return [...problems];
}
