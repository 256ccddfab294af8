/** Records the interview of test/screenshots/interview.ts to media/animation.gif. Needs ffmpeg. */
import { mkdir, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { recordInterview, SMALL } from '../test/screenshots/interview.ts';
import type { RecordedFrame } from '../test/screenshots/recorder.ts';
import { openWindow, wear } from '../test/screenshots/window.ts';
import { encode } from './lib/ffmpeg.ts';
import { cacheFolder, inProject } from './lib/project.ts';
import { run } from './lib/run.ts';

if ((await run(process.execPath, [inProject('scripts/build.ts'), '--production'])) !== 0) process.exit(1);
const folder = path.join(cacheFolder, 'animation');
await rm(folder, { recursive: true, force: true });
await mkdir(folder, { recursive: true });
const workbench = await openWindow({ viewport: SMALL, extensions: ['stand-in-model'] });
let frames: readonly RecordedFrame[];
try {
  await wear(workbench, 'light');
  frames = await recordInterview(workbench);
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
await encode(['-f', 'concat', '-i', list], output, [
  '-fps_mode',
  'vfr',
  '-final_delay',
  String(frames.at(-1)!.milliseconds / 10),
]);
console.log(`media/animation.gif: ${frames.length} frames, ${Math.round((await stat(output)).size / 1024)} KB`);
