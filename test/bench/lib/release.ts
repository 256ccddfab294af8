/** Earlier releases, with which benchmarks compare. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { cacheFolder, inProject, root } from '../../../scripts/lib/project.ts';

/** The release before this one. */
export const PREVIOUS = { version: '0.9.0', commit: '52666630' };

/** Takes a commit from git's history, and gives it today's libraries. @returns its folder */
export function checkOut(commit: string): string {
  const folder = path.join(cacheFolder, `release-${commit}`);
  const libraries = path.join(folder, 'node_modules');
  if (existsSync(libraries)) return folder;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const input = execFileSync('git', ['archive', commit], { cwd: root, maxBuffer: Infinity });
  execFileSync('tar', ['-x'], { cwd: folder, input });
  symlinkSync(realpathSync(inProject('node_modules')), libraries, 'junction');
  return folder;
}
