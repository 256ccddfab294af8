/** Earlier releases, with which benchmarks compare. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { npmInstallFiles } from '#scripts/lib/npm.ts';
import { cacheFolder, root } from '#scripts/lib/project.ts';

/** The release before this one. */
export const PREVIOUS = { version: '0.12.0', commit: 'e0199b8b' };

/** Takes a commit from git's history, and installs the libraries that it had. @returns its folder */
export async function checkOut(commit: string): Promise<string> {
  const folder = path.join(cacheFolder, `release-${commit}`);
  if (existsSync(path.join(folder, 'node_modules', '.package-lock.json'))) return folder;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const input = execFileSync('git', ['archive', commit], { cwd: root, maxBuffer: Infinity });
  execFileSync('tar', ['-x'], { cwd: folder, input });
  await npmInstallFiles(folder, '--include=dev');
  return folder;
}
