/** A VS Code window to control from outside, with mouse and keyboard. */
import { errors, type BrowserContextOptions, type Frame, type Page } from 'playwright-core';
import { layOutForWeb } from '#scripts/build/web-package.ts';
import { launchChromium, PATIENCE_MS } from '#scripts/lib/chromium.ts';
import { stretched } from '#scripts/lib/machine-load.ts';
import { inProject, root } from '#scripts/lib/project.ts';
import { installExtension } from '#scripts/vscode-server/extension.ts';
import { newestServer } from '#scripts/vscode-server/install.ts';
import { startServer, workbenchUrl, type VSCodeServer } from '#scripts/vscode-server/server.ts';
import { serveWithoutNode } from '#scripts/vscode-server/without-node.ts';
import { usualSettings, type Scenario } from '../host/scenarios.ts';
import { extensionFolders } from './host.ts';
import { minimal, minimalSettings } from './minimal-window.ts';
import { createPlace } from './workspace.ts';

export interface WorkbenchOptions extends Partial<Pick<Scenario, 'workspace' | 'trusted' | 'settings' | 'extensions'>> {
  /** Opens the window like `npm start`: it doesn't know about tests, and notifications are shown. */
  readonly asStarted?: boolean;
  /** Keeps all of VS Code's built-in extensions and its default look, which is the default with `asStarted`. */
  readonly isStock?: boolean;
  /** Installs the extension for `asStarted`; the last build by default. */
  readonly install?: (dataFolder: string) => Promise<void>;
  /** The version of code-server. The default is the newest, or the one that the suite runner names. */
  readonly version?: string;
  /** Size of the window in pixels. */
  readonly viewport?: BrowserContextOptions['viewport'];
  /** Screen pixels per window pixel; 1 by default. */
  readonly scale?: number;
}

export interface Window {
  readonly page: Page;
  /** The document of the open webview with this title. Waits until it exists. */
  webview(title: string | RegExp): Promise<Frame>;
  /** Runs a command by its title in the command palette, such as `Distributed Systems Mastery: Open Lesson`. */
  command(title: string): Promise<void>;
  /** Reloads the window and waits until it is usable again. */
  reload(): Promise<void>;
  /**
   * Loads the window anew without letting VS Code save anything, as after a crash.
   * @param folder another folder to open
   */
  kill(folder?: string): Promise<void>;
  close(): Promise<void>;
}

export interface Workbench extends Window {
  readonly server: VSCodeServer;
  /** The folder of the server's settings, extensions and their storage. */
  readonly dataFolder: string;
  /** The workspace's copy on disk, if there is one. */
  readonly workspace: string | undefined;
  /** Ends the server, starts another at the same address, and loads the window anew. It needs `asStarted`. */
  restart(): Promise<void>;
}

/**
 * Starts a server with the extension under development, and opens its workbench. By default, it has an empty, trusted
 * folder.
 */
export async function openWorkbench(options: WorkbenchOptions = {}): Promise<Workbench> {
  const place = await createPlace(options.workspace === undefined ? 'empty' : options.workspace);
  const underTest = options.asStarted !== true;
  if (!underTest) await (options.install ?? installExtension)(place.dataFolder);
  const stock = {
    version: options.version ?? process.env['DSM_VSCODE_SERVER'] ?? newestServer,
    underTest,
    dataFolder: place.dataFolder,
    trusted: options.trusted ?? true,
    settings: { ...usualSettings, ...options.settings?.(inProject('test/fixtures')) },
    extensions: extensionFolders(options),
  };
  let server = await startServer((options.isStock ?? options.asStarted) ? stock : minimal(stock));
  const url = workbenchUrl(server, place.workspace, underTest ? { extensionFolder: root } : undefined);
  const window = await openWindow(url, options, async () => {
    await server.stop();
    await place.remove();
  });
  return {
    ...window,
    get server() {
      return server;
    },
    dataFolder: place.dataFolder,
    workspace: place.workspace,
    async restart() {
      await server.stop();
      server = await startServer({ ...stock, port: server.port });
      await window.kill();
    },
  };
}

/** Opens the last build as vscode.dev does: there is no server, and the extension runs in a Web Worker. */
export async function openWithoutNode(settings: Readonly<Record<string, unknown>> = {}): Promise<Window> {
  const place = await createPlace(null);
  await layOutForWeb(place.dataFolder);
  const version = process.env['DSM_VSCODE_SERVER'] ?? newestServer;
  const server = await serveWithoutNode({
    version,
    extensionFolder: place.dataFolder,
    settings: { ...minimalSettings, 'distributedSystemsMastery.showAllCommands': true, ...settings },
  });
  return openWindow(server.url, { viewport: { width: 1280, height: 800 } }, async () => {
    await server.stop();
    await place.remove();
  });
}

/** @param cleanUp called once the browser has closed */
export async function openWindow(
  url: string,
  options: WorkbenchOptions,
  cleanUp: () => Promise<void>,
): Promise<Window> {
  const browser = await launchChromium();
  async function close(): Promise<void> {
    await browser.close();
    await cleanUp();
  }
  try {
    const context = await browser.newContext({
      viewport: options.viewport ?? { width: 1440, height: 900 },
      deviceScaleFactor: options.scale ?? 1,
    });
    const page = await context.newPage();
    await page.goto(url);
    await ready(page);
    return {
      page,
      webview: (title) => findWebview(page, title),
      command: (title) => runCommand(page, title),
      async reload() {
        // VS Code's own reload saves the open editors first, unlike the browser's.
        const loaded = page.waitForEvent('load');
        await runCommand(page, 'Developer: Reload Window');
        await loaded;
        await ready(page);
      },
      async kill(folder) {
        // VS Code saves its state in its listeners for these events.
        await page.evaluate(`for (const name of ['beforeunload', 'pagehide', 'unload', 'visibilitychange'])
          window.addEventListener(name, (event) => event.stopImmediatePropagation(), true)`);
        const next = new URL(url);
        if (folder !== undefined) next.searchParams.set('folder', folder);
        await page.goto(next.href);
        await ready(page);
      },
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Playwright's option for one attempt of `insist`: as long as a list may take to open and settle. */
export const soon = (): { timeout: number } => ({ timeout: stretched(5_000) });

/** Waits for the icon in the activity bar, which appears once VS Code has read the manifests of the extensions. */
async function ready(page: Page): Promise<void> {
  await page.locator('.activitybar .action-label[aria-label="Distributed Systems"]').waitFor();
}

/**
 * Repeats `attempt` until nothing interferes. For example, a panel that appears takes the focus, and VS Code then
 * closes the list in which the test was choosing.
 * @throws if that takes longer than a minute on an idle machine
 */
export async function insist(what: string, attempt: () => Promise<void>): Promise<void> {
  for (const start = Date.now(); ;) {
    try {
      await attempt();
      return;
    } catch (error) {
      if (!(error instanceof errors.TimeoutError)) throw error;
      if (Date.now() - start > stretched(PATIENCE_MS))
        throw new Error(`${what} did not succeed within ${PATIENCE_MS / 1000} s.`, { cause: error });
    }
  }
}

async function runCommand(page: Page, title: string): Promise<void> {
  await insist(`Choosing "${title}" in the command palette`, async () => {
    // An open palette keeps its list, which lacks our commands if it was opened right after a reload.
    if (await page.locator('.quick-input-widget').isVisible()) await page.keyboard.press('Escape');
    await page.keyboard.press('F1');
    await page.locator('.quick-input-widget input[type="text"]').fill(`>${title}`, soon());
    // The command is found by its label, because the list of an earlier attempt may be open, and may repeat what is
    // typed in a description.
    await page.locator('.quick-input-list .monaco-list-row .label-name', { hasText: title }).first().click(soon());
  });
}

/**
 * Waits for the webview with this title. A webview is a frame within a frame. The inner one is replaced whenever the
 * extension sets its HTML.
 */
async function findWebview(page: Page, title: string | RegExp): Promise<Frame> {
  const fits = (found: string): boolean => (typeof title === 'string' ? found === title : title.test(found));
  for (const start = Date.now(); ;) {
    for (const frame of page.frames()) {
      // A frame that disappears during the query isn't the right one.
      if (frame.url().includes('/webview/browser/pre/fake.html') && fits(await frame.title().catch(() => '')))
        return frame;
    }
    if (Date.now() - start > stretched(PATIENCE_MS))
      throw new Error(`No webview titled "${String(title)}" was open within ${PATIENCE_MS / 1000} s.`);
    await page.waitForTimeout(100);
  }
}
