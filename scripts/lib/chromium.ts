/** Finds a Chromium for the browser tests and screenshots. Installs Debian's if it is allowed to. */
import { channel } from 'node:diagnostics_channel';
import { existsSync } from 'node:fs';
import { chromium, type Browser } from 'playwright-core';
import { canInstallPackages, installPackages } from './debian.ts';

/** The headless shell comes first, because it only renders pages, without the invisible windows of a whole browser. */
const places: Readonly<Partial<Record<NodeJS.Platform, readonly string[]>>> = {
  linux: [
    '/usr/bin/chromium-headless-shell',
    '/usr/bin/chromium',
    '/usr/bin/chromium-browser',
    '/usr/bin/google-chrome',
    '/usr/bin/microsoft-edge',
  ],
  darwin: [
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    '/Applications/Chromium.app/Contents/MacOS/Chromium',
  ],
  win32: [
    'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
    'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
  ],
};

function findChromium(): string | undefined {
  const named = process.env['CHROMIUM_PATH'];
  return named ?? places[process.platform]?.find((file) => existsSync(file));
}

/** Says what to install if there is no Chromium. */
export function chromiumProblem(): string | undefined {
  const found = findChromium();
  return found !== undefined && existsSync(found) ? undefined : `No Chromium was found. ${remedy()}`;
}

/**
 * The path of a Chromium. `CHROMIUM_PATH` overrides the usual places.
 * @throws Error with the command to run if there is none and it can't be installed
 */
export async function ensureChromium(): Promise<string> {
  const found = findChromium();
  if (found !== undefined) return found;
  if (!canInstallPackages()) throw new Error(`No Chromium was found. ${remedy()}`);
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

/** A headless browser that doesn't use the network or the GPU. */
export async function launchChromium(): Promise<Browser> {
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
    ],
  });
  // scripts/mutants.ts records what its pages execute.
  channel('chromium').publish(browser);
  return browser;
}
