/** Records test/screenshots/storyboard.ts to media/animation.gif. Needs ffmpeg and gifsicle. */
import { mkdir, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { RecordedFrame } from '../test/screenshots/recorder.ts';
import { record, VIEWPORT } from '../test/screenshots/storyboard.ts';
import { openWindow } from '../test/screenshots/window.ts';
import { encode } from './lib/ffmpeg.ts';
import { cacheFolder, inProject } from './lib/project.ts';
import { run, runQuietly } from './lib/run.ts';

/** Fewer shades at the edges of letters compress better. Light values stay, because they tell the backgrounds apart. */
const SHADE = "'if(gt(val,216),val,round(val/36)*36)'";

// This fails at once if gifsicle is missing, and not after the recording.
await runQuietly('gifsicle', ['--version']);
if ((await run(process.execPath, [inProject('scripts/build.ts'), '--production'])) !== 0) process.exit(1);
const folder = path.join(cacheFolder, 'animation');
await rm(folder, { recursive: true, force: true });
await mkdir(folder, { recursive: true });
const workbench = await openWindow({ viewport: VIEWPORT, extensions: ['stand-in-model'] });
let frames: readonly RecordedFrame[];
try {
  frames = await record(workbench);
} finally {
  await workbench.close();
}
await Promise.all(frames.map(({ png }, index) => writeFile(path.join(folder, `${index}.png`), png)));
const list = path.join(folder, 'frames.txt');
await writeFile(
  list,
  frames.map(({ milliseconds }, index) => `file ${index}.png\nduration ${milliseconds}ms\n`).join(''),
);
const output = inProject('media/animation.gif');
await encode(
  ['-f', 'concat', '-i', list],
  output,
  ['-fps_mode', 'vfr', '-final_delay', String(frames.at(-1)!.milliseconds / 10)],
  [`lutrgb=r=${SHADE}:g=${SHADE}:b=${SHADE}`],
);
// With more loss than this, streaks appear in the backgrounds.
await runQuietly('gifsicle', ['--batch', '--optimize=3', '--lossy=20', output]);
console.log(`media/animation.gif: ${frames.length} frames, ${Math.round((await stat(output)).size / 1024)} KB`);
