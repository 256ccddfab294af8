/** A temporary folder for one transcript. Its path doesn't appear in the text. */
import {
  copyFileSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { root } from '../../../scripts/lib/project.ts';

export type Files = Readonly<Record<string, string | Uint8Array>>;

/** The arguments of a command link are encoded, and then the link as a whole. */
const inCommandLink = (text: string): string => encodeURIComponent(encodeURIComponent(text));

export class Disk {
  readonly folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'transcript-')));

  at(...names: readonly string[]): string {
    return path.join(this.folder, ...names);
  }

  write(files: Files, below = ''): void {
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(path.dirname(this.at(below, name)), { recursive: true });
      writeFileSync(this.at(below, name), content);
    }
  }

  /** Creates a symbolic link. On Windows it copies a file instead, because only an administrator may link to one. */
  link(target: string, name: string): void {
    if (process.platform === 'win32' && statSync(target).isFile()) copyFileSync(target, this.at(name));
    else symlinkSync(target, this.at(name), 'junction');
  }

  read(name: string): string {
    return readFileSync(this.at(name), 'utf8');
  }

  /** Lists the files in sorted order, as paths relative to this folder. */
  files(below = '.'): readonly string[] {
    return globSync([`${below}/**/{*,.*}`, `${below}/**/.*/*`], { cwd: this.folder })
      .filter((name) => statSync(this.at(name)).isFile())
      .map((name) => name.replaceAll(path.sep, '/'))
      .sort();
  }

  /** Replaces what differs from machine to machine, and from run to run. */
  anonymous(text: string): string {
    return text
      .replaceAll(this.folder, '~')
      .replaceAll(inCommandLink(this.folder), '~')
      .replaceAll(root, 'CHECKOUT')
      .replaceAll(/(?:~|CHECKOUT)\\\S+/g, (file) => file.replaceAll(path.sep, '/'))
      .replaceAll(/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, 'UUID');
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

export function indented(text: string, by = '  '): string {
  return text.trimEnd().replaceAll(/^/gm, by);
}
