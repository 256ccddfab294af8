/** The window for the pictures of the product. */
import { execFileSync } from 'node:child_process';
import type { Page } from 'playwright-core';
import { inProject } from '#scripts/lib/project.ts';
import { openWorkbench, type Workbench, type WorkbenchOptions } from '#harness/workbench.ts';

export type ThemeName = keyof typeof themes;

/** VS Code's own themes: their names in settings, and the class that the window has under each. */
const themes = {
  light: { id: 'Light 2026', shownBy: '.vs' },
  dark: { id: 'Dark 2026', shownBy: '.vs-dark' },
  'hc-dark': { id: 'Default High Contrast', shownBy: '.hc-black' },
  'hc-light': { id: 'Default High Contrast Light', shownBy: '.hc-light' },
} as const;

/** A window of this size has room for two columns, such as an exercise's page and its code. */
export const LAPTOP = { width: 1280, height: 800 };

/** A window of this size has room for a text and the picture below it. */
export const TALL = { width: 1120, height: 1110 };

/** These settings hide whatever the pictures aren't about. */
const settings = {
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'workbench.startupEditor': 'none',
  'workbench.statusBar.visible': false,
  'editor.minimap.enabled': false,
  'editor.stickyScroll.enabled': false,
  'editor.wordWrap': 'on',
  'git.openRepositoryInParentFolders': 'never',
  // The steps open their panels by command.
  'distributedSystemsMastery.showAllCommands': true,
};

export function openWindow(options: Pick<WorkbenchOptions, 'viewport' | 'scale' | 'extensions'>): Promise<Workbench> {
  if (process.platform === 'linux') useInter();
  return openWorkbench({ ...options, isStock: true, settings: () => settings });
}

function useInter(): void {
  if (execFileSync('fc-list', ['Inter'], { encoding: 'utf8' }) === '')
    throw new Error('The pictures need the font Inter. Run `sudo apt-get install fonts-inter`.');
  process.env['FONTCONFIG_FILE'] = inProject('test/screenshots/fonts.conf');
}

/**
 * Switches the window's theme. An open window applies the theme in its settings. A window that is just opening may not.
 * @param more settings to apply along with it
 */
export async function wear(
  { page, server }: Workbench,
  theme: ThemeName,
  more: Readonly<Record<string, unknown>> = {},
): Promise<void> {
  await server.configure({ ...settings, ...more, 'workbench.colorTheme': themes[theme].id });
  await page.locator(`.monaco-workbench${themes[theme].shownBy}`).waitFor();
}

/**
 * Takes a screenshot of everything but the title bar, which says that this is a window for development. Panels and
 * their content apply a theme one after the other, so the picture is taken once nothing changes anymore.
 */
export async function pictureOf(page: Page): Promise<Buffer> {
  const { y, width, height } = (await page.locator('.part.titlebar').boundingBox())!;
  const top = y + height;
  // In the corner, the mouse doesn't open a hover.
  await page.mouse.move(0, 0);
  const clip = { x: 0, y: top, width, height: page.viewportSize()!.height - top };
  let last: Buffer = Buffer.alloc(0);
  // A mock interview's clock never stands still, so the attempts are limited.
  for (let attempt = 0; attempt < 10; attempt++) {
    const next = await page.screenshot({ animations: 'disabled', clip });
    if (next.equals(last)) break;
    last = next;
  }
  return last;
}
