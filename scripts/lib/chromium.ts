/** Finds a Chromium for the browser tests and screenshots. Installs Debian's if it is allowed to. */
import { channel } from 'node:diagnostics_channel';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { chromium, type Browser } from 'playwright-core';
import { canInstallPackages, installPackages } from './debian.ts';
import { stretched } from './machine-load.ts';

/** How long a page may take to show what a test waits for, on an idle machine. */
export const PATIENCE_MS = 60_000;

/** Where Chrome, Edge and Chromium are installed, for all users or for one. */
export function browserPaths(platform: NodeJS.Platform, env: NodeJS.ProcessEnv): readonly string[] {
  const paths = platform === 'win32' ? path.win32 : path.posix;
  const within = (folders: readonly (string | undefined)[], files: readonly string[]): string[] =>
    files.flatMap((file) => folders.flatMap((folder) => (folder ? paths.join(folder, file) : [])));
  if (platform === 'win32')
    return within(
      [env['PROGRAMFILES'], env['PROGRAMFILES(X86)'], env['LOCALAPPDATA']],
      [
        'Google/Chrome/Application/chrome.exe',
        'Microsoft/Edge/Application/msedge.exe',
        'Chromium/Application/chrome.exe',
      ],
    );
  if (platform === 'darwin')
    return within(
      ['/', env['HOME']],
      ['Google Chrome', 'Microsoft Edge', 'Chromium'].map((name) => `Applications/${name}.app/Contents/MacOS/${name}`),
    );
  // The headless shell comes first, because it only renders pages, without the invisible windows of a whole browser.
  return within(
    ['/usr/bin', ...(env['PATH']?.split(':') ?? [])],
    [
      'chromium-headless-shell',
      'chromium',
      'chromium-browser',
      'google-chrome',
      'google-chrome-stable',
      'microsoft-edge',
    ],
  );
}

function findChromium(): string | undefined {
  const named = process.env['CHROMIUM_PATH'];
  return (named ? [named] : browserPaths(process.platform, process.env)).find((file) => existsSync(file));
}

/** Says what to install if there is no Chromium. */
export function chromiumProblem(): string | undefined {
  return findChromium() === undefined ? `No Chrome, Edge or Chromium was found. ${remedy()}` : undefined;
}

/**
 * The path of a Chromium. `CHROMIUM_PATH` overrides the usual places.
 * @throws Error with the command to run if there is none and it can't be installed
 */
export async function ensureChromium(): Promise<string> {
  const found = findChromium();
  if (found !== undefined) return found;
  if (!canInstallPackages() || process.env['CHROMIUM_PATH']) throw new Error(chromiumProblem());
  console.log('Installing Chromium with apt-get: once, about a minute …');
  try {
    await installPackages('chromium-headless-shell', 'fonts-dejavu-core');
  } catch (error) {
    throw new Error(`Chromium could not be installed. ${remedy()}`, { cause: error });
  }
  const installed = findChromium();
  if (installed === undefined)
    throw new Error(`Chromium is not where it was expected after its installation. ${remedy()}`);
  return installed;
}

function remedy(): string {
  switch (process.platform) {
    case 'linux':
      return 'Run `sudo apt-get install chromium-headless-shell`, or set CHROMIUM_PATH to the browser that you have.';
    case 'darwin':
      return 'Run `brew install --cask google-chrome`, or set CHROMIUM_PATH to the browser that you have.';
    default:
      return 'Install Google Chrome, or set CHROMIUM_PATH to the browser that you have.';
  }
}

/**
 * A headless browser that doesn't use the network or the GPU. `CHROMIUM_JS_FLAGS` holds flags for its V8.
 * @param sharesRenderer whether the tabs of a site run in one process, which then compiles each script only once
 */
export async function launchChromium({ sharesRenderer = false } = {}): Promise<Browser> {
  // scripts/mutants.ts records what each page executes, and V8 counts that by process.
  const recorder = channel('chromium');
  const jsFlags = process.env['CHROMIUM_JS_FLAGS'];
  const browser = await chromium.launch({
    executablePath: await ensureChromium(),
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      ...(sharesRenderer && !recorder.hasSubscribers ? ['--process-per-site'] : []),
      ...(jsFlags ? [`--js-flags=${jsFlags}`] : []),
    ],
  });
  browser.on('context', (context) => context.setDefaultTimeout(stretched(PATIENCE_MS)));
  recorder.publish(browser);
  return browser;
}
