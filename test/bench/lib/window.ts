/** Times commands in VS Code. `DSM_PROFILES=FOLDER` saves CPU profiles of the extension host there. */
import { mkdir, symlink } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { openWorkbench, type Workbench } from '#harness/workbench.ts';
import { buildIn } from './rows.ts';

/** A new window goes on working for a while, and so does a panel after its first frame. */
export const SETTLING_MS = 1_500;

/** Builds a checkout, and opens a window with its extension and the stopwatch. */
export function openTimedWindow(checkout: string, settings = {}): Promise<Workbench> {
  buildIn(checkout, ['host', 'lab', 'webviews', 'schemas']);
  return openWorkbench({
    asStarted: true,
    isStock: false,
    settings: () => settings,
    install: (dataFolder) => installByLink(checkout, dataFolder),
    extensions: ['bare-webview', 'stopwatch'],
  });
}

/** An installed extension starts differently from one under development. */
async function installByLink(checkout: string, dataFolder: string): Promise<void> {
  await mkdir(path.join(dataFolder, 'extensions'), { recursive: true });
  await symlink(checkout, path.join(dataFolder, 'extensions', 'distributed-systems-mastery'), 'junction');
}

/** All are in milliseconds, and the first two on the system's clock. The processor time is the main thread's. */
type Reading = Readonly<Record<'begin' | 'end' | 'processorTime' | 'longestTask', number>>;

/** @param finish waits for the command's result, and tells when it appeared */
export async function timeCommand(
  workbench: Workbench,
  { command, args, name }: { command: string; args: readonly unknown[]; name: string },
  finish: () => Promise<number>,
): Promise<Reading> {
  const { page } = workbench;
  const input = (placeholder: string) => page.locator(`.quick-input-widget input[placeholder="${placeholder}"]`);
  const folder = process.env['DSM_PROFILES'];
  const profile = folder && path.resolve(folder, `${name}.cpuprofile`);
  await workbench.command('Stopwatch: Start');
  await input('Order').fill(JSON.stringify({ command, args, profile }));
  await setTimeout(SETTLING_MS);
  await page.keyboard.press('Enter');
  const end = await finish();
  await workbench.command('Stopwatch: Stop');
  const reading = JSON.parse(await input('Reading').inputValue());
  await page.keyboard.press('Escape');
  return { ...reading, end };
}
