/**
 * The course's figures in Chromium: milliseconds from a change of a control to its picture, and milliseconds of script
 * for a frame of each main view. The floors are the goals, so a ratio above 1 meets them.
 */
import { globSync, readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import type { LeaveOut } from '../../scripts/bench.ts';
import { chromiumProblem, launchChromium } from '../../scripts/lib/chromium.ts';
import { inProject } from '../../scripts/lib/project.ts';
import { lessonOf } from '../webviews/figure-lesson.ts';
import { openPanel } from '../webviews/panel-page.ts';
import { scriptPerFrame, steadyFrames } from './lib/frames.ts';
import { build, costRow, type Row } from './lib/rows.ts';

const CONTROL_MS = 100;
const FRAME_MS = 8;
const CHANGES = 5;

export default async function* bench(leaveOut: LeaveOut): AsyncIterable<Row> {
  const problem = chromiumProblem();
  if (problem !== undefined) return leaveOut('controls and views', problem);
  build('webviews');
  const browser = await launchChromium();
  const played = new Set<string>();
  try {
    for (const file of globSync(inProject('exercises/core/topics/*/scenarios/*.dsim')).sort()) {
      const text = readFileSync(file, 'utf8');
      if (!/^\s*(?:slider|switch) "/m.test(text)) continue;
      const lesson = await lessonOf(text);
      const { kind } = (await lesson.run.play(null)).frame.panes[0].view;
      const { page, button, close } = await openPanel(browser, lesson);
      const name = /^scenario "(.*)"/m.exec(text)?.[1];
      const times: number[] = [];
      while (times.length < CHANGES) times.push(await changeControl(page));
      yield costRow(`Control: ${name}`, times, CONTROL_MS);
      if (!played.has(kind)) {
        played.add(kind);
        await steadyFrames(page);
        await button('Replay').click();
        const frames = await scriptPerFrame(browser, page, () => page.waitForTimeout(7_000));
        const p99 = frames.toSorted((one, other) => one - other)[Math.floor(0.99 * frames.length)];
        yield costRow(`Frame of the ${kind} view: 99th percentile of ${frames.length}`, [p99], FRAME_MS);
      }
      await close();
    }
  } finally {
    await browser.close();
  }
}

/** Moves the first control on by one, and waits for the frame after the extension's answer. */
function changeControl(page: Page): Promise<number> {
  const first = page.locator('.figure-setting :is(input, [aria-pressed=false])').first();
  return first.evaluate(async (control: HTMLElement) => {
    const began = performance.now();
    const answered = new Promise((resolve) => window.addEventListener('message', resolve, { once: true }));
    if (control instanceof HTMLInputElement) {
      control.valueAsNumber = (control.valueAsNumber + 1) % (Number(control.max) + 1);
      control.dispatchEvent(new Event('input'));
    } else control.click();
    await answered;
    await new Promise(requestAnimationFrame);
    return performance.now() - began;
  });
}
