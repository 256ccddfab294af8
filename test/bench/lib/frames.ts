/** How long the main thread of a page is busy, frame by frame, according to the browser's own trace. */
import type { Browser, Page } from 'playwright-core';

/**
 * The trace entries that count as script: handlers with everything that they trigger at once, and garbage collection.
 */
const SCRIPT = new Set([
  'FunctionCall',
  'FireAnimationFrame',
  'EventDispatch',
  'TimerFire',
  'RunMicrotasks',
  'V8.GCScavenger',
  'MinorGC',
  'MajorGC',
]);

/** The trace entries of a whole frame: its script, and the rendering that follows. */
export const WHOLE_FRAME = new Set([
  ...SCRIPT,
  'UpdateLayoutTree',
  'Layout',
  'HitTest',
  'PrePaint',
  'Paint',
  'Layerize',
]);

/** The trace entry that ends a frame on the main thread: the picture is ready for the compositor. */
const FRAME = 'Layerize';

interface TraceEntry {
  readonly name: string;
  readonly ph: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  /** The thread's own time, without that of other programs. */
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

/** Frames with less work have nothing new to draw, and would make the result look better. */
const IDLE_MS = 0.6;

/** Uses the thread that draws the most frames, because a page that is being closed may still draw one. */
function framesOf(entries: readonly TraceEntry[]): readonly TraceEntry[] {
  const byThread = Map.groupBy(
    entries.filter(({ name }) => name === FRAME),
    ({ pid, tid }) => `${pid} ${tid}`,
  );
  const most = [...byThread.values()].reduce((one, other) => (other.length > one.length ? other : one), []);
  return most.toSorted((a, b) => a.ts - b.ts);
}

/** Gives the page 60 frames per second, so each has as much to show on a busy machine as on an idle one. */
export async function steadyFrames(page: Page): Promise<void> {
  await page.evaluate(`{
    const next = window.requestAnimationFrame.bind(window);
    let [real, steady] = [0, performance.now()];
    window.requestAnimationFrame = (draw) => next((now) => {
      if (now !== real) [real, steady] = [now, steady + 1000 / 60];
      draw(steady);
    });
  }`);
}

/**
 * @param counted the names of the trace's entries that count
 * @returns the milliseconds of each frame that drew something during `work`
 */
export async function timeFrames(
  browser: Browser,
  page: Page,
  work: () => Promise<void>,
  counted = SCRIPT,
): Promise<number[]> {
  // More detail would cost the browser a good part of each frame.
  await browser.startTracing(page, { categories: ['devtools.timeline', 'v8'] });
  await work();
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString()) as { traceEvents: TraceEntry[] };
  const frames = framesOf(traceEvents);
  const [first] = frames;
  if (first === undefined) return [];
  const entries = traceEvents
    .filter(({ name, ph, pid, tid }) => ph === 'X' && pid === first.pid && tid === first.tid && counted.has(name))
    .sort((a, b) => a.ts - b.ts);
  const busy = new Array<number>(frames.length).fill(0);
  let end = -Infinity;
  let frame = 0;
  for (const { ts, dur = 0, tdur = dur } of entries) {
    // Handlers call each other, so entries lie within others.
    if (ts < Math.max(end, first.ts)) continue;
    end = ts + dur;
    while (frame + 1 < frames.length && frames[frame + 1]!.ts <= ts) frame++;
    busy[frame] = busy[frame]! + tdur / 1000;
  }
  return busy.filter((time) => time > IDLE_MS);
}
