import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { inProject, root } from '../lib/project.ts';

/** The patterns of what ships. Every package is made from this one list, `files` in package.json. */
export const shipped = (JSON.parse(readFileSync(inProject('package.json'), 'utf8')) as { files: string[] }).files;

/** The files of the package for computers, with forward slashes. */
export function packagedFiles(): readonly string[] {
  return globSync(['package.json', ...shipped], { cwd: root, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) =>
      path
        .relative(root, path.resolve(root, parentPath, name))
        .split(path.sep)
        .join('/'),
    )
    .sort();
}
