/** Checks that everything on a page can be read and pressed: nothing covers anything else, and nothing is cut off. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';

/** Fails with the names of what overlaps, is cut off or leaves the page sideways. */
export async function expectNothingOverlaps(page: Page, when: string): Promise<void> {
  assert.deepEqual(await page.evaluate(findOverlaps), [], when);
}

/** Finds the texts and controls that overlap or are cut off. It runs in the page. */
export async function findOverlaps(): Promise<readonly string[]> {
  // Elements whose size depends on others are drawn a frame later.
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  // Nodes glide to their new places.
  for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish();
  /** Edges may overlap by this many pixels, because letters aren't as tall as their lines. */
  const SLACK = 2;
  const CONTROLS =
    'button, input, select, textarea, summary, vscode-button, [role=button], [role=option], [role=slider]';
  /**
   * Elements that cover others on purpose: temporary layers, moving messages, and marks
   * with a fixed place on a time scale.
   */
  const LAYERS = 'dialog, [role=menu], [role=tooltip], [data-message], .scrubber-marks > *';

  interface Box {
    readonly left: number;
    readonly top: number;
    readonly right: number;
    readonly bottom: number;
  }
  interface Thing {
    /** The control, or the text node that this line belongs to. */
    readonly node: Node;
    readonly name: string;
    readonly isControl: boolean;
    readonly layer: Element | null;
    readonly box: Box;
  }
  const problems = new Set<string>();
  const boxOf = ({ left, top, right, bottom }: Box): Box => ({ left, top, right, bottom });
  const common = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const isThere = ({ left, top, right, bottom }: Box): boolean => right - left > SLACK && bottom - top > SLACK;
  const nameOf = (element: Element): string =>
    (element.getAttribute('aria-label') ?? element.textContent ?? '').trim().slice(0, 60) ||
    element.outerHTML.slice(0, 80);

  /**
   * The visible part of a box inside everything that clips it, or null. It is a problem if a clipped part can't be
   * scrolled into view.
   */
  const seen = (within: Element | null, name: string, whole: Box): Box | null => {
    let box = whole;
    const cutBy: Element[] = [];
    for (let around = within; around !== null && around !== document.documentElement; around = around.parentElement) {
      const { overflowX, overflowY, textOverflow, position } = getComputedStyle(around);
      if (overflowX !== 'visible' || overflowY !== 'visible') {
        const frame = around.getBoundingClientRect();
        const inside = common(box, boxOf(frame));
        if (!isThere(inside)) return null;
        const isCutSideways =
          overflowX === 'hidden' &&
          textOverflow !== 'ellipsis' &&
          (box.left < frame.left - SLACK || box.right > frame.right + SLACK);
        const isCutDown = overflowY === 'hidden' && (box.top < frame.top - SLACK || box.bottom > frame.bottom + SLACK);
        if (isCutSideways || isCutDown) cutBy.push(around);
        box = inside;
      }
      if (position === 'fixed') break;
    }
    for (const around of cutBy)
      problems.add(`“${name}” is cut off by ${around.tagName.toLowerCase()}.${around.getAttribute('class') ?? ''}`);
    if (box.left < -SLACK || box.right > innerWidth + SLACK) problems.add(`“${name}” leaves the page`);
    return box;
  };

  const layerOf = (element: Element): Element | null => {
    for (let around: Element | null = element; around !== null; around = around.parentElement) {
      if (around.matches(LAYERS) || ['sticky', 'fixed'].includes(getComputedStyle(around).position)) return around;
    }
    return null;
  };

  const things: Thing[] = [];
  const add = (node: Node, element: Element, name: string, whole: Box): void => {
    if (!isThere(whole) || !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return;
    const isControl = node === element;
    const box = seen(isControl ? element.parentElement : element, name, whole);
    if (box !== null) things.push({ node, name, isControl, layer: layerOf(element), box });
  };
  for (const control of document.querySelectorAll(CONTROLS))
    add(control, control, nameOf(control), boxOf(control.getBoundingClientRect()));
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    const { parentElement, textContent } = text;
    if (parentElement === null || !textContent?.trim()) continue;
    const range = document.createRange();
    range.selectNodeContents(text);
    for (const line of range.getClientRects()) add(text, parentElement, textContent.trim().slice(0, 60), boxOf(line));
  }

  const isPartOf = (part: Thing, whole: Thing): boolean => whole.isControl && whole.node.contains(part.node);
  for (const [index, one] of things.entries()) {
    for (const other of things.slice(index + 1)) {
      const isApart = one.layer !== other.layer || one.node === other.node || !isThere(common(one.box, other.box));
      if (!isApart && !isPartOf(one, other) && !isPartOf(other, one))
        problems.add(`“${one.name}” and “${other.name}” overlap`);
    }
  }

  const pen = document.createElement('canvas').getContext('2d')!;
  for (const list of document.querySelectorAll('select')) {
    const { font, paddingLeft, paddingRight } = getComputedStyle(list);
    pen.font = font;
    const text = list.selectedOptions[0]?.text ?? '';
    const room = list.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
    if (room > 0 && pen.measureText(text).width > room + SLACK) problems.add(`“${text}” is cut off in its list`);
  }
  return [...problems];
}
