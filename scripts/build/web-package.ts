/**
 * The package for browsers. The Marketplace gives it to vscode.dev and github.dev, and the other one to everybody else,
 * so nobody downloads the program twice.
 */
import { globSync } from 'node:fs';
import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { inProject, root } from '../lib/project.ts';
import { packagedFiles } from './shipped.ts';

/** What browsers need of the build for computers. */
const SHARED = /^dist\/(?:THIRD_PARTY_NOTICES\.txt|dsim\.d\.ts|schemas\/|webviews\/)/;

export function webFiles(): readonly string[] {
  const own = globSync('dist/web/*.{js,json}', { cwd: root }).map((file) => file.split(path.sep).join('/'));
  return [...packagedFiles().filter((file) => !file.startsWith('dist/') || SHARED.test(file)), ...own];
}

/** Copies the last build into a folder, as it is installed in a browser. */
export async function layOutForWeb(folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true });
  await Promise.all(webFiles().map((file) => cp(inProject(file), path.join(folder, file))));
  const manifest = JSON.parse(await readFile(inProject('package.json'), 'utf8')) as object;
  // With `type`, VS Code would take the script for an ES module, which it can't load in a browser.
  const ofNode = { main: undefined, type: undefined, bin: undefined, extensionKind: undefined, scripts: undefined };
  await writeFile(
    path.join(folder, 'package.json'),
    JSON.stringify({ ...manifest, ...ofNode, files: ['**'], browser: './dist/web/extension.js' }, null, 2),
  );
}
