/** Installs the extension, as it ships, in a VS Code server. */
import { cp, rm } from 'node:fs/promises';
import path from 'node:path';
import { packagedFiles } from '../build/shipped.ts';
import { inProject } from '../lib/project.ts';
import { runQuietly } from '../lib/run.ts';
import { serverCommand } from './install.ts';

/** Installs the last build and replaces the previous one. @param dataFolder the same as for the server */
export async function installExtension(dataFolder: string): Promise<void> {
  const extensions = path.join(dataFolder, 'extensions');
  const folder = path.join(extensions, 'distributed-systems-mastery');
  await rm(folder, { recursive: true, force: true });
  await Promise.all(packagedFiles().map((file) => cp(inProject(file), path.join(folder, file))));
  // VS Code only looks for new folders if it has no list of them.
  await rm(path.join(extensions, 'extensions.json'), { force: true });
}

/** Lets the server install a package, as a user would. It refuses one that requires a newer version. */
export async function installPackage(version: string, dataFolder: string, file: string): Promise<void> {
  const extensions = path.join(dataFolder, 'extensions');
  const [node, main] = await serverCommand(version);
  const folders = ['--server-data-dir', dataFolder, '--extensions-dir', extensions];
  await runQuietly(node, [main, ...folders, '--install-extension', file]);
  await rm(path.join(extensions, 'extensions.json'), { force: true });
}
