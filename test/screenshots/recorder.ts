/** Records a window frame by frame, so that the recording's pace doesn't depend on the machine's. */
import type { CDPSession, Locator, Page } from 'playwright-core';

export interface RecordedFrame {
  readonly png: Buffer;
  readonly milliseconds: number;
}

const MOTION_FRAME_MS = 90;
const AIMING_MS = 500;
const TYPING_FRAME_MS = 220;
/** The share of its way that the pointer has covered in each frame. */
const EASING = [0.3, 0.75, 1];

/** The caption covers the title bar, which says that this is a window for development. */
const CAPTION_STYLE =
  'position: fixed; z-index: 9999; inset: 0 0 auto; height: 35px; background: #14213d; color: white; font: 600 21px/35px sans-serif; text-align: center';
/** A screenshot has no mouse pointer, so a ring stands for it. */
const POINTER_STYLE =
  'position: fixed; z-index: 9999; width: 28px; height: 28px; margin: -17px; border: 3px solid #fca311; border-radius: 50%; pointer-events: none';

export class Recorder {
  readonly frames: RecordedFrame[] = [];
  readonly #page: Page;
  readonly #session: Promise<CDPSession>;
  #pointer: { readonly x: number; readonly y: number };

  constructor(page: Page) {
    this.#page = page;
    this.#session = page.context().newCDPSession(page);
    const { width, height } = page.viewportSize()!;
    this.#pointer = { x: width / 2, y: height / 2 };
  }

  /** Adds a frame once the window has stopped changing. */
  async hold(milliseconds: number): Promise<void> {
    // In the corner, the mouse doesn't open a hover.
    await this.#page.mouse.move(0, 0);
    let png = await this.#capture();
    for (let last: Buffer | undefined; !last?.equals(png); png = await this.#capture()) last = png;
    this.frames.push({ png, milliseconds });
  }

  /** Makes the window as it is the first frame, which a visitor sees before the recording moves. */
  async cover(caption: string, milliseconds: number): Promise<void> {
    await this.caption(caption);
    await this.hold(milliseconds);
    this.frames.unshift(this.frames.pop()!);
  }

  /** Sets the caption of the frames that follow. */
  caption(text: string): Promise<void> {
    return this.#overlay('caption', CAPTION_STYLE, text);
  }

  /** Fills a text box two words at a time. */
  async type(box: Locator, text: string): Promise<void> {
    for (const words of text.matchAll(/\S+(?: \S+)?/g)) {
      await box.fill(text.slice(0, words.index + words[0].length));
      this.frames.push({ png: await this.#capture(), milliseconds: TYPING_FRAME_MS });
    }
  }

  /** Moves the pointer from its last click to a button, and clicks that. */
  async click(button: Locator): Promise<void> {
    await button.scrollIntoViewIfNeeded();
    const { x, y, width, height } = (await button.boundingBox())!;
    const from = this.#pointer;
    this.#pointer = { x: x + width / 2, y: y + height / 2 };
    for (const share of EASING) {
      const left = from.x + (this.#pointer.x - from.x) * share;
      const top = from.y + (this.#pointer.y - from.y) * share;
      await this.#overlay('pointer', `${POINTER_STYLE}; left: ${left}px; top: ${top}px`);
      this.frames.push({ png: await this.#capture(), milliseconds: share === 1 ? AIMING_MS : MOTION_FRAME_MS });
    }
    await this.#overlay('pointer', 'display: none');
    await button.click();
  }

  async #capture(): Promise<Buffer> {
    // Playwright's own screenshot first prepares every frame of the window, which a recording can't afford each time.
    const { data } = await (await this.#session).send('Page.captureScreenshot', { optimizeForSpeed: true });
    return Buffer.from(data, 'base64');
  }

  async #overlay(name: string, style: string, text = ''): Promise<void> {
    // This file is checked without the DOM's types, so the page gets the script as text.
    await this.#page.evaluate(`{
      const [id, style, text] = ${JSON.stringify([`recorder-${name}`, style, text])};
      const element = document.getElementById(id) ?? document.body.appendChild(document.createElement('div'));
      Object.assign(element, { id, textContent: text }).style.cssText = style;
    }`);
  }
}
